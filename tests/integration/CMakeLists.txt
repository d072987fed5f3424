if(ETCD_REGISTRY_GRPC)
    list(APPEND optional wires)
endif()
if(ETCD_REGISTRY_KEYCHAIN)
    list(APPEND optional keychain)
endif()
if(ETCD_REGISTRY_SANITIZE)
    add_compile_definitions(ETCD_REGISTRY_SANITIZED)
else() # the example would have to link the sanitizers too
    list(APPEND optional installed)
endif()
etcd_registry_tests(integration
    PRECOMPILED tests
    LIBRARIES EtcdRegistry::Doctor EtcdRegistry::Model
    DEPENDS documentation etcd-registry exitingservice localetcdholder
    SOURCES commandfixture.h commandshell.h doccommands.cpp doccommands.h docpage.cpp docpage.h
        editsfixture.h
        holdingfixture.h keysfixture.h
    LONG_SOURCES docpage.cpp
    CLASSES
        allowedfields
        apply
        change
        cli
        cliconnection
        clidiff
        cliinput
        cliscripts
        demoeffects
        demonodes
        demooutages
        demosession
        doctor
        failover
        frameworks
        gopeer
        holding
        holdingfaults
        interop
        keyreads
        keywrites
        live
        livesoak
        localetcd
        members
        misconfigured
        newaddresses
        nodechanges
        npmlife
        npmreadme
        portforward
        reach
        readonly
        recording
        registries
        registry
        rotation
        run
        secrets
        secure
        stress
        wrongnodes
        passwords
        storechoice
        ${optional}
        authenticatednodes
        cliguards
        referencecli
        clilayouts
        livecluster
        liveproof
        authchanges
        goodguest
        leasechecks
        clistatus
        spacealarm
        deadservices
        excuses
        clifindings
        clifailures
        prometheus
        wait
        gate
        loopgate
        reload
        localaddress
        names
        namesakes
        coverage
        expectations
        docs
        cliedit
        drains
        drainwhere
        maintenance
        checks
        servingguide
        elections
        cliincidents
        valuerules
        clilanguage
        replace
        history
        clihistory
        longlisting
        writeguard
        restore
        otherskeys
        oldetcd
        sharedstore
        replay
        textrecords
        inference
        homemade
        carriers
        shortapi
        scopes
        exits
        permanent
        moves
        rewrites
        spares
        resolver
        pastdetection
        savedlayouts
        team
        teamanswers
        teamfaults
        manyresolvers
        upgrade
)

etcd_registry_label(peers gopeer) # it needs what tests/peers.sh installs
etcd_registry_label(debian installed)
# tests/lateretcds.sh repeats these with each later etcd
etcd_registry_label(etcds
    authchanges cli doctor drains goodguest history holding holdingfaults keyreads keywrites live liveproof manyresolvers members
    moves otherskeys pastdetection registry replace replay resolver restore rewrites secure sharedstore spares team wires wrongnodes)
