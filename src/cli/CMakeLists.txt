etcd_registry_library(cli
    ALIAS CommandLine
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Model EtcdRegistry::Doctor EtcdRegistry::Scenario EtcdRegistry::Process
    SOURCES
        commands/applycommand.cpp commands/applycommand.h
        commands/checkedregistration.cpp commands/checkedregistration.h
        commands/command.cpp commands/command.h
        commands/deletedkeys.cpp commands/deletedkeys.h
        commands/diffcommand.cpp commands/diffcommand.h
        commands/doctorcommand.cpp commands/doctorcommand.h
        commands/editcommand.cpp commands/editcommand.h
        commands/expectcommand.cpp commands/expectcommand.h
        commands/expectdismissal.cpp
        commands/exportatcommand.cpp commands/exportatcommand.h
        commands/filteredwritecommand.cpp commands/filteredwritecommand.h
        commands/healthcheck.cpp commands/healthcheck.h
        commands/historycommands.cpp commands/historycommands.h
        commands/importplancommand.cpp commands/importplancommand.h
        commands/importservices.cpp commands/importservices.h
        commands/instancecommands.cpp commands/instancecommands.h
        commands/joincommand.cpp commands/joincommand.h
        commands/joinoptions.cpp commands/joinoptions.h
        commands/layoutcommands.cpp commands/layoutcommands.h
        commands/memberscommand.cpp commands/memberscommand.h
        commands/namesearch.cpp commands/namesearch.h
        commands/probecommand.cpp commands/probecommand.h
        commands/profilelist.cpp commands/profilelist.h
        commands/prometheusfiles.cpp commands/prometheusfiles.h
        commands/registrysearch.cpp commands/registrysearch.h
        commands/reloader.cpp commands/reloader.h
        commands/renewalcheck.cpp commands/renewalcheck.h
        commands/restartcheck.cpp commands/restartcheck.h
        commands/runcommand.cpp commands/runcommand.h
        commands/scope.cpp commands/scope.h
        commands/selectingcommand.cpp commands/selectingcommand.h
        commands/sidecarcommand.cpp commands/sidecarcommand.h
        commands/statuscommand.cpp commands/statuscommand.h
        commands/storeddrains.cpp commands/storeddrains.h
        commands/survey.cpp commands/survey.h
        commands/transfercommands.cpp commands/transfercommands.h
        commands/waitcommand.cpp commands/waitcommand.h
        commands/watchcommand.cpp commands/watchcommand.h
        commands/watchoutputs.cpp commands/watchoutputs.h
        options/commandline.cpp options/commandline.h
        options/commandscope.h
        options/diffoptions.cpp options/diffoptions.h
        options/drainfilter.cpp options/drainfilter.h
        options/environment.cpp options/environment.h
        options/storedpassword.cpp options/storedpassword.h
        options/nodescript.cpp options/nodescript.h
        options/options.h
        options/selection.cpp options/selection.h
        options/waitresult.cpp options/waitresult.h
        output/editoutput.cpp output/editoutput.h
        output/eventoutput.cpp output/eventoutput.h
        output/historyoutput.cpp output/historyoutput.h
        output/incidentoutput.cpp output/incidentoutput.h
        output/listtext.cpp output/listtext.h
        output/output.cpp output/output.h
        output/prometheus.cpp output/prometheus.h
        output/registrationreporter.cpp output/registrationreporter.h
        output/resulttable.cpp output/resulttable.h
        output/servicestatus.cpp output/servicestatus.h
        output/table.cpp output/table.h
        usage/commandtable.cpp usage/commandtable.h
        usage/completion.cpp
        usage/help.cpp usage/help.h
        usage/invocation.cpp usage/invocation.h
        usage/manual.cpp
        usage/optiontable.cpp usage/tabletexts.h
        usage/unknowncommand.cpp usage/unknowncommand.h
)

add_executable(etcd-registry main.cpp)
etcd_registry_program(etcd-registry)
target_link_libraries(etcd-registry PRIVATE EtcdRegistry::CommandLine EtcdRegistry::Options)
