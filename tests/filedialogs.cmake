# Rejects file dialogs that open the files which they list, as that can corrupt the history:
#   cmake -DSOURCES=<folder> -P filedialogs.cmake
include(${CMAKE_CURRENT_LIST_DIR}/support/forbidden.cmake)
reject_code(FOLDERS ${SOURCES} PATTERN "new QFileDialog|QFileDialog [a-z]+|QFileDialog::get|QFileSystemModel"
    EXEMPT "^gui/widgets/filedialog\\.cpp$" MESSAGE "use newFileDialog() instead of")
