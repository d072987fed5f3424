# Programs that tst_installed builds against the installed library.
cmake_minimum_required(VERSION 3.21)
project(compat LANGUAGES CXX)

# First, so that the example has to find the package by itself.
add_subdirectory(../../../examples/service example)
add_subdirectory(../../../examples/consumer consumer)

find_package(EtcdRegistryClient 1.5 REQUIRED)
add_executable(documented documented.cpp)
target_link_libraries(documented PRIVATE EtcdRegistry::Client)
foreach(program ownfunctions ownfunctions-inside)
    add_executable(${program} ownfunctions.cpp)
    target_link_libraries(${program} PRIVATE EtcdRegistry::Client)
endforeach()
target_compile_definitions(ownfunctions-inside PRIVATE IN_OUR_NAMESPACE)

# The C++ blocks of the documentation, which tst_installed has written to this folder
file(GLOB examples ${MANUAL_EXAMPLES}/manual*.cpp)
foreach(example IN LISTS examples)
    get_filename_component(program ${example} NAME_WE)
    add_executable(${program} ${example})
    target_link_libraries(${program} PRIVATE EtcdRegistry::Client)
endforeach()
