# Qt Test defines the source and build folder for each target, which would keep the targets from
# sharing a precompiled header, and clones from sharing ccache. Tests use support/paths.h instead.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

link_libraries(EtcdRegistry::Options)
if(ETCD_REGISTRY_SANITIZE OR NOT CMAKE_BUILD_TYPE STREQUAL Debug)
    set(unoptimized -O0 -Wp,-U_FORTIFY_SOURCE) # optimising tests takes longer than running them
endif()
add_library(testoptions INTERFACE)
target_compile_options(testoptions INTERFACE ${unoptimized})
target_link_libraries(testoptions INTERFACE Qt6::Network Qt6::Test)
etcd_registry_precompile(tests HEADERS ${core_headers} <QProcess> <QSignalSpy> <QTest>
    LIBRARIES testoptions)

include(tiers.cmake)

add_custom_target(first_tier) # what tests/run.sh builds

# The ctest entries of a class: tst_NAME, and tst_NAME_long if tiers.cmake splits it.
function(etcd_registry_add_class program test label)
    cmake_parse_arguments(ARG "WHOLE" "" "MOVED;KEPT;SCALED;FIRST" ${long_${test}})
    if(test IN_LIST computing_tests AND NOT WIN32)
        set(program nice $<TARGET_FILE:${program}>)
    endif()
    add_test(NAME ${test} COMMAND ${program} ${test} ${ARG_KEPT} ${ARG_FIRST})
    if(ARG_WHOLE)
        list(APPEND label long)
    endif()
    etcd_registry_schedule(${test} ${label})
    if(ARG_MOVED OR ARG_SCALED)
        list(JOIN ARG_MOVED , except)
        set_property(TEST ${test} APPEND PROPERTY
            ENVIRONMENT TEST_REDUCED_VOLUME=1 TEST_EXCEPT=${except})
        add_test(NAME ${test}_long COMMAND ${program} ${test} ${ARG_MOVED} ${ARG_SCALED})
        etcd_registry_schedule(${test}_long ${label} long)
    elseif(ARG_FIRST)
        list(JOIN ARG_FIRST , except) # only a whole function is left out, so no row is lost
        add_test(NAME ${test}_long COMMAND ${program} ${test})
        set_property(TEST ${test}_long APPEND PROPERTY ENVIRONMENT TEST_EXCEPT=${except})
        etcd_registry_schedule(${test}_long ${label} long)
    endif()
endfunction()

# etcd_registry_schedule(TEST labels...)
function(etcd_registry_schedule test)
    # The timeout only ends a test that hangs: a busy machine is no reason to fail.
    set_tests_properties(${test} PROPERTIES LABELS "${ARGN}" TIMEOUT 900)
    if(test IN_LIST guard_tests)
        set_property(TEST ${test} APPEND PROPERTY LABELS guards)
    endif()
    string(REGEX REPLACE "_long$" "" class ${test})
    if(class IN_LIST computing_tests) # at their low priority, they may wait for all other tests
        set_tests_properties(${test} PROPERTIES TIMEOUT 5400)
        set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT QTEST_FUNCTION_TIMEOUT=5350000)
    endif()
    if(";${test_seconds}" MATCHES ";${test}=([0-9]+)")
        set_tests_properties(${test} PROPERTIES COST ${CMAKE_MATCH_1})
        if(CMAKE_MATCH_1 GREATER 600)
            set_tests_properties(${test} PROPERTIES TIMEOUT 5400)
        endif()
    endif()
    if(test IN_LIST serial_tests)
        set_tests_properties(${test} PROPERTIES RUN_SERIAL ON)
    elseif(";${test_slots}" MATCHES ";${test}=([0-9]+)")
        set_tests_properties(${test} PROPERTIES PROCESSORS ${CMAKE_MATCH_1})
    elseif(long IN_LIST ARGN)
        set_tests_properties(${test} PROPERTIES PROCESSORS ${long_test_slots})
    endif()
endfunction()

# etcd_registry_tests(LABEL PRECOMPILED name CLASSES names [SOURCES files] [LONG_SOURCES files]
#                     [LIBRARIES libraries] [DEPENDS targets]):
# the program LABEL_tests with the test class of each tst_NAME.cpp, and a ctest entry tst_NAME for
# each. Classes that are wholly in the second tier form LABEL_long_tests, with LONG_SOURCES, and the
# target LABEL_programs builds both. Files are compiled in batches, so each has its own namespace.
function(etcd_registry_tests label)
    cmake_parse_arguments(ARG "" "PRECOMPILED" "CLASSES;SOURCES;LONG_SOURCES;LIBRARIES;DEPENDS" ${ARGN})
    set(long_program ${label}_long_tests)
    if(WIN32) # tests/windows.sh runs all classes of one program
        set(long_program ${label}_tests)
    endif()
    list(TRANSFORM ARG_CLASSES PREPEND tst_ OUTPUT_VARIABLE tests)
    foreach(test IN LISTS tests)
        set(program ${label}_tests)
        if(long_${test} STREQUAL WHOLE)
            set(program ${long_program})
        endif()
        list(APPEND ${program}_sources ${test}.cpp)
        etcd_registry_add_class(${program} ${test} ${label})
    endforeach()
    list(APPEND ${label}_tests_sources ${ARG_SOURCES})
    list(APPEND ${long_program}_sources ${ARG_LONG_SOURCES})

    add_custom_target(${label}_programs)
    foreach(program ${label}_tests ${label}_long_tests)
        if(NOT ${program}_sources)
            continue()
        endif()
        add_executable(${program} ${${program}_sources})
        target_link_libraries(${program} PRIVATE testmain testoptions testsupport ${ARG_LIBRARIES})
        target_precompile_headers(${program} REUSE_FROM pch-${ARG_PRECOMPILED})
        set_target_properties(${program} PROPERTIES UNITY_BUILD_BATCH_SIZE 15)
        add_dependencies(${label}_programs ${program})
        if(ARG_DEPENDS)
            add_dependencies(${program} ${ARG_DEPENDS})
        endif()
    endforeach()
    if(TARGET ${label}_tests AND NOT label STREQUAL peers)
        add_dependencies(first_tier ${label}_tests)
    endif()
endfunction()

# etcd_registry_label(LABEL names...): a further label for the tests tst_NAME that exist
function(etcd_registry_label label)
    foreach(name IN LISTS ARGN)
        foreach(test tst_${name} tst_${name}_long)
            if(TEST ${test})
                set_property(TEST ${test} APPEND PROPERTY LABELS ${label})
            endif()
        endforeach()
    endforeach()
endfunction()

add_subdirectory(support)
if(WIN32) # the other tests need Linux; see tests/windows.sh
    add_subdirectory(unit)
    return()
endif()
if(NOT ETCD_REGISTRY_SANITIZE) # the sanitizers are too slow for what these measure
    add_subdirectory(bench EXCLUDE_FROM_ALL)
    add_subdirectory(chaos)
endif()
add_subdirectory(unit)
add_subdirectory(integration)
add_subdirectory(compat)
add_subdirectory(interop)
add_subdirectory(fuzz)
if(ETCD_REGISTRY_GUI)
    add_subdirectory(gui)
endif()
