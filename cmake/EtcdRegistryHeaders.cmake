# Copies the client's public headers to include/EtcdRegistry in the current build folder.
set(headers
    base/api.h base/bootclock.h base/connectionstring.h base/continuation.h base/credentials.h
    base/error.h base/failurereason.h base/result.h
    cluster/cluster.h cluster/node.h
    etcd/whenthere.h
    holding/registration.h
    layout/instance.h layout/registryid.h layout/service.h layout/snapshot.h
    live/liveinstance.h live/liveregistry.h live/livestatus.h
    registry.h resolver.h
)
# Our sources include "base/error.h"; the copies include <EtcdRegistry/base/error.h>.
foreach(header IN LISTS headers)
    set(source ${PROJECT_SOURCE_DIR}/src/client/${header})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
    file(READ ${source} text)
    string(REGEX REPLACE "#include \"([^\"]+)\"" "#include <EtcdRegistry/\\1>" text "${text}")
    file(CONFIGURE OUTPUT include/EtcdRegistry/${header} CONTENT "${text}" @ONLY)
endforeach()
