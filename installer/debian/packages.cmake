# The Debian packages, one for each component of ../CMakeLists.txt.

# 1.0.0-1+deb12, so that the package of a later release of the distribution counts as newer
set(CPACK_DEBIAN_PACKAGE_RELEASE 1)
if(EXISTS /etc/os-release)
    file(STRINGS /etc/os-release facts)
    foreach(fact ID VERSION_ID VERSION_CODENAME)
        string(REGEX MATCH "(^|;)${fact}=\"?([^;\"]+)" found "${facts}")
        set(${fact} "${CMAKE_MATCH_2}")
    endforeach()
    if(NOT VERSION_ID) # as in Debian's sid
        set(VERSION_ID "${VERSION_CODENAME}")
    endif()
    string(REPLACE debian deb ID "${ID}")
    string(APPEND CPACK_DEBIAN_PACKAGE_RELEASE "+${ID}${VERSION_ID}")
endif()

# The format requires an address. The default is in a domain that is reserved as invalid.
set(CPACK_PACKAGE_CONTACT "The etcd-registry-browser authors <no-reply@etcd-registry-browser.invalid>"
    CACHE STRING "The Maintainer field of the Debian packages")
configure_file(debian/changelog.Debian changelog.Debian @ONLY)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME ${PROJECT_NAME})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Services registered in an etcd cluster") # of all packages
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_PACKAGE_SOURCE ${PROJECT_NAME})
set(CPACK_COMPONENTS_ALL command dev)
if(ETCD_REGISTRY_GUI)
    list(APPEND CPACK_COMPONENTS_ALL programs)
endif()

# dpkg-shlibdeps finds only linked libraries, so plug-ins, data and programs are listed here.
set(CPACK_DEBIAN_COMMAND_PACKAGE_NAME etcd-registry)
set(CPACK_DEBIAN_COMMAND_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_COMMAND_PACKAGE_DEPENDS "ca-certificates, libqt6sql6-sqlite, openssh-client")
set(CPACK_DEBIAN_COMMAND_PACKAGE_SUGGESTS libsecret-1-0) # for the keychain
set(CPACK_DEBIAN_COMMAND_PACKAGE_BREAKS "${PROJECT_NAME} (<< 1.0.0)")
set(CPACK_DEBIAN_COMMAND_PACKAGE_REPLACES ${CPACK_DEBIAN_COMMAND_PACKAGE_BREAKS})
set(CPACK_DEBIAN_COMMAND_DESCRIPTION
"The command-line tool etcd-registry lists, checks, edits and registers the
services in etcd. This package is for servers and needs no graphical
libraries. The package etcd-registry-browser has the desktop app as well.")

# The packages are installed from files, where apt could not fetch a dependency on etcd-registry.
# So this one has the command too, and diverts the other's files so that both can be installed.
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_NAME ${PROJECT_NAME})
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS "${CPACK_DEBIAN_COMMAND_PACKAGE_DEPENDS}, qt6-wayland")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_PROVIDES "etcd-registry (= ${PROJECT_VERSION})")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_RECOMMENDS
    "fonts-wqy-microhei | fonts-noto-cjk, libsecret-1-0, qt6-gtk-platformtheme, qt6-translations-l10n")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SUGGESTS etcd-server) # for the demo; it starts a service
list(JOIN command_files " " command_files)
foreach(script preinst postrm)
    configure_file(debian/${script} ${script} @ONLY)
    list(APPEND CPACK_DEBIAN_PROGRAMS_PACKAGE_CONTROL_EXTRA ${CMAKE_CURRENT_BINARY_DIR}/${script})
endforeach()
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PROGRAMS_DESCRIPTION
"A desktop app that shows the services registered in etcd and their
health, and registers and deregisters test instances. It supports the v2
and v3 APIs and the registries of Kratos, go-zero, CoreDNS, the npm package
etcd-registry and other frameworks.

The package includes the command-line tool etcd-registry. The demo requires
etcd-server.")

set(CPACK_DEBIAN_DEV_PACKAGE_NAME libetcd-registry-client-dev)
set(CPACK_DEBIAN_DEV_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_DEV_PACKAGE_DEPENDS "qt6-base-dev (>= 6.4)")
if(ETCD_REGISTRY_GRPC)
    string(APPEND CPACK_DEBIAN_DEV_PACKAGE_DEPENDS ", libnghttp2-dev")
endif()
set(CPACK_DEBIAN_DEV_DESCRIPTION
"The client of etcd-registry-browser as a static library with headers and
a CMake package. It registers services in etcd, keeps them alive, and
lists, looks up and watches them.")

include(CPack)
