cmake_minimum_required(VERSION 4.4)
project(etcd-registry-browser VERSION 1.5.0 LANGUAGES CXX
    DESCRIPTION "See every service registered in an etcd cluster")

option(ETCD_REGISTRY_GUI "Build the etcd-registry-browser window" ON)
option(ETCD_REGISTRY_GRPC "Support gRPC as well as etcd's JSON gateway (needs libnghttp2)" ON)
option(ETCD_REGISTRY_KEYCHAIN "Store passwords in the system keychain (needs QtKeychain)" ON)
option(ETCD_REGISTRY_JEMALLOC "Link the window with jemalloc, which loads large registries faster" ON)
option(ETCD_REGISTRY_SANITIZE
    "Build with the address and undefined-behaviour sanitizers, and build the fuzzers (needs clang)" OFF)
option(ETCD_REGISTRY_HARDENED "Enable stack protection, _FORTIFY_SOURCE, PIE and full RELRO" OFF)
option(ETCD_REGISTRY_WARNINGS_AS_ERRORS "Treat compiler warnings as errors" OFF)

list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/cmake)
include(EtcdRegistryOptions)
include(EtcdRegistryLibrary)
include(EtcdRegistryPlatform)

if(NOT PROJECT_IS_TOP_LEVEL)
    include(EtcdRegistrySubproject)
    return()
endif()

include(EtcdRegistryBuildSpeed)
include(EtcdRegistryJobs)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network)
# Installed programs get a run path only for libraries outside the system's folders. Qt would add
# the installation's own folders, which hold no shared library.
set(requested_rpath "${CMAKE_INSTALL_RPATH}")
qt_standard_project_setup()
set(CMAKE_INSTALL_RPATH "${requested_rpath}")
option(CMAKE_INSTALL_RPATH_USE_LINK_PATH "Add the folders of non-system libraries to the run path" ON)
set(CMAKE_AUTOUIC OFF) # only src/gui has forms
include(EtcdRegistryUpdates)
etcd_registry_precompile(core HEADERS ${core_headers} LIBRARIES Qt6::Network)

include(GNUInstallDirs)
# Ninja starts units in this order, so the largest libraries come first.
add_subdirectory(src/client)
add_subdirectory(src/model)
add_subdirectory(src/cli)
if(ETCD_REGISTRY_GUI)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Widgets)
    if(NOT WIN32)
        find_package(Qt6 6.4 REQUIRED COMPONENTS Svg)
    endif()
    if(UNIX AND NOT APPLE)
        find_package(Qt6 6.4 REQUIRED COMPONENTS DBus)
    endif()
    etcd_registry_precompile(widgets HEADERS ${core_headers} ${widget_headers}
        LIBRARIES Qt6::Network Qt6::Widgets)
    add_subdirectory(src/gui)
endif()
foreach(room doctor demo scenario process)
    add_subdirectory(src/${room})
endforeach()

include(CTest)
if(BUILD_TESTING)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
    add_subdirectory(tests)
endif()

add_subdirectory(installer)
