etcd_registry_library(process
    ALIAS Process
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Client
    SOURCES
        childprocess.cpp
        etcdpackage.cpp etcdpackage.h
        freeport.cpp freeport.h
        localetcd.cpp localetcd.h
)
etcd_registry_platform_sources(etcd-registry-process
    childprocess etcdguard portreservation terminal utf8locale)
