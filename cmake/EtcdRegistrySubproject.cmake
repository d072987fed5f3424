# What add_subdirectory() and FetchContent give another project: EtcdRegistry::Client with the
# includes of the installed package. No programs, tests, install rules or packages are added.
find_package(Qt6 6.4 REQUIRED COMPONENTS Core Network)
set(CMAKE_AUTOMOC ON)
set(CMAKE_AUTOUIC OFF)
if(NOT DEFINED CMAKE_UNITY_BUILD)
    set(CMAKE_UNITY_BUILD ON) # several times faster
endif()
add_subdirectory(src/client)

include(EtcdRegistryHeaders)
set_target_properties(etcd-registry-client PROPERTIES
    INTERFACE_INCLUDE_DIRECTORIES ${CMAKE_CURRENT_BINARY_DIR}/include
    INTERFACE_COMPILE_FEATURES cxx_std_20
    POSITION_INDEPENDENT_CODE ON) # so that a shared library can link it
