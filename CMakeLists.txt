cmake_minimum_required(VERSION 3.21)
project(etcd-registry-browser VERSION 1.1.0 LANGUAGES CXX
    DESCRIPTION "See every service registered in an etcd cluster")

option(ETCD_REGISTRY_GUI "Build the etcd-registry-browser window" ON)
option(ETCD_REGISTRY_GRPC "Speak gRPC to etcd, with libnghttp2, and not only to its JSON gateway" ON)
option(ETCD_REGISTRY_KEYCHAIN "Keep passwords in the system's keychain, with QtKeychain" ON)
option(ETCD_REGISTRY_JEMALLOC "Let the window take its memory by jemalloc, in large pages" ON)
option(ETCD_REGISTRY_SANITIZE
    "Address and undefined-behaviour sanitizers, and the fuzzers; needs clang" OFF)
option(ETCD_REGISTRY_HARDENED "What distributions build in against faults in memory" OFF)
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
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network)
# Installed programs get a run path only for libraries outside the system's folders. Qt would add
# the installation's own folders, which hold no shared library.
set(requested_rpath "${CMAKE_INSTALL_RPATH}")
qt_standard_project_setup()
set(CMAKE_INSTALL_RPATH "${requested_rpath}")
option(CMAKE_INSTALL_RPATH_USE_LINK_PATH "Find libraries where the build found them" ON)
set(CMAKE_AUTOUIC OFF) # only src/gui has forms
etcd_registry_precompile(core HEADERS ${core_headers} LIBRARIES Qt6::Network)

include(GNUInstallDirs)
foreach(room client scenario process model doctor demo cli)
    add_subdirectory(src/${room})
endforeach()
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

include(CTest)
if(BUILD_TESTING)
    find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
    add_subdirectory(tests)
endif()

add_subdirectory(installer)
