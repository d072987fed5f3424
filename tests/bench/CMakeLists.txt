# Not tests: their figures are for people to read. tests/bench.sh runs them.
add_library(measure STATIC measure.cpp measure.h)
target_include_directories(measure PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(measure PUBLIC Qt6::Core)

add_executable(bench_list bench_list.cpp)
target_link_libraries(bench_list PRIVATE measure testsupport)

add_executable(bench_compare bench_compare.cpp)
target_link_libraries(bench_compare PRIVATE EtcdRegistry::Model measure)

add_executable(bench_hold bench_hold.cpp)
target_link_libraries(bench_hold PRIVATE measure testsupport)

add_executable(bench_failover bench_failover.cpp)
target_link_libraries(bench_failover PRIVATE measure testsupport)

add_executable(bench_status bench_status.cpp)
target_link_libraries(bench_status PRIVATE measure testsupport)
add_dependencies(bench_status etcd-registry)

add_executable(bench_verdict bench_verdict.cpp)
target_link_libraries(bench_verdict PRIVATE chaostools measure EtcdRegistry::Model)
add_dependencies(bench_verdict etcd-registry)

add_executable(bench_noquorum bench_noquorum.cpp)
target_link_libraries(bench_noquorum PRIVATE measure testsupport)
add_dependencies(bench_noquorum etcd-registry)

add_executable(bench_doctor bench_doctor.cpp)
target_link_libraries(bench_doctor PRIVATE measure testsupport)
add_dependencies(bench_doctor etcd-registry)

add_executable(bench_undrain bench_undrain.cpp)
target_link_libraries(bench_undrain PRIVATE measure testsupport)
add_dependencies(bench_undrain etcd-registry)

add_executable(bench_maintenance bench_maintenance.cpp)
target_link_libraries(bench_maintenance PRIVATE EtcdRegistry::Model measure testsupport)
add_dependencies(bench_maintenance etcd-registry)

add_executable(bench_checks bench_checks.cpp)
target_link_libraries(bench_checks PRIVATE EtcdRegistry::Model measure testsupport)
add_dependencies(bench_checks etcd-registry)

add_executable(bench_resolver bench_resolver.cpp)
target_link_libraries(bench_resolver PRIVATE measure testsupport)
add_dependencies(bench_resolver etcd-registry)

add_executable(resolverprobe resolverprobe.cpp)
target_link_libraries(resolverprobe PRIVATE EtcdRegistry::Client)
add_executable(bench_bursts bench_bursts.cpp)
target_link_libraries(bench_bursts PRIVATE measure testsupport EtcdRegistry::Model)

add_executable(bench_gateway bench_gateway.cpp)
target_link_libraries(bench_gateway PRIVATE measure testsupport)
add_dependencies(bench_gateway resolverprobe)

add_executable(bench_recorder bench_recorder.cpp)
target_link_libraries(bench_recorder PRIVATE measure testsupport)
add_dependencies(bench_recorder etcd-registry)

add_executable(bench_guest bench_guest.cpp)
target_link_libraries(bench_guest PRIVATE measure testsupport)

add_executable(bench_historycommand bench_historycommand.cpp)
target_link_libraries(bench_historycommand PRIVATE EtcdRegistry::Model measure testsupport)
add_dependencies(bench_historycommand etcd-registry)

add_executable(bench_history bench_history.cpp)
target_link_libraries(bench_history PRIVATE EtcdRegistry::Model measure testsupport)

add_executable(bench_team bench_team.cpp)
target_link_libraries(bench_team PRIVATE EtcdRegistry::Model measure testsupport)
add_dependencies(bench_team etcd-registry)

add_executable(bench_leases bench_leases.cpp)
target_link_libraries(bench_leases PRIVATE measure testsupport)

if(ETCD_REGISTRY_GUI)
    add_library(textprobe MODULE textprobe.cpp)
    set_target_properties(textprobe PROPERTIES LIBRARY_OUTPUT_DIRECTORY generic)
    target_link_libraries(textprobe PRIVATE Qt6::Widgets)

    add_executable(bench_live bench_live.cpp beatrecord.cpp beatrecord.h loads.cpp loads.h)
    target_link_libraries(bench_live PRIVATE measure testsupport)

    add_executable(bench_window bench_window.cpp
        beatrecord.cpp beatrecord.h
        beatwatch.cpp beatwatch.h
        startbench.cpp startbench.h
        tabsbench.cpp tabsbench.h
        windowbench.cpp windowbench.h
    )
    target_link_libraries(bench_window PRIVATE EtcdRegistry::Gui measure testsupport)
    add_dependencies(bench_live bench_window)
    add_dependencies(bench_history bench_window)

    add_executable(bench_scale bench_scale.cpp)
    target_link_libraries(bench_scale PRIVATE measure testsupport)
    add_dependencies(bench_scale bench_window etcd-registry)

    add_executable(bench_keys bench_keys.cpp)
    target_link_libraries(bench_keys PRIVATE EtcdRegistry::Gui measure testsupport)

    add_executable(bench_sharedstore bench_sharedstore.cpp)
    target_link_libraries(bench_sharedstore PRIVATE EtcdRegistry::Gui measure testsupport)
    add_dependencies(bench_sharedstore etcd-registry)

    add_executable(bench_views bench_views.cpp benchwindow.h)
    target_link_libraries(bench_views PRIVATE EtcdRegistry::Gui measure)

    add_executable(bench_historyview bench_historyview.cpp)
    target_link_libraries(bench_historyview PRIVATE EtcdRegistry::Gui measure testsupport)

    add_executable(bench_documents bench_documents.cpp benchwindow.h)
    target_link_libraries(bench_documents PRIVATE EtcdRegistry::Gui measure)
endif()
