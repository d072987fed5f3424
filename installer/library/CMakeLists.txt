# The client, for other programs: find_package(EtcdRegistryClient), EtcdRegistry::Client, and
# #include <EtcdRegistry/registry.h>. It is a static library, as it has no stable ABI.
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME dev)
include(EtcdRegistryHeaders)
install(DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/include/EtcdRegistry
    DESTINATION ${CMAKE_INSTALL_INCLUDEDIR})

set(client etcd-registry-client)
set_target_properties(${client} PROPERTIES EXPORT_NAME Client)
target_include_directories(${client} INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_compile_features(${client} INTERFACE cxx_std_20)
install(TARGETS ${client} EXPORT client)

include(CMakePackageConfigHelpers)
set(package ${CMAKE_INSTALL_LIBDIR}/cmake/EtcdRegistryClient)
configure_package_config_file(EtcdRegistryClientConfig.cmake.in EtcdRegistryClientConfig.cmake
    INSTALL_DESTINATION ${package})
# The documented names stay across major versions, unless the changelog has an upgrade step.
write_basic_package_version_file(EtcdRegistryClientConfigVersion.cmake
    COMPATIBILITY AnyNewerVersion)
install(EXPORT client DESTINATION ${package} NAMESPACE EtcdRegistry::
    FILE EtcdRegistryClientTargets.cmake)
install(FILES
    ${CMAKE_CURRENT_BINARY_DIR}/EtcdRegistryClientConfig.cmake
    ${CMAKE_CURRENT_BINARY_DIR}/EtcdRegistryClientConfigVersion.cmake
    DESTINATION ${package})
