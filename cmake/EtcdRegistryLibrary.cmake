# etcd_registry_library(NAME ALIAS alias PRECOMPILED name LIBRARIES libraries SOURCES files): a
# room of src, or several that are one library: the target etcd-registry-NAME, for others
# EtcdRegistry::ALIAS. Includes name the room: #include "model/session/session.h", and in the client
# "http/transport.h".
function(etcd_registry_library name)
    cmake_parse_arguments(ARG "" "ALIAS;PRECOMPILED" "LIBRARIES;SOURCES" ${ARGN})
    set(name etcd-registry-${name})
    add_library(${name} STATIC ${ARG_SOURCES})
    add_library(EtcdRegistry::${ARG_ALIAS} ALIAS ${name})
    target_include_directories(${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/src>)
    target_link_libraries(${name} PUBLIC ${ARG_LIBRARIES}
        PRIVATE $<BUILD_INTERFACE:EtcdRegistry::Options>)
    if(PROJECT_IS_TOP_LEVEL)
        target_precompile_headers(${name} REUSE_FROM pch-${ARG_PRECOMPILED})
    endif()

    # A library is compiled as one source, so a file-static name must be unique in its library. In
    # the dev preset each folder is one source instead, which is faster after an edit. The groups
    # are assigned last, to include sources that are added under a condition.
    set_target_properties(${name} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    if(CMAKE_BUILD_TYPE STREQUAL Debug AND NOT ETCD_REGISTRY_SANITIZE)
        cmake_language(EVAL CODE "cmake_language(DEFER CALL etcd_registry_group_by_folder ${name})")
    endif()
endfunction()

function(etcd_registry_group_by_folder target)
    set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
    get_target_property(sources ${target} SOURCES)
    list(FILTER sources INCLUDE REGEX "^[a-z0-9_][a-z0-9_/]*\\.cpp$") # not the generated ones
    foreach(source IN LISTS sources)
        cmake_path(GET source PARENT_PATH folder)
        set_source_files_properties(${source} PROPERTIES UNITY_GROUP "all_${folder}")
    endforeach()
endfunction()
