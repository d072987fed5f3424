add_library(testsupport STATIC
    apitest.cpp apitest.h
    await.h
    certificates.cpp certificates.h
    cli.h
    conditions.cpp conditions.h
    demoshow.cpp demoshow.h
    etcdcluster.cpp etcdcluster.h
    fakeserver.cpp fakeserver.h
    fill.cpp fill.h
    hanglimit.h
    idlesession.cpp idlesession.h
    leasefleet.cpp leasefleet.h
    leasekeeper.cpp leasekeeper.h
    nginx.cpp nginx.h
    paths.cpp paths.h
    peer.cpp peer.h
    plainhttp.cpp plainhttp.h
    proxyserver.cpp proxyserver.h
    referencecluster.cpp referencecluster.h
    seededrandom.h
    seen.h
    seencluster.cpp seencluster.h
    serverlist.cpp serverlist.h
    silencingrelay.cpp silencingrelay.h
    testclock.cpp testclock.h
    timedout.h
    waiting.h
    wirerows.h
)
target_include_directories(testsupport PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(testsupport PUBLIC
    EtcdRegistry::Demo EtcdRegistry::Model EtcdRegistry::Scenario Qt6::Test)
# For advanceBootClock()
target_link_options(testsupport INTERFACE
    LINKER:--wrap=clock_gettime,--undefined=__wrap_clock_gettime)
set_target_properties(testsupport PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
# The only source that names the checkout, and so the only one that ccache compiles in each clone
set_source_files_properties(paths.cpp PROPERTIES COMPILE_DEFINITIONS
    "SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\";BUILD_DIR=\"${PROJECT_BINARY_DIR}\"")

add_library(testmain STATIC testmain.cpp testmain.h)
target_link_libraries(testmain PRIVATE testoptions)
target_precompile_headers(testmain REUSE_FROM pch-tests)

# To be killed by tst_localetcd
add_executable(localetcdholder localetcdholder.cpp)
target_link_libraries(localetcdholder PRIVATE EtcdRegistry::Demo)

add_executable(reference-cluster referenceclustermain.cpp)
target_link_libraries(reference-cluster PRIVATE testsupport)
