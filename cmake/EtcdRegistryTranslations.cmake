# etcd_registry_translations(TARGET): compiles resources/translations/*.ts into :/translations.
# Qt's own commands for this would need the development files of all Qt tools.
function(etcd_registry_translations target)
    find_program(ETCD_REGISTRY_LRELEASE NAMES lrelease lrelease-qt6 NAMES_PER_DIR
        HINTS ${QT_HOST_PATH}/bin ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} /usr/lib/qt6/bin
        NO_CMAKE_FIND_ROOT_PATH)
    if(NOT ETCD_REGISTRY_LRELEASE)
        message(FATAL_ERROR "Qt Linguist's lrelease was not found. Run installer/setup.sh, "
            "or install it (Debian: qt6-l10n-tools).")
    endif()
    file(GLOB sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/translations/*.ts)
    foreach(source IN LISTS sources)
        cmake_path(GET source STEM name)
        set(compiled ${CMAKE_CURRENT_BINARY_DIR}/${name}.qm)
        add_custom_command(OUTPUT ${compiled}
            COMMAND ${ETCD_REGISTRY_LRELEASE} -silent -nounfinished ${source} -qm ${compiled}
            DEPENDS ${source} VERBATIM)
        list(APPEND files ${compiled})
    endforeach()
    qt_add_resources(${target} translations PREFIX /translations BASE ${CMAKE_CURRENT_BINARY_DIR}
        FILES ${files})
endfunction()
