find_package(Qt6 6.4 REQUIRED COMPONENTS Sql)

etcd_registry_library(model
    ALIAS Model
    PRECOMPILED core
    SPLIT_AT health join
    LIBRARIES EtcdRegistry::Client Qt6::Sql
    SOURCES
        base/callin.h
        base/changednumbers.cpp base/changednumbers.h
        base/changequeue.cpp base/changequeue.h
        base/columnformat.h
        base/clusterfile.cpp base/clusterfile.h
        base/documentdifference.cpp base/documentdifference.h
        base/durationtext.cpp base/durationtext.h
        base/fuzzymatch.cpp base/fuzzymatch.h
        base/healthclock.h
        base/linediff.cpp base/linediff.h
        base/linematch.cpp base/linematch.h
        base/markdown.cpp base/markdown.h
        base/mergesorted.h
        base/naturalorder.cpp base/naturalorder.h
        base/savefile.cpp base/savefile.h
        base/shellword.cpp base/shellword.h
        base/shortener.cpp base/shortener.h
        base/thismachine.cpp base/thismachine.h
        base/timeparser.cpp base/timeparser.h
        base/timetext.cpp base/timetext.h
        base/translation.cpp base/translation.h
        base/valuetext.cpp base/valuetext.h
        compare/comparedfields.cpp compare/comparedfields.h
        compare/comparison.cpp compare/comparison.h
        compare/comparisontext.cpp compare/comparisontext.h
        compare/filesource.cpp
        compare/instancecomparison.cpp compare/instancecomparison.h
        compare/savesnapshot.cpp compare/savesnapshot.h
        compare/servicecomparer.cpp compare/servicecomparer.h
        compare/sessionsource.cpp
        compare/side.cpp compare/side.h
        compare/sources.h
        document/documentsource.cpp document/documentsource.h
        document/documenttext.cpp document/documenttext.h
        document/jsonoutline.cpp document/jsonoutline.h
        document/textrange.h
        connections/connectionform.cpp connections/connectionform.h
        connections/etcdctlvariables.cpp connections/etcdctlvariables.h
        connections/keychain.h
        connections/profile.h
        connections/profiles.cpp connections/profiles.h
        connections/sessionsecrets.cpp connections/sessionsecrets.h
        connections/typedsecrets.cpp connections/typedsecrets.h
        edit/deregistration.cpp edit/deregistration.h
        edit/edit.h
        edit/editlog.cpp edit/editlog.h
        edit/editor.cpp edit/editor.h
        edit/editplan.cpp edit/editplan.h
        edit/editpreview.h
        edit/editsurvey.cpp edit/editsurvey.h
        edit/edittexts.cpp edit/edittexts.h
        edit/edittraffic.cpp edit/edittraffic.h
        edit/editwatch.cpp edit/editwatch.h
        edit/endpointcheck.cpp edit/endpointcheck.h
        edit/ownchanges.cpp edit/ownchanges.h
        edit/moveplan.cpp edit/moveplan.h
        edit/probe.cpp edit/probe.h
        edit/rebase.cpp edit/rebase.h
        edit/stepplanner.cpp edit/stepplanner.h
        edit/stepwriter.cpp edit/stepwriter.h
        edit/writeguard.cpp edit/writeguard.h
        facts/connectionfacts.cpp facts/connectionfacts.h
        facts/detectionnotes.cpp facts/detectionnotes.h
        facts/instancefacts.cpp facts/instancefacts.h
        facts/nodechanges.cpp facts/nodechanges.h
        facts/places.cpp facts/places.h
        facts/statustext.cpp facts/statustext.h
        health/causes.cpp health/causes.h
        health/deadplaces.cpp health/deadplaces.h
        health/expectedservices.cpp health/expectedservices.h
        health/fleet.cpp health/fleet.h
        health/healthanswers.cpp
        health/healthmonitor.cpp health/healthmonitor.h
        health/healthsuccession.cpp
        health/incidents.cpp health/incidents.h
        health/judgement.cpp health/judgement.h
        health/loopcauses.cpp health/loopcauses.h
        health/outages.cpp health/outages.h
        health/ownership.cpp health/ownership.h
        health/processes.cpp health/processes.h
        health/review.cpp health/review.h
        health/rowkeeper.cpp health/rowkeeper.h
        health/rules.h
        health/samples.cpp health/samples.h
        health/signsoflife.cpp health/signsoflife.h
        health/traits.cpp health/traits.h
        history/backfill.cpp history/backfill.h
        history/gapsampler.cpp history/gapsampler.h
        history/history.cpp history/history.h
        history/historyreader.cpp history/historyreader.h
        history/historystore.cpp history/historystore.h
        history/incidentreport.cpp history/incidentreport.h
        history/incidents/changes.cpp history/incidents/changes.h
        history/incidents/clusternotes.cpp history/incidents/clusternotes.h
        history/incidents/conditions.cpp history/incidents/conditions.h
        history/incidents/eventtrace.cpp history/incidents/eventtrace.h
        history/incidents/incidentlog.cpp history/incidents/incidentlog.h
        history/incidents/incidentreplay.cpp history/incidents/incidentreplay.h
        history/incidents/incidenttracker.cpp history/incidents/incidenttracker.h
        history/incidents/summaries.cpp history/incidents/summaries.h
        history/incidents/summarytexts.cpp history/incidents/summarytexts.h
        history/pastreader.cpp history/pastreader.h
        history/recorder.cpp history/recorder.h
        history/report.cpp history/report.h
        history/shared/batchreader.cpp history/shared/batchreader.h
        history/shared/segments.cpp history/shared/segments.h
        history/shared/sharedbatch.cpp history/shared/sharedbatch.h
        history/shared/sharedfeed.cpp history/shared/sharedfeed.h
        history/shared/sharedhistory.cpp history/shared/sharedhistory.h
        history/shared/sharedjoin.cpp history/shared/sharedjoin.h
        history/shared/sharedstatus.cpp history/shared/sharedstatus.h
        history/shared/sharedversion.cpp history/shared/sharedversion.h
        history/spanreader.cpp
        history/store/changerater.cpp history/store/changerater.h
        history/store/database.cpp history/store/database.h
        history/store/feed.cpp history/store/feed.h
        history/store/feedpast.cpp history/store/feedpast.h
        history/store/feedsuccession.cpp history/store/feedsuccession.h
        history/store/feedwriter.cpp history/store/feedwriter.h
        history/store/historyevent.cpp history/store/historyevent.h
        history/store/historyfile.cpp history/store/historyfile.h
        history/store/journalfiles.cpp history/store/journalfiles.h
        history/store/journaltable.cpp history/store/journaltable.h
        history/store/moment.cpp history/store/moment.h
        history/store/retention.cpp history/store/retention.h
        history/store/retentionloss.cpp history/store/retentionloss.h
        history/store/spans.cpp history/store/spans.h
        history/store/storedevents.cpp history/store/storedevents.h
        history/store/storednumbers.cpp history/store/storednumbers.h
        history/store/thinning.cpp history/store/thinning.h
        history/store/valuemark.cpp history/store/valuemark.h
        history/timeline.cpp history/timeline.h
        items/columnmodel.h
        items/instanceexport.cpp items/instanceexport.h
        items/instancemodel.cpp items/instancemodel.h items/instancemodeltexts.cpp
        items/nodemodel.cpp items/nodemodel.h
        items/registrationmodel.cpp items/registrationmodel.h
        items/serviceitems.cpp items/serviceitems.h
        items/servicemodel.cpp items/servicemodel.h
        items/summarymodel.cpp items/summarymodel.h
        items/tablemodel.cpp items/tablemodel.h
        join/copyas.cpp join/copyas.h
        join/joinlike.cpp join/joinlike.h
        join/joinplan.cpp join/joinplan.h
        journal/etcdoutages.cpp journal/etcdoutages.h
        journal/eventcolumns.h
        journal/journal.cpp journal/journal.h
        journal/journalentry.cpp journal/journalentry.h
        journal/journaljson.cpp
        journal/journalmodel.cpp journal/journalmodel.h
        journal/shownsubject.cpp journal/shownsubject.h
        keys/clusterkeys.cpp keys/clusterkeys.h
        keys/keyhistory.cpp keys/keyhistory.h
        keys/keylistmodel.cpp keys/keylistmodel.h
        keys/keyowners.cpp keys/keyowners.h
        keys/keysample.cpp keys/keysample.h
        keys/keysearch.cpp keys/keysearch.h
        keys/keytext.cpp keys/keytext.h
        keys/keytreemodel.cpp keys/keytreemodel.h
        keys/keyusers.cpp keys/keyusers.h
        keys/layoutdraft.cpp keys/layoutdraft.h keys/layoutfile.cpp
        keys/writeform.cpp keys/writeform.h
        keys/leasemodel.cpp keys/leasemodel.h
        keys/leasereader.cpp keys/leasereader.h
        keys/removal.cpp keys/removal.h
        rows/comparerows.cpp rows/comparerows.h
        rows/countdown.h
        rows/fieldtext.cpp rows/fieldtext.h
        rows/filterdoubts.cpp
        rows/filteredrows.cpp rows/filteredrows.h
        rows/filterterm.cpp rows/filterterm.h
        rows/headline.cpp rows/headline.h
        rows/instancecolumn.cpp rows/instancecolumn.h
        rows/instancefilter.cpp rows/instancefilter.h
        rows/instancestate.cpp rows/instancestate.h
        rows/lostmember.h
        rows/namecontext.cpp rows/namecontext.h
        rows/namefit.cpp rows/namefit.h
        rows/past.cpp rows/past.h
        rows/permanentkeys.h
        rows/registrytitles.cpp rows/registrytitles.h
        rows/row.cpp rows/row.h
        rows/rowjob.h
        rows/rowoverlay.cpp rows/rowoverlay.h
        rows/rowsorter.cpp rows/rowsorter.h
        rows/scope.cpp rows/scope.h
        rows/serviceid.cpp rows/serviceid.h
        rows/servicestate.cpp rows/servicestate.h
        rows/sharedanswer.cpp rows/sharedanswer.h
        rows/servicestats.cpp rows/servicestats.h
        rows/similarnames.cpp rows/similarnames.h
        rows/summary.cpp rows/summary.h
        rows/textsearch.cpp rows/textsearch.h
        rows/verdict.cpp rows/verdict.h
        rows/weburls.cpp rows/weburls.h
        session/abandonedleases.cpp session/abandonedleases.h
        session/alerts.cpp session/alerts.h
        session/batch.cpp session/batch.h
        session/clusterguard.cpp session/clusterguard.h
        session/clusteridentity.cpp session/clusteridentity.h
        session/drainedaddresses.cpp session/drainedaddresses.h
        session/expectationsfile.cpp session/expectationsfile.h
        session/historysharer.cpp session/historysharer.h
        session/membersurvey.cpp session/membersurvey.h
        session/ownrecords.cpp session/ownrecords.h
        session/previousregistrations.cpp session/previousregistrations.h
        session/reachability.cpp session/reachability.h
        session/registrylist.cpp session/registrylist.h
        session/registrymodel.cpp session/registrymodel.h
        session/registrymodelregistrations.cpp
        session/registrymodelwrites.cpp
        session/servicefile.cpp session/servicefile.h
        session/session.cpp session/session.h
        session/sessionedits.cpp session/sessionedits.h
        session/sessionhealth.cpp session/sessionhealth.h
        session/sessionteam.cpp session/sessionteam.h
        session/settings.cpp session/settings.h
        session/settingsfile.h
        session/settingsstore.cpp session/settingsstore.h
        session/storedlanguage.cpp session/storedlanguage.h
        session/storedname.h
        session/undostack.cpp session/undostack.h
        sharing/answercache.cpp sharing/answercache.h
        sharing/answerformat.cpp sharing/answerformat.h
        sharing/answerwriter.cpp sharing/answerwriter.h
        sharing/publisher.cpp sharing/publisher.h
        sharing/scopesurvey.cpp sharing/scopesurvey.h
        sharing/segmentcache.cpp sharing/segmentcache.h
        sharing/segmentchain.cpp sharing/segmentchain.h
        sharing/sharedkeys.cpp sharing/sharedkeys.h
        sharing/sharedreader.cpp sharing/sharedreader.h
        sharing/testmarker.cpp sharing/testmarker.h
        transfer/exportlines.cpp transfer/exportlines.h
        transfer/importrecords.cpp transfer/importrecords.h
        transfer/recordplace.cpp transfer/recordplace.h
)

include(EtcdRegistryTranslations)
etcd_registry_translations(etcd-registry-model)

# Secrets are kept in the system's keychain; without QtKeychain they are asked for in each session.
if(ETCD_REGISTRY_KEYCHAIN AND WIN32)
    etcd_registry_windows_sources(etcd-registry-model connections/keychain_win.cpp)
elseif(ETCD_REGISTRY_KEYCHAIN)
    find_package(Qt6Keychain REQUIRED)
    target_sources(etcd-registry-model PRIVATE connections/keychain.cpp)
    target_link_libraries(etcd-registry-model PRIVATE ${QTKEYCHAIN_LIBRARIES})
    if(NOT APPLE) # QtKeychain needs it too
        find_package(Qt6 6.4 REQUIRED COMPONENTS DBus)
        target_link_libraries(etcd-registry-model PRIVATE Qt6::DBus)
    endif()
else()
    target_sources(etcd-registry-model PRIVATE connections/keychain_none.cpp)
endif()
