# How everything of ours is compiled and linked, as the target EtcdRegistry::Options.

# The Windows packages are built with Debian's MinGW, which is older.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT MINGW)
    message(FATAL_ERROR "${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}, but the build "
        "needs GCC 16 or later. Delete ${CMAKE_BINARY_DIR}. Then set CXX to such a compiler, or "
        "unset it and run: installer/setup.sh && . installer/environment.sh")
endif()

add_library(etcd-registry-options INTERFACE)
add_library(EtcdRegistry::Options ALIAS etcd-registry-options)

target_compile_features(etcd-registry-options INTERFACE cxx_std_23)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # there are none, and a scanned source cannot join a unity build
# Who links the client into a library of his own does not export what it has.
set(CMAKE_CXX_VISIBILITY_PRESET hidden)
set(CMAKE_VISIBILITY_INLINES_HIDDEN ON)

target_compile_definitions(etcd-registry-options INTERFACE
    QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_URL_CAST_FROM_STRING QT_NO_FOREACH
    QT_NO_KEYWORDS QT_NO_CONTEXTLESS_CONNECT)
# Designated initializers leave fields out on purpose.
target_compile_options(etcd-registry-options INTERFACE -Wall -Wextra -Wno-missing-field-initializers)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    # It reports every call such as layoutOf(temporary), whose result does not refer to the argument.
    target_compile_options(etcd-registry-options INTERFACE -Wno-dangling-reference)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND LINUX)
    # The systems that run the programs have an older C++ runtime than the compiler.
    target_link_options(etcd-registry-options INTERFACE -static-libstdc++)
endif()
if(ETCD_REGISTRY_WARNINGS_AS_ERRORS)
    target_compile_options(etcd-registry-options INTERFACE -Werror)
endif()
if(ETCD_REGISTRY_HARDENED)
    include(CheckPIESupported)
    check_pie_supported(LANGUAGES CXX)
    set(CMAKE_POSITION_INDEPENDENT_CODE ON)
    target_compile_options(etcd-registry-options INTERFACE -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2
        -fstack-protector-strong)
    if(WIN32)
        target_link_options(etcd-registry-options INTERFACE -fstack-protector-strong) # for libssp
    elseif(NOT APPLE)
        target_compile_options(etcd-registry-options INTERFACE -fstack-clash-protection)
        target_link_options(etcd-registry-options INTERFACE -Wl,-z,relro,-z,now)
    endif()
endif()
if(ETCD_REGISTRY_SANITIZE)
    # Without the checks whose faults the address sanitizer finds as well, or x86 does not mind:
    # they take a third of the time to compile.
    target_compile_options(etcd-registry-options INTERFACE -O1 -g1 -fsanitize=address,undefined,fuzzer-no-link
        -fno-sanitize=null,alignment,vptr -fno-sanitize-recover=all -fno-omit-frame-pointer)
    target_link_options(etcd-registry-options INTERFACE -fsanitize=address,undefined)
    target_compile_definitions(etcd-registry-options INTERFACE SANITIZED)
endif()
