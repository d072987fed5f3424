# Chooses clang for the dev preset. Unoptimised, it needs much less time and memory than gcc.
# Include this before project(). CXX, CMAKE_CXX_COMPILER and a toolchain file take precedence.
option(ETCD_REGISTRY_PREFER_CLANG "Use clang if it works and no compiler is named" OFF)
if(NOT ETCD_REGISTRY_PREFER_CLANG OR NOT CMAKE_HOST_SYSTEM_NAME STREQUAL Linux OR CMAKE_CXX_COMPILER
        OR NOT "$ENV{CXX}${CMAKE_TOOLCHAIN_FILE}$ENV{CMAKE_TOOLCHAIN_FILE}" STREQUAL "")
    return()
endif()

# clang uses the standard library of the newest gcc, whose headers may be missing or too new for it.
find_program(clang clang++ NO_CACHE)
if(clang)
    set(probe ${CMAKE_BINARY_DIR}/CMakeFiles/clangprobe.cpp)
    file(WRITE ${probe} "#include <chrono>\n#include <ranges>\n#include <thread>\n"
        "static_assert(__clang_major__ >= 14);\nint main() { std::jthread thread; }\n")
    execute_process(COMMAND ${clang} -std=c++20 ${probe} -o ${probe}.out
        RESULT_VARIABLE clang_status OUTPUT_QUIET ERROR_QUIET)
endif()
if(clang AND clang_status EQUAL 0)
    set(CMAKE_CXX_COMPILER ${clang} CACHE FILEPATH "CXX compiler")
else()
    message(STATUS "No working clang 14 or later was found. The build will take longer.")
endif()
