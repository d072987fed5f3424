# Code that differs between systems has one header, and a source for each system.

# etcd_registry_platform_sources(TARGET stems...): adds STEM.h and STEM_unix.cpp or STEM_win.cpp.
function(etcd_registry_platform_sources target)
    foreach(stem IN LISTS ARGN)
        target_sources(${target} PRIVATE ${stem}.h)
        if(WIN32)
            etcd_registry_windows_sources(${target} ${stem}_win.cpp)
        else()
            target_sources(${target} PRIVATE ${stem}_unix.cpp)
        endif()
    endforeach()
endfunction()

# Each is compiled alone, so that the macros of <windows.h> reach no other source.
function(etcd_registry_windows_sources target)
    target_sources(${target} PRIVATE ${ARGN})
    set_source_files_properties(${ARGN} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

if(MINGW)
    target_compile_options(etcd-registry-options INTERFACE -Wa,-mbig-obj) # for unity builds
    target_link_options(etcd-registry-options INTERFACE LINKER:--stack,8388608) # as on Linux
endif()

# etcd_registry_program(TARGET): the icon and manifest on Windows, and the window's bundle on macOS.
function(etcd_registry_program target)
    set(installer ${PROJECT_SOURCE_DIR}/installer)
    if(WIN32)
        configure_file(${installer}/windows/program.rc.in ${target}.rc @ONLY)
        target_sources(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/${target}.rc)
    elseif(APPLE AND target STREQUAL PROJECT_NAME)
        set(icon ${installer}/macos/etcd-registry-browser.icns)
        target_sources(${target} PRIVATE ${icon})
        set_source_files_properties(${icon} PROPERTIES MACOSX_PACKAGE_LOCATION Resources)
        set_target_properties(${target} PROPERTIES MACOSX_BUNDLE ON
            MACOSX_BUNDLE_INFO_PLIST ${installer}/macos/Info.plist.in
            MACOSX_BUNDLE_SHORT_VERSION_STRING ${PROJECT_VERSION})
    endif()
endfunction()
