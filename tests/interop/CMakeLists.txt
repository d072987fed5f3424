# Against other frameworks' own programs, which tests/peers.sh provides
etcd_registry_tests(peers
    PRECOMPILED tests
    SOURCES peerfixture.h
    CLASSES
        dnspeer
        drainpeers
        kubectlpeer
        nodepeers
        patronipeer
        traefikpeer
)
add_dependencies(peers_tests etcd-registry)
