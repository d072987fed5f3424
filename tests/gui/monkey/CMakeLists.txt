# A program of its own, so that a sanitizer build of it is quick.
include_directories(..)
etcd_registry_tests(monkey
    PRECOMPILED guitests
    LIBRARIES EtcdRegistry::Gui
    LONG_SOURCES allowlist.cpp allowlist.h modelaudit.cpp modelaudit.h monkey.cpp monkey.h
        steplog.cpp steplog.h
    CLASSES monkey
)
