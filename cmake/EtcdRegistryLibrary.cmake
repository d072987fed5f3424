# etcd_registry_library(NAME ALIAS alias PRECOMPILED name LIBRARIES libraries SOURCES files): a
# room of src, or several that are one library: the target etcd-registry-NAME, for others
# EtcdRegistry::ALIAS. Includes name the room: #include "model/session/session.h", and in the client
# "http/transport.h". SPLIT_AT names the folders for etcd_registry_split().
function(etcd_registry_library name)
    cmake_parse_arguments(ARG "" "ALIAS;PRECOMPILED" "LIBRARIES;SOURCES;SPLIT_AT" ${ARGN})
    set(name etcd-registry-${name})
    add_library(${name} STATIC ${ARG_SOURCES})
    add_library(EtcdRegistry::${ARG_ALIAS} ALIAS ${name})
    target_include_directories(${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/src>)
    target_link_libraries(${name} PUBLIC ${ARG_LIBRARIES}
        PRIVATE $<BUILD_INTERFACE:EtcdRegistry::Options>)
    if(PROJECT_IS_TOP_LEVEL)
        target_precompile_headers(${name} REUSE_FROM pch-${ARG_PRECOMPILED})
    endif()

    # An optimised library is compiled as one unit, so a file-static name must be unique in its
    # library. The dev preset splits it, last of all, to include sources added under a condition.
    set_target_properties(${name} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    if(CMAKE_UNITY_BUILD AND CMAKE_BUILD_TYPE STREQUAL Debug AND NOT ETCD_REGISTRY_SANITIZE
            AND PROJECT_IS_TOP_LEVEL)
        cmake_language(EVAL CODE
            "cmake_language(DEFER CALL etcd_registry_split ${name} ${ARG_SPLIT_AT})")
    endif()
endfunction()

# etcd_registry_split(TARGET folders...): a new unit begins at each of these folders, in alphabetical
# order. Each unit instantiates the same templates again, so there are only enough for eight cores.
function(etcd_registry_split target)
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
    get_target_property(sources ${target} SOURCES)
    list(FILTER sources INCLUDE REGEX "^[a-z0-9_][a-z0-9_/]*\\.cpp$") # not the generated ones
    foreach(source IN LISTS sources)
        set(unit first)
        foreach(folder IN LISTS ARGN)
            if(source STRGREATER folder)
                set(unit from_${folder})
            endif()
        endforeach()
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${unit})
    endforeach()
    if(NOT CMAKE_CONFIGURATION_TYPES) # moc's output would be a further unit
        set(moc ${CMAKE_CURRENT_BINARY_DIR}/${target}_autogen/mocs_compilation.cpp)
        target_sources(${target} PRIVATE ${moc})
        set_source_files_properties(${moc} PROPERTIES GENERATED ON SKIP_AUTOGEN ON UNITY_GROUP first)
    endif()
endfunction()
