add_library(chaostools STATIC
    networkschedule.cpp networkschedule.h
    observer.cpp observer.h
    peernetwork.cpp peernetwork.h
    relay.cpp relay.h
    schedule.cpp schedule.h
    testnames.cpp testnames.h
)
set_target_properties(chaostools PROPERTIES UNITY_BUILD OFF) # gcc would warn of subobject linkage
target_include_directories(chaostools PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(chaostools PUBLIC testsupport)

add_executable(chaospeer chaospeer.cpp)
target_link_libraries(chaospeer PRIVATE EtcdRegistry::Client)

add_executable(chaos chaos.cpp chaosrun.cpp chaosrun.h networkrun.cpp networkrun.h)
target_link_libraries(chaos PRIVATE chaostools)
add_dependencies(chaos chaospeer)

add_executable(soakpeer EXCLUDE_FROM_ALL soakpeer.cpp)
target_link_libraries(soakpeer PRIVATE EtcdRegistry::Client measure)

add_executable(soak EXCLUDE_FROM_ALL soak.cpp)
target_link_libraries(soak PRIVATE testsupport)
add_dependencies(soak soakpeer)

etcd_registry_tests(chaos PRECOMPILED tests CLASSES chaostools deployment network
    LIBRARIES chaostools DEPENDS etcd-registry)
add_test(NAME tst_chaos COMMAND chaos --seed 8)
set_tests_properties(tst_chaos PROPERTIES LABELS "chaos;long" TIMEOUT 400 RUN_SERIAL ON)

add_test(NAME tst_networkchaos COMMAND chaos --network --seed 1 --seconds 90)
set_tests_properties(tst_networkchaos PROPERTIES LABELS "chaos;long" TIMEOUT 400 RUN_SERIAL ON)

# Not by default: build the target soak, then ctest -C soak -L soak
add_test(NAME tst_soak CONFIGURATIONS soak COMMAND soak --seconds 90)
set_tests_properties(tst_soak PROPERTIES LABELS soak TIMEOUT 300)
