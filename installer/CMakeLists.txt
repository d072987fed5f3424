# What users get: programs, desktop file, icon, metainfo and documentation; the client as a library;
# and the Debian packages. The components are:
#   programs  both programs
#   command   the command alone; installed only on request
#   dev       the library
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME programs)

# install_pages(FOLDER install options...): the documentation, and the files that it links to
function(install_pages folder)
    file(GLOB files RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/*.md
        ${PROJECT_SOURCE_DIR}/resources/layouts/*.json ${PROJECT_SOURCE_DIR}/resources/monitoring/*
        ${PROJECT_SOURCE_DIR}/resources/systemd/*)
    foreach(file ${files} LICENSE resources/scenario.schema.json resources/demo/scenario.json
            resources/expectations.schema.json tests/compat/README.md)
        cmake_path(GET file PARENT_PATH parent)
        install(FILES ${PROJECT_SOURCE_DIR}/${file} DESTINATION ${folder}/${parent} ${ARGN})
    endforeach()
    install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs ${PROJECT_SOURCE_DIR}/examples
        DESTINATION ${folder} ${ARGN})
endfunction()

if(WIN32) # installer/windows/build.sh adds the libraries, and makes the packages
    install(TARGETS etcd-registry DESTINATION .)
    if(ETCD_REGISTRY_GUI)
        install(TARGETS etcd-registry-browser DESTINATION .)
    endif()
    install(FILES ${PROJECT_SOURCE_DIR}/resources/scenario.schema.json
        ${PROJECT_SOURCE_DIR}/resources/demo/scenario.json DESTINATION .)
    install(FILES copyright DESTINATION licences RENAME ${PROJECT_NAME}.txt)
    install_pages(.)
    add_subdirectory(library)
    return()
endif()

# generate(FILE COMMAND... DEPENDS input): writes the command's output to FILE in the build folder.
function(generate file)
    cmake_path(GET file PARENT_PATH folder)
    file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/${folder})
    cmake_parse_arguments(ARG "" "DEPENDS" "" ${ARGN})
    add_custom_command(OUTPUT ${file} COMMAND ${ARG_UNPARSED_ARGUMENTS} > ${file}
        DEPENDS ${ARG_DEPENDS} VERBATIM)
    set(generated ${generated} ${CMAKE_CURRENT_BINARY_DIR}/${file} PARENT_SCOPE)
endfunction()

# compress(NAME FILE): generates NAME.gz as Debian wants it, with the same bytes in every build.
macro(compress name file)
    generate(${name}.gz gzip -9n < ${file} DEPENDS ${file})
endmacro()

# install_with_command(FILE DESTINATION): into both components that have the command.
function(install_with_command file destination)
    install(FILES ${file} DESTINATION ${destination})
    install(FILES ${file} DESTINATION ${destination} COMPONENT command EXCLUDE_FROM_ALL)
    cmake_path(GET file FILENAME name)
    set(command_files ${command_files} ${destination}/${name} PARENT_SCOPE)
endfunction()

set(built ${CMAKE_CURRENT_BINARY_DIR})
set(data ${CMAKE_INSTALL_DATADIR})

install(TARGETS etcd-registry)
install(TARGETS etcd-registry RUNTIME COMPONENT command EXCLUDE_FROM_ALL)
set(command_files ${CMAKE_INSTALL_BINDIR}/etcd-registry)
generate(etcd-registry.1 etcd-registry manual DEPENDS etcd-registry)
compress(etcd-registry.1 ${built}/etcd-registry.1)
install_with_command(${built}/etcd-registry.1.gz ${CMAKE_INSTALL_MANDIR}/man1)
foreach(completion bash-completion/completions/etcd-registry zsh/vendor-completions/_etcd-registry
            fish/vendor_completions.d/etcd-registry.fish)
    string(REGEX MATCH "^[a-z]+" shell ${completion})
    cmake_path(GET completion FILENAME name)
    cmake_path(GET completion PARENT_PATH folder)
    generate(${shell}/${name} etcd-registry completion ${shell} DEPENDS etcd-registry)
    install_with_command(${built}/${shell}/${name} ${data}/${folder})
endforeach()
foreach(file scenario.schema.json layouts/layout.schema.json demo/scenario.json expectations.schema.json
        monitoring/etcd-registry.rules.yml monitoring/etcd-registry-watch.service
        systemd/orders.service systemd/orders-sidecar.service)
    install_with_command(${PROJECT_SOURCE_DIR}/resources/${file} ${data}/${PROJECT_NAME})
endforeach()

if(ETCD_REGISTRY_GUI)
    install(TARGETS etcd-registry-browser BUNDLE DESTINATION Applications)
    install(FILES etcd-registry-browser.desktop DESTINATION ${data}/applications)
    install(FILES etcd-registry-browser.svg DESTINATION ${data}/icons/hicolor/scalable/apps)
    install(FILES etcd-registry-browser.png DESTINATION ${data}/icons/hicolor/128x128/apps)
    install(FILES io.github.etcd_registry_browser.metainfo.xml DESTINATION ${data}/metainfo)
    configure_file(etcd-registry-browser.1 etcd-registry-browser.1 @ONLY)
    compress(etcd-registry-browser.1 ${built}/etcd-registry-browser.1)
    install(FILES ${built}/etcd-registry-browser.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
endif()

add_subdirectory(library)
include(debian/packages.cmake)

# install_documentation(PACKAGE install options...)
function(install_documentation package)
    set(doc ${data}/doc/${package})
    install(FILES copyright ${built}/changelog.gz ${built}/changelog.Debian.gz
        DESTINATION ${doc} ${ARGN})
    install_pages(${doc} ${ARGN})
endfunction()
compress(changelog ${PROJECT_SOURCE_DIR}/CHANGELOG.md)
compress(changelog.Debian ${built}/changelog.Debian)
install_documentation(${CPACK_DEBIAN_PROGRAMS_PACKAGE_NAME})
install_documentation(${CPACK_DEBIAN_COMMAND_PACKAGE_NAME} COMPONENT command EXCLUDE_FROM_ALL)
install_documentation(${CPACK_DEBIAN_DEV_PACKAGE_NAME} COMPONENT dev)


add_custom_target(documentation ALL DEPENDS ${generated})
