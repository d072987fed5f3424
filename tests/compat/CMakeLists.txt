etcd_registry_tests(compat
    PRECOMPILED tests
    LIBRARIES EtcdRegistry::Model
    SOURCES released.h
    CLASSES
        releasedcommands
        releasedfiles
        releasedsegments
        releasedstores
)
add_library(earlierdate MODULE earlierdate.cpp)
set_target_properties(earlierdate PROPERTIES PREFIX "" AUTOMOC OFF CXX_VISIBILITY_PRESET default
    LINK_LIBRARIES "" LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}) # no sanitizers
add_dependencies(compat_tests earlierdate etcd-registry)
if(ETCD_REGISTRY_GUI)
    add_dependencies(compat_tests etcd-registry-browser)
    target_compile_definitions(compat_tests PRIVATE WITH_WINDOW)
endif()

add_executable(compare-release EXCLUDE_FROM_ALL # see tests/comparerelease.sh
    comparerelease.cpp comparisonclusters.cpp comparisonclusters.h comparisoncommands.h)
target_link_libraries(compare-release PRIVATE testoptions testsupport)
target_precompile_headers(compare-release REUSE_FROM pch-tests)
