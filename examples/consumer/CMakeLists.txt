cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)

if(NOT TARGET EtcdRegistry::Client) # an enclosing project may have added the library's sources
    find_package(EtcdRegistryClient 1.5 REQUIRED)
endif()
add_executable(consumer main.cpp)
target_link_libraries(consumer PRIVATE EtcdRegistry::Client)
