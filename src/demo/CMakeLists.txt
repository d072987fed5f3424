etcd_registry_library(demo
    ALIAS Demo
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Client EtcdRegistry::Process EtcdRegistry::Scenario
    SOURCES
        democast.cpp democast.h
        democluster.cpp democluster.h
        demoeffect.cpp demoeffect.h
        demofaults.cpp demofaults.h
        demosession.cpp demosession.h
        frameworkowner.cpp frameworkowner.h
        recording.cpp recording.h
)
file(GLOB scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/demo/*.json)
qt_add_resources(etcd-registry-demo demo PREFIX /demo BASE ${PROJECT_SOURCE_DIR}/resources/demo
    FILES ${scenarios})
