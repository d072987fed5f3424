etcd_registry_precompile(guitests
    HEADERS ${core_headers} ${widget_headers} <QProcess> <QSignalSpy> <QTest>
    LIBRARIES testoptions Qt6::Widgets)
include_directories(../unit)
etcd_registry_tests(gui
    PRECOMPILED guitests
    LIBRARIES EtcdRegistry::Gui
    DEPENDS etcd-registry etcd-registry-browser
    SOURCES ../unit/hostiletexts.cpp ../unit/hostiletexts.h demowindow.cpp demowindow.h
        crowdedwindow.h paintedtext.cpp paintedtext.h
    LONG_SOURCES ../unit/hostiletexts.cpp demowindow.cpp everywindow.cpp everywindow.h
        layoutfaults.cpp layoutfaults.h paintedtext.cpp pseudolanguage.cpp pseudolanguage.h
    CLASSES
        accidents
        banner
        browser
        comparewindow
        passwordwindow
        connections
        crowded
        crowdedactions
        demobuttons
        demopanel
        dialogs
        documentreading
        documentview
        everywindow
        fitting
        hostilewindow
        joindialog
        journalpanel
        keyboard
        keysview
        rollback
        killeddemo
        lifetimes
        mainwindow
        measures
        program
        recordings
        scenariodialog
        scenarios
        secretviews
        selection
        servicetree
        sessionpage
        ownership
        ownregistrations
        openhistory
        settings
        shortcuts
        start
        startpage
        theme
        tour
        teamwindow
        verdict
        wall
        nodesview
        desktop
        referencewindow
        windowfiles
        windowguards
        incident
        problems
        quiet
        reachability
        sparewindow
        tables
        overview
        tabs
        confirmations
        crowdeddialogs
        undo
        editwindow
        historyview
        loading
        layoutdialog
        controls
        crowdedpast
        onetrouble
        crowdedviews
        inspect
        heartbeatwindow
        hosts
        legibility
        recovery
        filteragreement
)

etcd_registry_label(debian start)
add_subdirectory(monkey)

add_executable(pictures EXCLUDE_FROM_ALL pictures.cpp everywindow.cpp pseudolanguage.cpp) # see tests/pictures.sh
target_link_libraries(pictures PRIVATE EtcdRegistry::Gui testsupport)

add_executable(docpictures EXCLUDE_FROM_ALL docpictures.cpp demowindow.cpp) # see tests/pictures.sh
target_link_libraries(docpictures PRIVATE EtcdRegistry::Gui testsupport)
