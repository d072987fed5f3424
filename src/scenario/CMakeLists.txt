etcd_registry_library(scenario
    ALIAS Scenario
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Client
    SOURCES
        scenario.cpp scenario.h
        scenarioinstance.cpp scenarioinstance.h
        scenarioparser.cpp
        scenariorunner.cpp scenariorunner.h
        standby.cpp standby.h
)
