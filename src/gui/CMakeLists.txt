set(CMAKE_AUTOUIC ON)
set(CMAKE_AUTOUIC_SEARCH_PATHS ${PROJECT_SOURCE_DIR}/ui)

if(UNIX AND NOT APPLE)
    set(dbus Qt6::DBus)
endif()

etcd_registry_library(gui
    ALIAS Gui
    PRECOMPILED widgets
    SPLIT_AT compare page
    LIBRARIES EtcdRegistry::Model EtcdRegistry::Scenario EtcdRegistry::Demo EtcdRegistry::Doctor ${dbus} Qt6::Widgets
    SOURCES
        style/icons.cpp style/icons.h
        style/motion.cpp style/motion.h
        style/colors.cpp style/colors.h
        style/fonts.cpp style/fonts.h
        style/keyboardcues.cpp style/keyboardcues.h
        style/measures.cpp style/measures.h
        style/painting.cpp style/painting.h
        style/repeatedinput.cpp style/repeatedinput.h
        style/restyle.cpp style/restyle.h
        style/style.cpp style/style.h
        style/stylesheet.cpp style/stylesheet.h
        style/theme.cpp style/theme.h
        style/zoom.cpp style/zoom.h
        widgets/actionmenu.cpp widgets/actionmenu.h
        widgets/announce.h
        widgets/chip.cpp widgets/chip.h
        widgets/columnfitter.cpp widgets/columnfitter.h
        widgets/columnwidths.cpp widgets/columnwidths.h
        widgets/elidedlabel.cpp widgets/elidedlabel.h
        widgets/emptystate.cpp widgets/emptystate.h
        widgets/exportdialog.cpp widgets/exportdialog.h
        widgets/filedialog.cpp widgets/filedialog.h
        widgets/factlines.cpp widgets/factlines.h
        widgets/factsview.cpp widgets/factsview.h
        widgets/fieldmessage.cpp widgets/fieldmessage.h
        widgets/foldbutton.cpp widgets/foldbutton.h
        widgets/incidenttable.cpp widgets/incidenttable.h
        widgets/jsonhighlighter.cpp widgets/jsonhighlighter.h
        widgets/linkbutton.cpp widgets/linkbutton.h
        widgets/linklabel.cpp widgets/linklabel.h
        widgets/mnemonic.cpp widgets/mnemonic.h
        widgets/namefitter.cpp widgets/namefitter.h
        widgets/newbutton.cpp widgets/newbutton.h
        widgets/noticebar.cpp widgets/noticebar.h
        widgets/pagelayout.h
        widgets/rowdelegate.cpp widgets/rowdelegate.h
        widgets/scrollview.cpp widgets/scrollview.h
        widgets/shortenedlabel.cpp widgets/shortenedlabel.h
        widgets/signlabel.cpp widgets/signlabel.h
        widgets/tableview.cpp widgets/tableview.h
        widgets/viewswitch.cpp widgets/viewswitch.h
        widgets/writeguards.cpp widgets/writeguards.h
        document/comparisonview.cpp document/comparisonview.h
        document/detailspanel.cpp document/detailspanel.h
        document/differencelist.cpp document/differencelist.h
        document/documentedit.cpp document/documentedit.h
        document/documentfolding.cpp
        document/documentpainting.cpp
        document/documentview.cpp document/documentview.h
        document/hanginglayout.cpp document/hanginglayout.h
        document/inspectdialog.cpp document/inspectdialog.h
        document/searchbar.cpp document/searchbar.h
        compare/comparewindow.cpp compare/comparewindow.h
        compare/differencetables.cpp compare/differencetables.h
        compare/sourcepicker.cpp compare/sourcepicker.h
        wall/captions.cpp wall/captions.h
        wall/wall.cpp wall/wall.h
        wall/wallline.cpp wall/wallline.h
        wall/wallpage.cpp wall/wallpage.h
        wall/walltexts.cpp wall/walltexts.h
        wall/walltile.cpp wall/walltile.h
        wall/walltiles.cpp wall/walltiles.h
        history/eventspanel.cpp history/eventspanel.h
        history/historyview.cpp history/historyview.h
        history/incidentlist.cpp history/incidentlist.h
        history/momentpanel.cpp history/momentpanel.h
        history/periodpicker.cpp history/periodpicker.h
        history/servicehistory.cpp history/servicehistory.h
        history/servicelabels.cpp history/servicelabels.h
        history/storypanel.cpp history/storypanel.h
        history/timelinechart.cpp history/timelinechart.h
        history/timelineview.cpp history/timelineview.h
        journal/journalpanel.cpp journal/journalpanel.h
        journal/journalundo.cpp journal/journalundo.h
        journal/latestevent.cpp journal/latestevent.h
        problems/answerdialog.cpp problems/answerdialog.h
        problems/answers.cpp problems/answers.h
        problems/clusterfindings.cpp problems/clusterfindings.h
        problems/findingrows.cpp problems/findingrows.h
        problems/monitoringdialog.cpp problems/monitoringdialog.h
        problems/problemdetails.cpp problems/problemdetails.h
        problems/problemlist.cpp problems/problemlist.h
        problems/problemmonitor.cpp problems/problemmonitor.h
        problems/problems.cpp problems/problems.h
        problems/problemsview.cpp problems/problemsview.h
        problems/rowfindings.cpp problems/rowfindings.h
        problems/sharechoice.cpp problems/sharechoice.h
        problems/titleline.cpp problems/titleline.h
        keys/keycommands.cpp keys/keycommands.h
        keys/keydetails.cpp keys/keydetails.h
        keys/keypages.cpp keys/keypages.h
        keys/keysview.cpp keys/keysview.h
        keys/keytree.cpp keys/keytree.h
        keys/layoutdialog.cpp keys/layoutdialog.h
        keys/leasesview.cpp keys/leasesview.h
        keys/listpage.cpp keys/listpage.h
        keys/newkeydialog.cpp keys/newkeydialog.h
        keys/parts.cpp keys/parts.h
        keys/removaldialog.cpp keys/removaldialog.h
        keys/restoredialog.cpp keys/restoredialog.h
        scenario/scenariodialog.cpp scenario/scenariodialog.h
        scenario/scenariofile.cpp scenario/scenariofile.h
        scenario/scenarios.cpp scenario/scenarios.h
        overview/banner.cpp overview/banner.h
        overview/summarydelegate.cpp overview/summarydelegate.h
        overview/summaryview.cpp overview/summaryview.h
        browser/browser.cpp browser/browser.h
        browser/browserpages.cpp
        browser/commands.cpp browser/commands.h
        browser/filterfield.cpp browser/filterfield.h
        browser/heldpanel.cpp browser/heldpanel.h
        browser/instancecolumns.cpp browser/instancecolumns.h
        browser/instancedelegate.cpp browser/instancedelegate.h
        browser/instancepanel.cpp browser/instancepanel.h
        browser/instancetimes.cpp browser/instancetimes.h
        browser/joindialog.cpp browser/joindialog.h
        browser/leavedialog.cpp browser/leavedialog.h
        browser/nodespanel.cpp browser/nodespanel.h
        browser/noservices.cpp browser/noservices.h
        browser/otherstorenotice.cpp browser/otherstorenotice.h
        browser/panels.cpp browser/panels.h
        browser/scopeheading.cpp browser/scopeheading.h
        browser/servicedelegate.cpp browser/servicedelegate.h
        edit/selection.cpp edit/selection.h
        browser/servicetree.cpp browser/servicetree.h
        browser/statechips.cpp browser/statechips.h
        browser/storequestion.cpp browser/storequestion.h
        demo/demochoice.cpp demo/demochoice.h
        demo/demoedits.cpp demo/demoedits.h
        demo/demopanel.cpp demo/demopanel.h
        demo/missingetcd.cpp demo/missingetcd.h
        demo/sightings.cpp demo/sightings.h
        page/closedialog.cpp page/closedialog.h
        page/clusternotices.cpp page/clusternotices.h
        page/loadingview.cpp page/loadingview.h
        page/previousnotice.cpp page/previousnotice.h
        page/recordings.cpp page/recordings.h
        page/secretdialog.cpp page/secretdialog.h
        page/secretprompter.cpp page/secretprompter.h
        page/sessionpage.cpp page/sessionpage.h
        page/sessionpagetab.cpp
        tour/tour.cpp tour/tour.h
        tour/tourbubble.cpp tour/tourbubble.h
        tour/tourconditions.cpp tour/tourconditions.h
        tour/tourpointer.cpp tour/tourpointer.h
        tour/tourstep.cpp tour/tourstep.h
        tour/tourtarget.cpp tour/tourtarget.h
        connections/profiledialog.cpp connections/profiledialog.h
        connections/registriesdialog.cpp connections/registriesdialog.h
        connections/savedconnections.cpp connections/savedconnections.h
        connections/startpage.cpp connections/startpage.h
        connections/testdialog.cpp connections/testdialog.h
        edit/confirmdialog.cpp edit/confirmdialog.h
        edit/dialogtable.cpp edit/dialogtable.h
        edit/editcommands.cpp edit/editcommands.h
        edit/instancelist.cpp edit/instancelist.h
        edit/plandialog.cpp edit/plandialog.h
        edit/probedialog.cpp edit/probedialog.h
        actions/actions.cpp actions/actions.h
        actions/contextmenu.cpp actions/contextmenu.h
        actions/keyactions.cpp
        actions/pageactions.cpp actions/pageactions.h
        actions/askingactions.cpp
        actions/palette.cpp actions/palette.h
        actions/paletteentries.cpp actions/paletteentries.h
        actions/shortcutsdialog.cpp actions/shortcutsdialog.h
        settings/appearance.cpp settings/appearance.h
        settings/language.cpp settings/language.h
        settings/settingsdialog.cpp settings/settingsdialog.h
        settings/windowplace.cpp settings/windowplace.h
        window/aboutbox.cpp window/aboutbox.h
        window/bookmark.cpp window/bookmark.h
        window/clustertab.cpp window/clustertab.h
        window/clustertabbar.cpp window/clustertabbar.h
        window/comparetabs.cpp window/comparetabs.h
        window/mainwindow.cpp window/mainwindow.h
        window/manual.cpp window/manual.h
        window/notifier.cpp window/notifier.h
        window/pagetabs.cpp window/pagetabs.h
        window/signsdialog.cpp window/signsdialog.h
        window/statusline.cpp window/statusline.h
        app/commandline.cpp app/commandline.h
        app/leaveandexit.cpp app/leaveandexit.h
        app/savepicture.cpp app/savepicture.h
        app/screenshot.cpp app/screenshot.h
        app/tourpictures.cpp app/tourpictures.h
)

target_sources(etcd-registry-gui PRIVATE style/desktop.h window/notification.h)
if(WIN32)
    etcd_registry_windows_sources(etcd-registry-gui style/desktop_win.cpp style/motion_win.cpp)
    target_sources(etcd-registry-gui PRIVATE window/notification_tray.cpp)
elseif(APPLE)
    target_sources(etcd-registry-gui PRIVATE
        style/desktop_mac.cpp style/motion_mac.cpp window/notification_tray.cpp)
    target_link_libraries(etcd-registry-gui PRIVATE "-framework CoreFoundation" "-framework IOKit")
else()
    target_sources(etcd-registry-gui PRIVATE
        style/desktop_dbus.cpp style/motion_dbus.cpp style/motion_dbus.h window/notification_dbus.cpp)
endif()

qt_add_resources(etcd-registry-gui tour PREFIX /tour BASE ${PROJECT_SOURCE_DIR}/resources/tour
    FILES ${PROJECT_SOURCE_DIR}/resources/tour/tour.json)
file(GLOB icons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/icons/*.svg)
set(logo ${PROJECT_SOURCE_DIR}/installer/etcd-registry-browser.svg)
etcd_registry_platform_sources(etcd-registry-gui style/iconfile)
if(WIN32) # It needs no Qt Svg: the icons are rendered during the build.
    find_program(RSVG_CONVERT rsvg-convert REQUIRED)
    foreach(icon IN LISTS icons logo)
        cmake_path(GET icon STEM name)
        set(image ${CMAKE_CURRENT_BINARY_DIR}/${name}.png)
        add_custom_command(OUTPUT ${image} COMMAND ${RSVG_CONVERT} -w 192 -o ${image} ${icon}
            DEPENDS ${icon} VERBATIM)
        list(APPEND images ${image})
    endforeach()
    qt_add_resources(etcd-registry-gui icons PREFIX /icons BASE ${CMAKE_CURRENT_BINARY_DIR}
        FILES ${images})
else()
    qt_add_resources(etcd-registry-gui icons PREFIX /icons BASE ${PROJECT_SOURCE_DIR}/resources/icons
        FILES ${icons})
    qt_add_resources(etcd-registry-gui logo PREFIX /icons BASE ${PROJECT_SOURCE_DIR}/installer
        FILES ${logo})
    target_link_libraries(etcd-registry-gui PUBLIC Qt6::Svg)
endif()

# For each program with the window. Nothing refers to these, so they cannot be in the library.
add_library(etcd-registry-startup OBJECT app/eventloops.cpp)
set_target_properties(etcd-registry-startup PROPERTIES AUTOMOC OFF AUTOUIC OFF UNITY_BUILD OFF)
target_link_libraries(etcd-registry-startup PRIVATE Qt6::Core EtcdRegistry::Options)
target_sources(etcd-registry-gui INTERFACE $<TARGET_OBJECTS:etcd-registry-startup>)
# The sanitizers have an allocator of their own.
if(ETCD_REGISTRY_JEMALLOC AND NOT ETCD_REGISTRY_SANITIZE AND CMAKE_SYSTEM_NAME STREQUAL Linux)
    find_library(JEMALLOC_LIBRARY jemalloc)
    if(NOT JEMALLOC_LIBRARY)
        message(FATAL_ERROR "libjemalloc is missing: install it (libjemalloc-dev), or build without, "
            "with -DETCD_REGISTRY_JEMALLOC=OFF")
    endif()
    target_sources(etcd-registry-startup PRIVATE app/allocator.cpp)
    target_link_libraries(etcd-registry-gui INTERFACE ${JEMALLOC_LIBRARY})
endif()

add_executable(etcd-registry-browser WIN32 app/main.cpp)
etcd_registry_program(etcd-registry-browser)
target_link_libraries(etcd-registry-browser PRIVATE EtcdRegistry::Gui EtcdRegistry::Options)
