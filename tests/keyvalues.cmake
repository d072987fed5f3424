# Rejects Qt's range over a map's pairs; src/client/base/keyvalues.h says why.
#   cmake -DSOURCES=<folder>[;<folder>...] -P keyvalues.cmake
include(${CMAKE_CURRENT_LIST_DIR}/support/forbidden.cmake)
reject_code(FOLDERS ${SOURCES} PATTERN asKeyValueRange EXEMPT "^unit/data/"
    MESSAGE "use keyValues() from base/keyvalues.h instead of")
