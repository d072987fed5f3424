# The second tier, with the label "long": chaos, soak and volume tests, and slow variants. Every
# feature must keep a test against real etcd in the first tier.
#   WHOLE                 the class
#   MOVED functions       these run only in the second tier
#   KEPT function:row     ... except these rows, which run in both
#   FIRST function[:row]  only these run in the first tier
#   SCALED functions      these use volume(), and run in both tiers at different sizes

# Random faults, and soak tests
set(long_tst_cliedit MOVED survivesRandomKills onTheReferenceCluster survivesBeingKilled)
set(long_tst_filteragreement WHOLE)
set(long_tst_killeddemo WHOLE)
set(long_tst_livesoak WHOLE)
set(long_tst_monkey WHOLE)
set(long_tst_network WHOLE)

# Volume
set(long_tst_apply MOVED isSeenAsDescribed isStoppedWhileItJoins)
set(long_tst_holding
    MOVED beatsWhileThousandsAreLeft leavesThousandsAtTheEnd doesNotStormAClusterInTrouble)
set(long_tst_historynoise SCALED outageStaysFirst sizeLimitDeletesChangesFirst)
set(long_tst_incidents SCALED agreesWithTheBanner isTheSameForEveryPeriodAndFilter)
set(long_tst_truth SCALED saysNothingFalse)
set(long_tst_hostileshells MOVED copies KEPT "copies:curl-v2 in sh" "copies:curl-v3 in bash"
    "copies:etcdctl in zsh" "copies:etcd-registry in bash")
set(long_tst_hostiletexts SCALED becomesPlain prints keepsItsMeaning exports isToldOfInErrors)
set(long_tst_keyreads MOVED largeRangesLoseNoKey referenceCluster treeIsReadWithoutALeader)
set(long_tst_longlisting WHOLE)
set(long_tst_registry MOVED lists20000)
set(long_tst_replace SCALED racesWithoutLosingAnEdit)
set(long_tst_sharedstories SCALED visitorsAgreeWithTheRecorder)
set(long_tst_teamstories SCALED allHomesAgreeAndNoDeathIsHidden)
set(long_tst_teamanswers MOVED aFloodOfAnswersHidesNoHistory aRecorderDeletesOldTestMarks
    aRecorderOfAnotherNamespaceLeavesTheLock)
set(long_tst_sharedhistory MOVED staysWithinItsLimits)
set(long_tst_savedlayouts SCALED otherFieldsChangeNoVerdict)
set(long_tst_rewrites SCALED succeedsInProduction commandsOutrunAnOwner racesWithAnOwner)

# Further faults and set-ups of features that other classes test in the first tier
foreach(class authchanges authenticatednodes clifailures clifindings cliinput confirmations
        crowdedpast onetrouble elections legibility
        demobuttons demoeffects demonodes demooutages drains everywindow goodguest healthinvariants
        holdingfaults hostile hostilemodels hostilewindow incident invariants livecluster liveproof
        loading names newaddresses nodechanges npmlife npmreadme paging quiet referencewindow replay rotation
        sharedstore siblings simulation stress teamfaults teamwindow valuerules verdict windowguards wrongnodes)
    set(long_tst_${class} WHOLE)
endforeach()

# Slow variants
set(long_tst_cliincidents MOVED aCutLinkIsNoOutage aPauseGivesNoEventTheTimeOfWaking)
set(long_tst_clidiff MOVED comparesRevisions)
set(long_tst_clilanguage MOVED printsEnglishForScripts)
set(long_tst_cliscripts MOVED watchBeginsAnew watchReportsSilentNode printsWithoutALeader)
set(long_tst_doctor MOVED logins twoOwners endsWhileDocumentsChange
    deadAndHungNodes memberWithoutItsData noMajority proxyThatBuffers)
set(long_tst_feedwriter MOVED equalsTheStoreAfterWritesInAnyOrder)
set(long_tst_failover MOVED noMajority)
set(long_tst_healthcheck MOVED leaksNothingInAnHour KEPT leaksNothingInAnHour:flapping)
set(long_tst_live MOVED followsManyBeatsByListings survivesItsNodes tellsThatTheMajorityIsAway
    looksThroughAProxyThatBuffers comesBackAfterAHang)
set(long_tst_passwords MOVED commandsAtEveryServer)
set(long_tst_problems MOVED incidentOnTheReferenceCluster)
set(long_tst_referencecli MOVED instancesStopAndRestart)
set(long_tst_reload MOVED keepsTargetsThroughAnOutage killsAHangingRun)
set(long_tst_secure MOVED takesEd25519Keys certificatesThatDoNotFit livesOverTls livesWithALogin)
set(long_tst_tour MOVED isWalked KEPT isWalked:keyboard)

# Large classes, of which the first tier runs the main cases
set(long_tst_carriers FIRST qtCarriesEveryRequest appliesARepeatedWriteOnce)
set(long_tst_checks FIRST sidecarFollowsItsServer:v3 "failureShowsEverywhere:api=v2, check"
    "failureShowsEverywhere:api=v3, command" plannedStopIsClean:v3 smallLossAlarmsOnlyWithATime
    reportSparesAnotherOwner npmReadsOnlyUsableDocuments checksWithACommand portIsTakenOnlyAtItsAddress
    refusesWrongOptions probesTheWholeCluster "everyLayoutShowsAFailure:skydns, v2"
    drainOutlastsAFailedCheck:kratos)
set(long_tst_servingguide FIRST feedsNginx:v3 readmeWrapsAServer)
set(long_tst_clistatus FIRST reportsAHealthyCluster includesStoredOutages)
set(long_tst_comparewindow FIRST comparesNameSpacesAndFiles comparesAMomentWithNow)
set(long_tst_deadservices FIRST recordsUntilItReturns answersPatterns historyJudgesAsStatusDoes
    failsIfTheHistoryIsOff)
set(long_tst_demopanel FIRST presentsAnIncidentOnTheWall leavesNothingBehind asksForEtcd)
set(long_tst_heartbeatwindow WHOLE)
set(long_tst_editwindow FIRST editsThroughAConflict drainsAndReportsItsEnd readOnlyChangesNothing)
set(long_tst_excuses FIRST aLeaveExcusesOnlyItsOwnDeletion:v3 aPatternIsNamed
    aLeaveThroughABalancerCountsAtItsMembers:v2)
set(long_tst_gate FIRST judgesRolloutsAsDocumented)
set(long_tst_history FIRST marksGaps v2HasOnlyTheNetEffectOfAGap)
set(long_tst_historyview FIRST showsAnUnwatchedIncident showsWhatARecorderSaw
    keepsTheBannerShort)
set(long_tst_homemade FIRST aDeathJustBeforeSavingIsReported aTestJoinEndsNoMonitoring)
set(long_tst_inference FIRST isReadOnlyUntilSaved namesWhatItDoesNotRecognise
    doesNotAffectAKnownRegistry)
set(long_tst_leasechecks FIRST reportsCrashesAndExits:leader)
set(long_tst_loopgate FIRST judgesRestarts:npm abandonedLeasesAreALoop)
set(long_tst_mainwindow FIRST saysThatNobodyAnswers livesALife:v3 filtersAndCounts showsWhatIsOurs
    copiesAs exportsTheTable goesStaleAndRecovers:gone asksBeforeClosing remembersWithoutPasswords
    namesEveryControl findsAnything)
set(long_tst_otherskeys FIRST "everyWriter:gateway join crashed" "everyWriter:v2 join renewing"
    "everyWriter:v2 apply permanent" backupKeepsAMovedRecord joinWaitsAtADatabase singleWrites
    becomesPermanent takeOverReplaces everyWayOfLeavingGivesBack:gateway withoutReadPermission)
set(long_tst_maintenance FIRST undrainsFromElsewhere unknownAddressKeepsGatesClosed
    leavesNoTraefikWeight joinHidesNoDnsRecord invalidDnsRecordIsAnOutage)
set(long_tst_namesakes MOVED neverStandIn
    KEPT "neverStandIn:native v2 namespace" "neverStandIn:kratos v3 root")
set(long_tst_overview FIRST showsWhatRanOnADeadHost)
set(long_tst_ownership FIRST joinAndMoveLeaveItAlone yieldsToTheCommand)
set(long_tst_ownregistrations FIRST actsOnTheRegistrationThatWasClicked offersThePreviousOnes
    joinStartsFromTheLastRegistration)
set(long_tst_program FIRST takesAPicture endsBySignal)
set(long_tst_recovery FIRST "agreesWithFreshClients:restore, gateway"
    "agreesWithFreshClients:v2 off and on, gateway")
set(long_tst_restore FIRST leavesARunningOwner:gateway yieldsToAReturningOwner
    writeOnlyRefreshesItsKeys exportsAPastRevision)
set(long_tst_rollback FIRST inKeys:0 inKeys:1 inInspect:0 restoreReplacesOnlyWhatItShowed
    showsChangedLines copiesABinaryValue joinAsksAboutAMask)
set(long_tst_scopes FIRST says aMissReadsNoWholeRegistry)
set(long_tst_selection FIRST joinsMovesLeavesAndUndoes deletesNothingWhileItAsks opensTheManual)
set(long_tst_resolver FIRST followsNpmClients followsWeightsAndDrains agreesWithLookup
    takesNoNamespaceForAService "keepsItsListInAnOutage:api=v3, dead" usesOneWatchAndNoLeaseQuery
    reportsBadInput)
set(long_tst_manyresolvers FIRST shareOneConnection startWithAMissingPermission neverBorrowALogin:gateway
    replaceAWatchThatEtcdMayHaveDropped)
set(long_tst_upgrade FIRST "movesRunningClients:v2, the first member" isNotAnOutageBehindAProxy
    bringsNoDeadInstanceBack)
set(long_tst_spares FIRST surviveTheOnlyHost excludeATwinCluster:v2 areNotContactedWithoutNeed
    neverBypassAGrpcProxy:spares areFoundAfterTheMembersWereNotServed)
set(long_tst_sparewindow FIRST staysLive:v3)
set(long_tst_tabs FIRST actsOnTheVisibleClusterOnly notifiesOfLostQuorumAndRegistrations
    savesTheOpenConnection closesOntoATabThatWasNeverShown closesUnderAContextMenu)
set(long_tst_undo FIRST takesBackTheLastActionOrSaysWhy asksBeforeItRemovesAMinimum
    neverDeletesAKeyThatWasTakenOver)

# The label "guards": the part of the second tier that .ci/run keeps. These classes protect a
# cluster from the user's mistakes, or the user from a hidden outage.
set(guard_tests
    tst_windowguards tst_confirmations tst_drains tst_rotation tst_verdict tst_healthinvariants
    tst_deadservices_long tst_scopes_long tst_selection_long tst_ownregistrations_long
    tst_legibility tst_ownership_long tst_excuses_long tst_rollback_long
    tst_otherskeys_long tst_namesakes_long tst_maintenance_long)

# These compute and have no deadlines. They run at a low priority, so as not to delay heartbeats.
set(computing_tests tst_historynoise tst_incidents tst_sharedhistory tst_sharedstories
    tst_hostilemodels tst_hostiletexts tst_simulation)

# The dev preset has ten job slots, because most tests mainly wait. A test that needs more CPU takes
# more of them, or heartbeats and elections would miss their deadlines.
set(long_test_slots 2)
set(test_slots
    tst_apply_long=4 tst_holding=2 # hundreds of heartbeats a second
    tst_clistatus=4 tst_clistatus_long=4 # each command logs in to three nodes
    tst_clidiff=3 tst_clilanguage=3 tst_referencecli=3 # these too, with default timeouts
    tst_editwindow=2 tst_keysview=2 tst_problems=2 # windows on the reference cluster
    tst_crowded=3 tst_crowdedactions=3 tst_hosts=3 # each function detects the crowded cluster anew
    tst_inspect=2 tst_wall=2 tst_connections=2 tst_manyrows=2
    tst_installed=4 # compilers
    tst_savedlayouts=3 # status gives up on the past after 30 s
    tst_recovery=4 tst_recovery_long=4
    tst_team=3 tst_manyresolvers_long=4 tst_upgrade_long=3 # in v2, etcd hashes the password for every request
    tst_doctor=2 tst_releasedcommands=2 tst_releasedstores=2 # one command after another
    tst_demobuttons=4 # three nodes with an election timeout of 0.5 s
    tst_hostilemodels=1 tst_hostiletexts_long=1 tst_simulation=1) # at a low priority
# These count failed calls and late heartbeats, to which other tests' load would add.
set(serial_tests tst_goodguest tst_holding_long)

# Approximate seconds beside the other tests on two cores, from 30. ctest starts the longest first.
set(test_seconds
    tst_apply_long=50 tst_authchanges=110 tst_browser=50 tst_carriers_long=40 tst_cli=110
    tst_cliconnection=40 tst_clidiff=70 tst_cliedit=60 tst_cliedit_long=60 tst_clifailures=70
    tst_clifindings=80 tst_cliinput=70 tst_clilanguage=40 tst_clilanguage_long=40 tst_cliscripts=100
    tst_cliscripts_long=40 tst_clistatus_long=80 tst_comparewindow_long=40 tst_confirmations=110
    tst_connections=70 tst_crowded=120 tst_crowdedactions=150 tst_demobuttons=180
    tst_demoeffects=110 tst_demonodes=90 tst_demooutages=70 tst_demopanel_long=50 tst_doctor=100
    tst_doctor_long=40 tst_drains=90 tst_editwindow=40 tst_editwindow_long=80 tst_everywindow=320
    tst_excuses_long=70 tst_failover=70 tst_failover_long=40 tst_filteragreement=70
    tst_gate_long=50 tst_goodguest=120
    tst_healthinvariants=200 tst_heartbeatwindow=130 tst_history_long=60 tst_holding=50
    tst_holdingfaults=90 tst_homemade=40 tst_homemade_long=70 tst_hostile=80 tst_hostilemodels=300
    tst_hostileshells=40 tst_hostileshells_long=70 tst_hostiletexts=50 tst_hostiletexts_long=140
    tst_hostilewindow=80 tst_incident=110 tst_inference=40 tst_inference_long=80 tst_installed=110
    tst_interop=70 tst_invariants=50 tst_keyreads=50 tst_keyreads_long=30 tst_keysview=70
    tst_keywrites=60 tst_killeddemo=40 tst_leasechecks_long=80 tst_live=50 tst_live_long=100
    tst_livecluster=40 tst_liveproof=100 tst_liveregistry=40 tst_livesoak=70 tst_loading=30
    tst_longlisting=50 tst_mainwindow=60 tst_mainwindow_long=130 tst_manyrows=40 tst_names=120
    tst_network=170 tst_nodechanges=70 tst_npmlife=70 tst_npmreadme=80 tst_overview_long=50
    tst_ownership=40 tst_ownership_long=170 tst_ownregistrations=40 tst_ownregistrations_long=80
    tst_paging=70 tst_problems=40 tst_problems_long=40 tst_program_long=30 tst_quiet=100
    tst_reach=40 tst_referencecli=50 tst_referencewindow=70 tst_registries=80 tst_registry=40
    tst_releasedcommands=100 tst_releasedstores=100 tst_replace_long=170 tst_replay=120
    tst_restore=50 tst_restore_long=160 tst_rollback=40 tst_rollback_long=60 tst_run=80
    tst_savedlayouts=130 tst_scopes=50 tst_scopes_long=90 tst_secure=90 tst_selection_long=50
    tst_sharedstore=150 tst_siblings=40 tst_simulation=210 tst_spares=50 tst_spares_long=350
    tst_sparewindow_long=90 tst_stress=50 tst_tabs=60 tst_tabs_long=120 tst_tour=60 tst_tour_long=70
    tst_undo_long=40 tst_valuerules=40 tst_verdict=390 tst_wait=40 tst_windowguards=50 tst_wires=40
    tst_wrongnodes=90 tst_legibility=150 tst_crowdedpast=100 tst_elections=110 tst_historynoise_long=200
    tst_incidents_long=90 tst_team=90 tst_teamfaults=260 tst_sharedstories_long=90
    tst_reload=40 tst_reload_long=100 tst_teamanswers=120 tst_teamanswers_long=150 tst_teamwindow=260
    tst_teamstories_long=120 tst_onetrouble=170
    tst_allowedfields=40 tst_passwords=30 tst_passwords_long=90 tst_otherskeys_long=120
    tst_sharedhistory_long=70 tst_manyresolvers_long=90 tst_upgrade_long=150
    tst_recovery=80 tst_recovery_long=1100 tst_newaddresses=40 tst_checks=80 tst_checks_long=150
    tst_servingguide=60 tst_servingguide_long=60 tst_maintenance=50 tst_maintenance_long=200
    tst_loopgate=70 tst_loopgate_long=200)
