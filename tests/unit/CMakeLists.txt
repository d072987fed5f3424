foreach(name captures connectionstring endpointpool error json layout layouts linesplitter livestatus livetable
            messages pacer registrationstate)
    etcd_registry_test(tst_${name} LABEL unit LIBRARIES EtcdRegistry::Client)
endforeach()
etcd_registry_test(tst_demo LABEL unit LIBRARIES EtcdRegistry::Demo)
etcd_registry_test(tst_diagnosis LABEL unit LIBRARIES EtcdRegistry::Doctor)
etcd_registry_test(tst_scenario LABEL unit LIBRARIES EtcdRegistry::Scenario)
foreach(name instancemodel journal journalentry journalmodel manyrows modelvalues presence
            profiles rowkeeper servicemodel sessionmodels windowtexts)
    etcd_registry_test(tst_${name} LABEL unit LIBRARIES EtcdRegistry::Model)
endforeach()
foreach(name hostile liveregistry pipeline stores testsupport tlsfiles transport watch)
    etcd_registry_test(tst_${name} LABEL unit LIBRARIES testsupport)
endforeach()
if(ETCD_REGISTRY_GRPC)
    etcd_registry_test(tst_grpcnodes LABEL unit LIBRARIES testsupport nghttp2)
    target_sources(tst_grpcnodes PRIVATE http2server.cpp http2server.h)
endif()
target_sources(tst_hostile PRIVATE hostile.h hostileanswers.cpp hostileoperations.cpp)
etcd_registry_test(tst_hostilemodels LABEL unit LIBRARIES EtcdRegistry::Model)
target_sources(tst_hostilemodels PRIVATE hostiletexts.cpp hostiletexts.h)
etcd_registry_test(tst_hostileshells LABEL unit LIBRARIES EtcdRegistry::CommandLine)
target_sources(tst_hostileshells PRIVATE hostiletexts.cpp hostiletexts.h)
etcd_registry_test(tst_hostiletexts LABEL unit LIBRARIES EtcdRegistry::CommandLine)
target_sources(tst_hostiletexts PRIVATE hostiletexts.cpp hostiletexts.h)

# Which room may include which; and that a wrong include is seen.
set(layers ${PROJECT_SOURCE_DIR}/tests/layers.cmake)
add_test(NAME layers COMMAND ${CMAKE_COMMAND} -DSOURCES=${PROJECT_SOURCE_DIR}/src -P ${layers})
add_test(NAME layers_wrong COMMAND
    ${CMAKE_COMMAND} -DSOURCES=${CMAKE_CURRENT_SOURCE_DIR}/data/layers -P ${layers})
set_tests_properties(layers_wrong PROPERTIES PASS_REGULAR_EXPRESSION
    "wrong.h:4: #include \"etcd/store.h\" is not for http.*wrong.h:6: #  include \"etcd/store.h\"")
set_tests_properties(layers layers_wrong PROPERTIES LABELS unit)

set(futures ${PROJECT_SOURCE_DIR}/tests/futures.cmake)
add_test(NAME futures COMMAND ${CMAKE_COMMAND}
    "-DSOURCES=${PROJECT_SOURCE_DIR}/src;${PROJECT_SOURCE_DIR}/tests" -P ${futures})
add_test(NAME futures_wrong COMMAND
    ${CMAKE_COMMAND} -DSOURCES=${CMAKE_CURRENT_SOURCE_DIR}/data/futures -P ${futures})
set_tests_properties(futures_wrong PROPERTIES PASS_REGULAR_EXPRESSION
    "instead of .then...unwrap...cancel..QtFuture::whenAll")
set_tests_properties(futures futures_wrong PROPERTIES LABELS unit)
