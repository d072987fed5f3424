# The second tier, with the label "long": chaos, soak and volume tests, and slow variants. Every
# feature must keep a test against real etcd in the first tier.
#   WHOLE                 the class
#   MOVED functions       these run only in the second tier
#   KEPT function:row     ... except these rows, which run in both
#   SCALED functions      these use volume(), and run in both tiers at different sizes

# Random faults, and soak tests
set(long_tst_cliedit MOVED survivesRandomKills onTheReferenceCluster survivesBeingKilled)
set(long_tst_demobuttons MOVED surviveInAnyOrder showsWhatItPromises
    KEPT showsWhatItPromises:crash-loop showsWhatItPromises:bad-entries)
set(long_tst_demoeffects MOVED allAtOnce anyOrder crash flap fight zombie broken)
set(long_tst_goodguest MOVED idlesCheaply monitorsWithoutTheStatus)
set(long_tst_killeddemo WHOLE)
set(long_tst_livesoak WHOLE)
set(long_tst_network WHOLE)

# Volume
set(long_tst_apply MOVED isSeenAsDescribed isStoppedWhileItJoins)
set(long_tst_everywindow MOVED hasRoom KEPT hasRoom:light-100-pseudo-800x500)
set(long_tst_holding
    MOVED beatsWhileThousandsAreLeft leavesThousandsAtTheEnd doesNotStormAClusterInTrouble)
set(long_tst_hostilemodels SCALED isShown isExported opensPagesOnly)
set(long_tst_hostileshells MOVED copies KEPT "copies:curl-v2 in sh" "copies:curl-v3 in bash"
    "copies:etcdctl in zsh" "copies:etcd-registry in bash")
set(long_tst_hostiletexts SCALED becomesPlain prints keepsItsMeaning exports isToldOfInErrors)
set(long_tst_keyreads MOVED largeRangesLoseNoKey referenceCluster treeIsReadWithoutALeader)
set(long_tst_leasechecks MOVED coversMoreThanTheBudgetAcrossAnElection checksTheReferenceCluster)
set(long_tst_liveproof MOVED listsInsteadOfAHugeBacklog noticesSilentConnections)
set(long_tst_longlisting WHOLE)
set(long_tst_paging SCALED coversAnyKeysExactlyOnce)
set(long_tst_registry MOVED lists20000)
set(long_tst_replace SCALED racesWithoutLosingAnEdit)
set(long_tst_replay MOVED hasEveryEventOfACrashLoop replaysInTurnOnAFollower)
set(long_tst_restore MOVED survivorsKeepTheirLeases restoresAfterAnElection
    KEPT survivorsKeepTheirLeases:gateway)

# Further faults and set-ups of features that other classes test in the first tier
foreach(class authchanges demooutages holdingfaults hostile npmlife npmreadme quiet referencewindow
        simulation stress wrongnodes)
    set(long_tst_${class} WHOLE)
endforeach()

# Slow variants
set(long_tst_clilanguage MOVED printsEnglishForScripts)
set(long_tst_cliscripts MOVED watchBeginsAnew watchReportsSilentNode printsWithoutALeader)
set(long_tst_clistatus MOVED listsAndLooksUpEverywhere exportsEverything doctorNamesWhatItSkips
    watchesANewRegistry reportsWhatARestrictedUserCannotRead)
set(long_tst_demonodes MOVED nodesComeAndGo)
set(long_tst_doctor MOVED deadAndHungNodes memberWithoutItsData noMajority proxyThatBuffers)
set(long_tst_failover MOVED noMajority)
set(long_tst_gate MOVED aNewLeaderIsNoHeartbeat)
set(long_tst_history MOVED replaysManyRevisions equalsEtcdAtEveryCoveredRevision)
set(long_tst_live MOVED followsManyBeatsByListings survivesItsNodes tellsThatTheMajorityIsAway
    looksThroughAProxyThatBuffers comesBackAfterAHang)
set(long_tst_mainwindow MOVED keepsItsPlace endsWhateverIsHeld)
set(long_tst_nodechanges MOVED followsQuickReplacements knowsLeadersOfOtherClusters)
set(long_tst_problems MOVED incidentOnTheReferenceCluster)
set(long_tst_referencecli MOVED instancesStopAndRestart)
set(long_tst_secure MOVED takesEd25519Keys certificatesThatDoNotFit livesOverTls livesWithALogin)
set(long_tst_sharedstore MOVED catchesUpOnlyOnASmallBacklog findsServicesBehindManyOtherKeys
    listsEveryRootlessInstanceAmongOtherKeys)
set(long_tst_tour MOVED isWalked KEPT isWalked:keyboard)
set(long_tst_verdict MOVED agreesEverywhere)

# These compute and have no deadlines. They run at a low priority, so as not to delay heartbeats.
set(computing_tests tst_hostilemodels tst_hostiletexts tst_simulation)

# The dev preset has ten job slots, because most tests mainly wait. A test that needs more CPU takes
# more of them, or heartbeats and elections would miss their deadlines.
set(long_test_slots 2)
set(test_slots
    tst_apply_long=4 tst_holding=2 # hundreds of heartbeats a second
    tst_clistatus=4 tst_clistatus_long=4 # each command logs in to three nodes
    tst_demobuttons_long=4 # three nodes with an election timeout of 0.5 s
    tst_hostilemodels_long=1 tst_hostiletexts_long=1 tst_simulation=1) # at a low priority
# These count failed calls and late heartbeats, to which other tests' load would add.
set(serial_tests tst_goodguest_long tst_holding_long)

# Approximate seconds beside the other tests on two cores, from 30. ctest starts the longest first.
set(test_seconds
    tst_apply_long=60 tst_authchanges=50 tst_browser=50 tst_cli=110 tst_cliconnection=40
    tst_clidiff=80 tst_cliedit=60 tst_cliedit_long=60 tst_clifailures=70 tst_clifindings=80
    tst_cliinput=70 tst_clilanguage=50 tst_clilanguage_long=40 tst_cliscripts=100
    tst_cliscripts_long=40 tst_clistatus=80 tst_comparewindow=60 tst_confirmations=120
    tst_connections=80 tst_demobuttons=30 tst_demobuttons_long=150 tst_demoeffects_long=90
    tst_demonodes=30 tst_demonodes_long=60 tst_demooutages=70 tst_demopanel=70 tst_docs=30
    tst_doctor=100 tst_doctor_long=40 tst_drains=90 tst_editwindow=120 tst_everywindow=230
    tst_everywindow_long=160 tst_failover=70 tst_failover_long=40 tst_frameworks=30 tst_gate=60
    tst_goodguest=30 tst_history=50 tst_history_long=30 tst_historyview=40 tst_holding=50
    tst_holdingfaults=90 tst_hostile=100 tst_hostilemodels=80 tst_hostilemodels_long=300
    tst_hostileshells=40 tst_hostileshells_long=100 tst_hostiletexts=70 tst_hostiletexts_long=200
    tst_hostilewindow=100 tst_incident=120 tst_inference=110 tst_installed=120 tst_interop=80
    tst_invariants=50 tst_keyreads=60 tst_keyreads_long=40 tst_keysview=80 tst_keywrites=60
    tst_killeddemo=40 tst_leasechecks=60 tst_leasechecks_long=50 tst_live=50 tst_live_long=100
    tst_livecluster=40 tst_liveproof=50 tst_liveproof_long=60 tst_liveregistry=40 tst_livesoak=70
    tst_longlisting=60 tst_mainwindow=190 tst_names=130 tst_network=170 tst_nodechanges=30
    tst_nodechanges_long=40 tst_npmlife=60 tst_npmreadme=80 tst_overview=70
    tst_ownregistrations=120 tst_paging=50 tst_problems=40 tst_problems_long=50 tst_program=50
    tst_prometheus=30 tst_quiet=110 tst_reach=40 tst_referencecli=50 tst_referencewindow=80
    tst_registries=80 tst_registry=40 tst_releasedcommands=110 tst_replace_long=160 tst_replay=80
    tst_replay_long=60 tst_restore=140 tst_restore_long=60 tst_rotation=30 tst_run=90 tst_scopes=120
    tst_secure=90
    tst_sharedstore=120 tst_sharedstore_long=30 tst_simulation=200 tst_stress=80 tst_tabs=180
    tst_tour=60 tst_tour_long=70 tst_undo=60 tst_valuerules=40 tst_verdict=150 tst_verdict_long=250
    tst_wait=40 tst_windowguards=50 tst_wires=40 tst_writeguard=30 tst_wrongnodes=90)
