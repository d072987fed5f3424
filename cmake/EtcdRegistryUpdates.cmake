# Lets a build folder survive an update of the compiler, Qt or the system's headers. A packaged file
# keeps the date of its package, which is older than what was built from its predecessor, so the
# build tool sees no change. Include this after Qt was found.

if(CMAKE_SCRIPT_MODE_FILE) # run by the target below, before each build
    set(ENV{LC_ALL} C)
    set(ENV{TZ} UTC)
    if(CMAKE_HOST_UNIX)
        execute_process(COMMAND find -H ${PATHS} ! -type d -ls OUTPUT_VARIABLE files ERROR_QUIET)
    endif()
    string(SHA1 fingerprint "${files}")
    file(CONFIGURE OUTPUT ${STAMP} CONTENT ${fingerprint}) # only if it has changed
    return()
endif()

# A fingerprint of those files' names, sizes and dates. The precompiled headers depend on it, and so
# does everything that uses them.
set(system_stamp ${CMAKE_BINARY_DIR}/CMakeFiles/system.stamp)
get_target_property(qt_includes Qt6::Core INTERFACE_INCLUDE_DIRECTORIES)
set(system_paths ${CMAKE_CXX_COMPILER} ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} ${qt_includes})
add_custom_target(system-updates
    COMMAND ${CMAKE_COMMAND} -DSTAMP=${system_stamp} "-DPATHS=${system_paths}"
        -P ${CMAKE_CURRENT_LIST_FILE}
    BYPRODUCTS ${system_stamp}
    COMMENT "Checking for system updates"
    VERBATIM)

# Qt's libraries are linked by file names that contain their version, so configure again if those
# change. The output of moc fits only one version too, and is renewed when its options change.
get_target_property(qt_core Qt6::Core LOCATION)
cmake_path(REPLACE_FILENAME qt_core "lib[Qq]t6*.so.*" OUTPUT_VARIABLE qt_libraries)
file(GLOB qt_libraries CONFIGURE_DEPENDS ${qt_libraries})
list(APPEND CMAKE_AUTOMOC_MOC_OPTIONS -DETCD_REGISTRY_QT=${Qt6_VERSION})
