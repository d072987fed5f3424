add_library(testsupport STATIC
    await.h
    certificates.cpp certificates.h
    fakeserver.cpp fakeserver.h
    hanglimit.h
    isolatedtest.cpp isolatedtest.h
    loadrecords.cpp
    paths.cpp paths.h
    resolvercrowd.h
    seededrandom.h
    sharedsegments.h
    teamfixture.h
    standingplots.h
    timedout.h
    volume.h
    waiting.h
)
etcd_registry_platform_sources(testsupport system testclock)
target_include_directories(testsupport PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(testsupport PUBLIC
    EtcdRegistry::Demo EtcdRegistry::Model EtcdRegistry::Scenario Qt6::Test)
if(WIN32) # for advanceBootClock()
    set(clock _ZNSt6chrono3_V212steady_clock3nowEv)
    target_link_options(testsupport INTERFACE LINKER:--wrap=${clock},--undefined=__wrap_${clock})
else() # every reading of the time goes through it
    set_source_files_properties(testclock_unix.cpp PROPERTIES COMPILE_OPTIONS -O1)
    target_link_libraries(testsupport PRIVATE ${CMAKE_DL_LIBS})
endif()
set_target_properties(testsupport PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
# The only source that names the checkout, and so the only one that ccache compiles in each clone
set_source_files_properties(paths.cpp PROPERTIES COMPILE_DEFINITIONS
    "SOURCE_DIR=\"${PROJECT_SOURCE_DIR}\";BUILD_DIR=\"${PROJECT_BINARY_DIR}\"")

add_library(testmain STATIC testmain.cpp testmain.h)
target_link_libraries(testmain PRIVATE testoptions $<LINK_ONLY:testsupport>)
target_precompile_headers(testmain REUSE_FROM pch-tests)

if(WIN32)
    add_executable(console-driver consoledriver_win.cpp)
    etcd_registry_program(console-driver) # its manifest makes the arguments UTF-8
    target_link_options(console-driver PRIVATE -static) # so that it hides no missing DLL
    return()
endif()

# What starts servers, or otherwise needs Linux
target_sources(testsupport PRIVATE
    apitest.cpp apitest.h
    churn.cpp churn.h
    cli.h
    clusterprogram.cpp clusterprogram.h
    conditions.cpp conditions.h
    crowdedcluster.cpp crowdedcluster.h
    crowdedpast.cpp crowdedpast.h
    npmfleet.cpp npmfleet.h
    demoshow.cpp demoshow.h
    etcdcluster.cpp etcdcluster.h
    fill.cpp fill.h
    idlesession.cpp idlesession.h
    leasefleet.cpp leasefleet.h
    leasekeeper.cpp leasekeeper.h
    nginx.cpp nginx.h
    peer.cpp peer.h
    plainhttp.cpp plainhttp.h
    proxyserver.cpp proxyserver.h
    referencecluster.cpp referencecluster.h
    seen.h
    seencluster.cpp seencluster.h
    serverlist.cpp serverlist.h
    silencingrelay.cpp silencingrelay.h
    v2switch.h
    wirerows.h
)

# To be killed by tst_localetcd
add_executable(localetcdholder localetcdholder.cpp)
target_link_libraries(localetcdholder PRIVATE EtcdRegistry::Demo)

# To be run by tst_exits
add_executable(exitingservice exitingservice.cpp)
target_link_libraries(exitingservice PRIVATE EtcdRegistry::Client Qt6::Test)

add_executable(reference-cluster referenceclustermain.cpp)
target_link_libraries(reference-cluster PRIVATE testsupport)

add_executable(crowded-cluster crowdedclustermain.cpp)
target_link_libraries(crowded-cluster PRIVATE testsupport)
