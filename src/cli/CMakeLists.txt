etcd_registry_library(cli
    ALIAS CommandLine
    PRECOMPILED core
    LIBRARIES EtcdRegistry::Model EtcdRegistry::Doctor EtcdRegistry::Scenario EtcdRegistry::Process
    SOURCES
        applycommand.cpp applycommand.h
        clustercommands.cpp clustercommands.h
        command.cpp command.h
        commandtable.cpp commandtable.h
        completion.cpp
        doctorcommand.cpp doctorcommand.h
        environment.cpp environment.h
        help.cpp help.h
        instancecommands.cpp instancecommands.h
        joincommand.cpp joincommand.h
        manual.cpp
        layoutcommands.cpp layoutcommands.h
        memberscommand.cpp memberscommand.h
        options.cpp options.h
        output.cpp output.h
        portwatch.cpp portwatch.h
        profilelist.cpp profilelist.h
        registrationreporter.cpp registrationreporter.h
        runcommand.cpp runcommand.h
        statuscommand.cpp statuscommand.h
        storechoice.cpp storechoice.h
        survey.cpp survey.h
        table.cpp table.h
        transfer.cpp transfer.h
        transfercommands.cpp transfercommands.h
        unknowncommand.cpp unknowncommand.h
        watchcommand.cpp watchcommand.h
)

add_executable(etcd-registry main.cpp)
target_link_libraries(etcd-registry PRIVATE EtcdRegistry::CommandLine EtcdRegistry::Options)
