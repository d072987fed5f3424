if(ETCD_REGISTRY_GRPC)
    set(grpc CLASSES grpchealth grpcnodes SOURCES http2server.cpp http2server.h LIBRARIES nghttp2)
    set_source_files_properties(http2server.cpp PROPERTIES INCLUDE_DIRECTORIES ${NGHTTP2_INCLUDE_DIR})
endif()
if(NOT WIN32)
    set(shells hostileshells) # runs bash, zsh and fish on a pseudo-terminal
endif()
if(LINUX)
    set(linux healthcheck) # looks for leaks in /proc
endif()
etcd_registry_tests(unit
    PRECOMPILED tests
    LIBRARIES EtcdRegistry::CommandLine
    SOURCES healthstory.cpp healthstory.h hostiletexts.cpp hostiletexts.h
        incidentstory.cpp incidentstory.h
        truthchanges.cpp truthchecker.cpp truthchecker.h truthobserver.cpp truthobserver.h
        truthplots.cpp truthplots.h truthworld.cpp truthworld.h
    LONG_SOURCES healthstory.cpp hostile.h hostileanswers.cpp hostileoperations.cpp hostiletexts.cpp
        simulatedfleet.cpp simulatedfleet.h
    CLASSES
        addresses
        picks
        captures
        compare
        connectionstring
        demo
        diagnosis
        duration
        endpointpool
        error
        hostile
        hostilemodels
        ${shells}
        ${linux}
        hostiletexts
        import
        instancemodel
        feedwriter
        historynoise
        historystore
        historytexts
        incidents
        truth
        sharedhistory
        sharedstories
        sharedanswers
        sharedscope
        teamstories
        journal
        journalentry
        journalmodel
        json
        documenttext
        instancecomparison
        keytexts
        layout
        layouts
        linesplitter
        liveregistry
        livestatus
        livetable
        manyrows
        messages
        modelvalues
        pacer
        pastedconnection
        httpclients
        profiles
        registrationstate
        rowkeeper
        scenario
        servicemodel
        sessionmodels
        stores
        testsupport
        tlsfiles
        tokens
        http1
        timeouts
        transport
        userfile
        watch
        continuation
        windowtexts
        connectionguards
        spreadsheettext
        masking
        typedvalues
        historytruth
        storedfiles
        semantics
        leaseschedule
        health
        healthinvariants
        invariants
        simulation
        summary
        nestedfields
        commandtable
        translations
        editplan
        addresschange
        rebase
        platform
        packedinstance
        paging
        clock
        leaserenewal
        siblings
        advice
        filter
    ${grpc}
)

if(NOT WIN32)
    target_link_libraries(unit_tests PRIVATE util) # forkpty(), before glibc 2.34

    # The classes that the step "threads" of tests/long.sh runs, in a program that is quick to build
    add_executable(thread_tests EXCLUDE_FROM_ALL
        tst_instancemodel.cpp tst_manyrows.cpp tst_picks.cpp tst_rowkeeper.cpp tst_servicemodel.cpp
        tst_stores.cpp tst_watch.cpp
        ../integration/tst_exits.cpp ../integration/tst_live.cpp ../integration/tst_liveproof.cpp
        ../integration/tst_manyresolvers.cpp ../integration/tst_secure.cpp
        ../support/tsanclone.cpp)
    set_source_files_properties(../support/tsanclone.cpp PROPERTIES
        SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
    add_dependencies(thread_tests exitingservice)
    target_link_libraries(thread_tests PRIVATE testmain testoptions testsupport)
    target_precompile_headers(thread_tests REUSE_FROM pch-tests)
endif()

# Which room may include which; and that a wrong include is seen.
set(layers ${PROJECT_SOURCE_DIR}/tests/layers.cmake)
add_test(NAME layers COMMAND ${CMAKE_COMMAND} -DSOURCES=${PROJECT_SOURCE_DIR}/src -P ${layers})
add_test(NAME layers_wrong COMMAND
    ${CMAKE_COMMAND} -DSOURCES=${CMAKE_CURRENT_SOURCE_DIR}/data/layers -P ${layers})
set_tests_properties(layers_wrong PROPERTIES PASS_REGULAR_EXPRESSION
    "wrong.h:4: #include \"etcd/store.h\" is not for http.*wrong.h:6: #  include \"etcd/store.h\"")
set_tests_properties(layers layers_wrong PROPERTIES LABELS unit)

add_test(NAME setup COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_setup.sh)
add_test(NAME updates COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_updates.sh ${CMAKE_CXX_COMPILER})
set_tests_properties(setup updates PROPERTIES LABELS unit)

set(futures ${PROJECT_SOURCE_DIR}/tests/futures.cmake)
add_test(NAME futures COMMAND ${CMAKE_COMMAND}
    "-DSOURCES=${PROJECT_SOURCE_DIR}/src;${PROJECT_SOURCE_DIR}/tests" -P ${futures})
add_test(NAME futures_wrong COMMAND
    ${CMAKE_COMMAND} -DSOURCES=${CMAKE_CURRENT_SOURCE_DIR}/data/futures -P ${futures})
set_tests_properties(futures_wrong PROPERTIES PASS_REGULAR_EXPRESSION
    "instead of .then...unwrap...cancel...QtFuture::whenAll")
set_tests_properties(futures futures_wrong PROPERTIES LABELS unit)

set(lifetimes ${PROJECT_SOURCE_DIR}/tests/lifetimes.cmake)
add_test(NAME lifetimes COMMAND ${CMAKE_COMMAND} -DSOURCES=${PROJECT_SOURCE_DIR}/src -P ${lifetimes})
add_test(NAME lifetimes_wrong COMMAND
    ${CMAKE_COMMAND} -DSOURCES=${CMAKE_CURRENT_SOURCE_DIR}/data/lifetimes -P ${lifetimes})
set_tests_properties(lifetimes_wrong PROPERTIES PASS_REGULAR_EXPRESSION
    "application: thread_local QString text.std::thread")
set_tests_properties(lifetimes lifetimes_wrong PROPERTIES LABELS unit)

add_test(NAME keyvalues COMMAND ${CMAKE_COMMAND}
    "-DSOURCES=${PROJECT_SOURCE_DIR}/src;${PROJECT_SOURCE_DIR}/tests" -P ${PROJECT_SOURCE_DIR}/tests/keyvalues.cmake)
set_tests_properties(keyvalues PROPERTIES LABELS unit)

add_test(NAME filedialogs COMMAND
    ${CMAKE_COMMAND} -DSOURCES=${PROJECT_SOURCE_DIR}/src -P ${PROJECT_SOURCE_DIR}/tests/filedialogs.cmake)
set_tests_properties(filedialogs PROPERTIES LABELS unit)
