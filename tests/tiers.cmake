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
set(long_tst_everywindow MOVED hasRoom
    KEPT hasRoom:light-100-pseudo-800x500 hasRoom:light-200-en-1024x700)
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
set(long_tst_restore MOVED survivorsKeepTheirLeases KEPT survivorsKeepTheirLeases:gateway)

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

# Approximate seconds on two cores. ctest starts the longest first.
set(test_seconds
    tst_apply=20 tst_apply_long=40 tst_authchanges=50 tst_authenticatednodes=13 tst_browser=23
    tst_change=27 tst_cli=82 tst_cliconnection=15 tst_clidiff=27 tst_cliedit=110 tst_clihistory=16
    tst_cliinput=30 tst_clilanguage=41 tst_cliscripts=91 tst_clistatus=63 tst_comparewindow=33
    tst_clifailures=50 tst_confirmations=60 tst_releasedstores=15
    tst_connections=31 tst_demobuttons=169 tst_demobuttons_long=30 tst_demoeffects=104
    tst_demoeffects_long=50 tst_demonodes=78 tst_demooutages=71 tst_demopanel=28 tst_demosession=11
    tst_docs=15 tst_doctor=91 tst_drains=73 tst_editwindow=39 tst_everywindow=70
    tst_everywindow_long=110 tst_failover=101 tst_goodguest=30 tst_goodguest_long=70 tst_history=75
    tst_historyview=16 tst_holding=64 tst_holding_long=40 tst_holdingfaults=87 tst_hostile=40
    tst_hostileshells=25 tst_hostileshells_long=40 tst_hostilewindow=32 tst_incident=42
    tst_frameworks=26 tst_inference=90 tst_installed=50 tst_interop=24 tst_keyreads=68 tst_keysview=36 tst_keywrites=45
    tst_killeddemo=44 tst_leasechecks=101 tst_leasechecks_long=30 tst_live=159 tst_livecluster=29
    tst_liveproof=110 tst_liveregistry=20 tst_livesoak=69 tst_loading=11 tst_localetcd=17
    tst_longlisting=73 tst_mainwindow=76 tst_misconfigured=11 tst_network=161 tst_nodechanges=77
    tst_npmlife=21 tst_npmreadme=80 tst_overview=34 tst_problems=44 tst_program=25 tst_reach=38
    tst_quiet=85 tst_expectations=25 tst_prometheus=35 tst_wait=45 tst_portforward=30
    tst_gate=70 tst_names=70 tst_clifindings=64 tst_ownregistrations=60 tst_undo=45
    tst_recording=13 tst_referencecli=29 tst_referencewindow=53 tst_registries=68 tst_registry=42
    tst_releasedcommands=60 tst_replace=20 tst_replace_long=160 tst_replay=50 tst_replay_long=50
    tst_restore=120 tst_restore_long=60 tst_rotation=25 tst_run=77 tst_scenarios=14 tst_secrets=10
    tst_secure=99 tst_sharedstore=78 tst_stress=31 tst_tabs=89 tst_tour=70 tst_valuerules=23
    tst_verdict=70 tst_wall=15 tst_windowguards=25 tst_wires=42 tst_writeguard=29 tst_wrongnodes=91)
