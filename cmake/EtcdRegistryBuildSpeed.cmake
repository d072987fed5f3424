# What keeps builds short: unity builds, shared precompiled headers, ccache and lld.
option(CMAKE_UNITY_BUILD "Combine source files into larger units, which builds faster" ON)
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF) # moc need not wait for the libraries that a target links
# moc is given these folders, and would spend most of its time reading the C++ standard library.
list(FILTER CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES EXCLUDE REGEX "/c\\+\\+(/|$)")

# No object names the checkout, so that ccache can share it between clones.
target_compile_options(etcd-registry-options INTERFACE -ffile-prefix-map=${PROJECT_SOURCE_DIR}=.)
find_program(CCACHE ccache)
if(CCACHE)
    # Without the sloppiness and the option, ccache skips all that uses a precompiled header.
    set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_COMMAND} -E env
        CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1 CCACHE_PCH_EXTSUM=1
        CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime ${CCACHE})
    if(CMAKE_CXX_COMPILER_ID MATCHES Clang) # CMake would add a path that ccache leaves absolute
        set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
    else()
        add_compile_options(-fpch-preprocess)
    endif()
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU) # in KiB: the compiler collects its garbage less often
    add_compile_options(--param=ggc-min-heapsize=1048576)
endif()

find_program(LLD ld.lld)
if(LLD AND CMAKE_BUILD_TYPE STREQUAL Debug)
    target_link_options(etcd-registry-options INTERFACE -fuse-ld=lld)
endif()

# Only what most sources use: gcc instantiates a precompiled header's templates again for each one.
set(core_headers <QCoreApplication> <QDateTime> <QDeadlineTimer> <QDir> <QFuture> <QJsonArray>
    <QJsonDocument> <QJsonObject> <QLoggingCategory> <QNetworkReply> <QPointer> <QPromise>
    <QRandomGenerator> <QRegularExpression> <QTimer> <QUrl> <algorithm> <deque> <ranges> <set>)
set(widget_headers <QApplication> <QBoxLayout> <QComboBox> <QDialog> <QHeaderView> <QKeyEvent>
    <QLabel> <QLineEdit> <QMenu> <QPainter> <QPushButton> <QStyledItemDelegate> <QTreeView>)

# etcd_registry_precompile(NAME HEADERS files LIBRARIES libraries): a precompiled header that targets
# share by target_precompile_headers(target REUSE_FROM pch-NAME). They must link the same libraries.
function(etcd_registry_precompile name)
    cmake_parse_arguments(ARG "" "" "HEADERS;LIBRARIES" ${ARGN})
    set(source ${CMAKE_CURRENT_BINARY_DIR}/pch-${name}.cpp)
    file(CONFIGURE OUTPUT ${source} CONTENT "// ${ARG_HEADERS}\n")
    add_library(pch-${name} OBJECT EXCLUDE_FROM_ALL ${source})
    set_target_properties(pch-${name} PROPERTIES AUTOMOC OFF UNITY_BUILD OFF)
    target_link_libraries(pch-${name} PRIVATE EtcdRegistry::Options ${ARG_LIBRARIES})
    target_precompile_headers(pch-${name} PRIVATE ${ARG_HEADERS})

    # ccache hashes the .sum file in place of clang's precompiled header, which names files in the
    # clone that built it. EtcdRegistryUpdates.cmake keeps the system's fingerprint current.
    set(header ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/pch-${name}.dir/cmake_pch.hxx)
    add_custom_command(OUTPUT ${header}.pch.sum
        COMMAND ${CMAKE_COMMAND} -E cat ${system_stamp} ${source} > ${header}.pch.sum
        DEPENDS ${system_stamp} ${source}
        VERBATIM)
    add_dependencies(pch-${name} system-updates)
    target_sources(pch-${name} PRIVATE ${header}.pch.sum)
    file(APPEND ${header}.cxx "") # CMake may look for this source before it has written it
    set_property(SOURCE ${header}.cxx APPEND PROPERTY OBJECT_DEPENDS ${header}.pch.sum)
    if(CMAKE_CXX_COMPILER_ID MATCHES Clang)
        set_target_properties(pch-${name} PROPERTIES CXX_COMPILER_LAUNCHER "")
    endif()
endfunction()
