etcd_registry_library(process
    ALIAS Process
    PRECOMPILED core
    LIBRARIES Qt6::Core Qt6::Network
    SOURCES
        childprocess.cpp childprocess.h
        etcdpackage.cpp etcdpackage.h
        freeport.cpp freeport.h
        localetcd.cpp localetcd.h
        terminationsignals.cpp terminationsignals.h
        utf8locale.cpp utf8locale.h
)
