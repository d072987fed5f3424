etcd_registry_library(doctor
    ALIAS Doctor
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Model
    SOURCES
        addressfaults.cpp addressfaults.h
        connectiontest.cpp connectiontest.h
        diagnosis.cpp diagnosis.h
        doctor.cpp doctor.h
        finding.cpp finding.h
        healthfindings.cpp healthfindings.h
        nodechecks.cpp nodechecks.h
        registrychecks.cpp registrychecks.h
        takenkeys.cpp takenkeys.h
        watchtrial.cpp watchtrial.h
)
