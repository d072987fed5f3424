# fuzz_NAME.cpp has an LLVMFuzzerTestOneInput(). With ETCD_REGISTRY_SANITIZE it is a fuzzer, which tests/fuzz.sh runs.
# In any case a test gives it the inputs that were kept.
set(CMAKE_AUTOMOC OFF)
set(CMAKE_AUTOUIC OFF)
foreach(name connectionstring documents linesplitter v2 v3)
    set(target fuzz_${name})
    add_executable(${target} ${target}.cpp)
    target_link_libraries(${target} PRIVATE EtcdRegistry::Client)
    list(APPEND targets ${target})
    if(ETCD_REGISTRY_SANITIZE)
        target_link_options(${target} PRIVATE -fsanitize=fuzzer)
        set(once -runs=0)
    else()
        target_sources(${target} PRIVATE replay.cpp)
    endif()
    target_precompile_headers(${target} REUSE_FROM pch-core)
    file(GLOB inputs RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */${name}) # of corpus and findings
    add_test(NAME ${target} COMMAND ${target} ${once} ${inputs}
        WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(${target} PROPERTIES LABELS unit TIMEOUT 120 ENVIRONMENT "LC_ALL=C.UTF-8")
endforeach()
add_custom_target(fuzz DEPENDS ${targets})
add_dependencies(first_tier fuzz)
