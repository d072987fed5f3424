# What users get: programs, desktop file, icon, metainfo and manual pages; the client as a library;
# and the Debian packages of both.
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME programs)

# Without the window there is no browser, and nothing of the desktop.
set(pages)
install(TARGETS etcd-registry)
if(ETCD_REGISTRY_GUI)
    list(APPEND pages etcd-registry-browser.1)
    install(TARGETS etcd-registry-browser)
    install(FILES etcd-registry-browser.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
    install(FILES etcd-registry-browser.svg
        DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
    install(FILES etcd-registry-browser.png
        DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/128x128/apps)
    install(FILES io.github.etcd_registry_browser.metainfo.xml
        DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
endif()

install(FILES ${PROJECT_SOURCE_DIR}/resources/scenario.schema.json
    ${PROJECT_SOURCE_DIR}/resources/demo/scenario.json
    DESTINATION ${CMAKE_INSTALL_DATADIR}/${PROJECT_NAME})

# install_compressed(FILE DESTINATION [NAME]): as Debian wants documentation to be, and the same
# bytes in every build.
function(install_compressed file destination)
    set(compressed ${CMAKE_CURRENT_BINARY_DIR}/${ARGV2}.gz)
    add_custom_command(OUTPUT ${compressed}
        COMMAND gzip -9n < ${file} > ${compressed}
        DEPENDS ${file} VERBATIM)
    list(APPEND compressed_files ${compressed})
    set(compressed_files ${compressed_files} PARENT_SCOPE)
    install(FILES ${compressed} DESTINATION ${destination})
endfunction()

set(doc ${CMAKE_INSTALL_DATADIR}/doc/${PROJECT_NAME})
foreach(page IN LISTS pages)
    configure_file(${page} ${page} @ONLY)
    install_compressed(${CMAKE_CURRENT_BINARY_DIR}/${page} ${CMAKE_INSTALL_MANDIR}/man1 ${page})
endforeach()

# made(FILE ARGUMENT...): what the command tells of itself
function(made file)
    add_custom_command(OUTPUT ${file}
        COMMAND etcd-registry ${ARGN} > ${file}
        DEPENDS etcd-registry VERBATIM)
    list(APPEND compressed_files ${CMAKE_CURRENT_BINARY_DIR}/${file})
    set(compressed_files ${compressed_files} PARENT_SCOPE)
endfunction()
made(etcd-registry.1 manual)
install_compressed(${CMAKE_CURRENT_BINARY_DIR}/etcd-registry.1 ${CMAKE_INSTALL_MANDIR}/man1
    etcd-registry.1)
foreach(completion bash-completion/completions/etcd-registry zsh/vendor-completions/_etcd-registry
            fish/vendor_completions.d/etcd-registry.fish)
    string(REGEX MATCH "^[a-z]+" shell ${completion})
    cmake_path(GET completion FILENAME name)
    cmake_path(GET completion PARENT_PATH folder)
    file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/${shell})
    made(${shell}/${name} completion ${shell})
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${shell}/${name}
        DESTINATION ${CMAKE_INSTALL_DATADIR}/${folder})
endforeach()
# 0.1.0-1+deb12, so that the package of a later release of the distribution counts as newer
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
configure_file(changelog.Debian changelog.Debian @ONLY)
install_compressed(${CMAKE_CURRENT_BINARY_DIR}/changelog.Debian ${doc} changelog.Debian)
install_compressed(${PROJECT_SOURCE_DIR}/CHANGELOG.md ${doc} changelog)
add_custom_target(documentation ALL DEPENDS ${compressed_files})
install(FILES copyright DESTINATION ${doc})

set(dev libetcd-registry-client-dev)
install(FILES copyright ${CMAKE_CURRENT_BINARY_DIR}/changelog.gz
    ${CMAKE_CURRENT_BINARY_DIR}/changelog.Debian.gz
    DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/${dev} COMPONENT dev)
add_subdirectory(library)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME ${PROJECT_NAME})
set(CPACK_PACKAGE_CONTACT "The etcd-registry-browser authors <etcd-registry-browser@example.org>")
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION net)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
set(CPACK_DEBIAN_PACKAGE_SOURCE ${PROJECT_NAME})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Services registered in an etcd cluster") # of both
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_COMPONENTS_ALL programs dev)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_NAME ${PROJECT_NAME})
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_DEV_PACKAGE_NAME ${dev})
set(CPACK_DEBIAN_DEV_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_DEV_PACKAGE_DEPENDS "qt6-base-dev (>= 6.4)")
if(ETCD_REGISTRY_GRPC)
    string(APPEND CPACK_DEBIAN_DEV_PACKAGE_DEPENDS ", libnghttp2-dev")
endif()
set(CPACK_DEBIAN_DEV_DESCRIPTION
"The client of etcd-registry-browser as a static library with headers and
a CMake package. It registers services in etcd, keeps them alive, and
lists, looks up and watches them.")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_RECOMMENDS libsecret-1-0) # QtKeychain loads it at run time
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_SUGGESTS etcd-server) # for the demo session; it starts a service
set(CPACK_DEBIAN_PROGRAMS_DESCRIPTION
"A desktop app that shows the services registered in etcd and their
health, and registers and deregisters test instances. It supports the v2
and v3 APIs and the registries of Kratos, go-zero, CoreDNS, the npm package
etcd-registry and other frameworks.

The package includes the command-line tool etcd-registry. The demo requires
etcd-server.")
include(CPack)
