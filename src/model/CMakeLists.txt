etcd_registry_library(model
    ALIAS Model
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Client
    SOURCES
        arrangement.cpp arrangement.h
        batch.cpp batch.h
        clusteridentity.cpp clusteridentity.h
        comparerows.cpp comparerows.h
        connectionfacts.cpp connectionfacts.h
        connections/clusterguard.cpp connections/clusterguard.h
        connections/etcdctlvariables.cpp connections/etcdctlvariables.h
        connections/keychain.h
        connections/profile.h
        connections/profiles.cpp connections/profiles.h
        connections/sessionsecrets.cpp connections/sessionsecrets.h
        copyas.cpp copyas.h
        documentdifference.cpp documentdifference.h
        durationtext.cpp durationtext.h
        fuzzymatch.cpp fuzzymatch.h
        guards.h
        instancecolumn.h
        instanceexport.cpp instanceexport.h
        instancefacts.cpp instancefacts.h
        instancefilter.cpp instancefilter.h
        instancemodel.cpp instancemodel.h
        instancestate.cpp instancestate.h
        joinlike.cpp joinlike.h
        joinplan.cpp joinplan.h
        journal.cpp journal.h
        journalentry.cpp journalentry.h
        journalexport.cpp journalexport.h
        journalfile.cpp journalfile.h
        journaljson.cpp
        journalmodel.cpp journalmodel.h
        mergesorted.h
        naturalorder.cpp naturalorder.h
        nodemodel.cpp nodemodel.h
        presence.cpp presence.h
        registrationmodel.cpp registrationmodel.h
        row.cpp row.h
        rowkeeper.cpp rowkeeper.h
        savefile.cpp savefile.h
        servicemodel.cpp servicemodel.h
        session.cpp session.h
        sessionwrites.cpp
        settings.cpp settings.h
        settingsstore.cpp settingsstore.h
        statustext.cpp statustext.h
        timetext.cpp timetext.h
        weburls.cpp weburls.h
)

# Secrets are kept in the system's keychain; without QtKeychain they are asked for in each session.
if(ETCD_REGISTRY_KEYCHAIN)
    find_package(Qt6Keychain REQUIRED)
    target_sources(etcd-registry-model PRIVATE connections/keychain.cpp)
    target_link_libraries(etcd-registry-model PRIVATE ${QTKEYCHAIN_LIBRARIES})
else()
    target_sources(etcd-registry-model PRIVATE connections/keychain_none.cpp)
endif()
