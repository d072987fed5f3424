etcd_registry_library(doctor
    ALIAS Doctor
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Client
    SOURCES
        addressfaults.cpp addressfaults.h
        connectiontest.cpp connectiontest.h
        diagnosis.cpp diagnosis.h
        doctor.cpp doctor.h
        finding.cpp finding.h
        nodechecks.cpp nodechecks.h
        registrychecks.cpp registrychecks.h
        watchtrial.cpp watchtrial.h
)
