# Rejects every way to continue or cancel a QFuture except src/client/base/continuation.h:
#   cmake -DSOURCES=<folder>[;<folder>...] -P futures.cmake
set(member "(\\.|->)[ \n]*(template )?")
set(unsafe
    "${member}(then|onCanceled|onFailed|unwrap|cancelChain)[ \n]*[(<]" "${member}cancel\\(\\)"
    "QtFuture::[A-Za-z]+" "QFutureWatcher" "QFutureInterface" "QFutureSynchronizer")
list(JOIN unsafe "|" unsafe)
# The implementation, the tests' own wait, and code that uses the installed library as others do
set(exempt "(base/continuation\\.cpp|support/await\\.h)$|^(compat|interop|unit/data)/")

include(${CMAKE_CURRENT_LIST_DIR}/support/forbidden.cmake)
reject_code(FOLDERS ${SOURCES} PATTERN "${unsafe}" EXEMPT "${exempt}"
    MESSAGE "use base/continuation.h instead of")
