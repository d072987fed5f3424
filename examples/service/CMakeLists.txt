cmake_minimum_required(VERSION 4.4)
project(service LANGUAGES CXX)

if(NOT TARGET EtcdRegistry::Client) # an enclosing project may have added the library's sources
    find_package(EtcdRegistryClient 1.5 REQUIRED)
endif()
add_executable(service main.cpp)
target_link_libraries(service PRIVATE EtcdRegistry::Client)
