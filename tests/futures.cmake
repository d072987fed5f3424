# Rejects every way to continue or cancel a QFuture except src/client/base/continuation.h:
#   cmake -DSOURCES=<folder>[;<folder>...] -P futures.cmake
set(member "(\\.|->)[ \n]*(template )?")
set(unsafe
    "${member}(then|onCanceled|onFailed|unwrap|cancelChain)[ \n]*[(<]" "${member}cancel\\(\\)"
    "QtFuture::[A-Za-z]+" "QFutureWatcher" "QFutureInterface" "QFutureSynchronizer")
list(JOIN unsafe "|" unsafe)
# The implementation, the tests' own wait, and code that uses the installed library as others do
set(exempt "(base/continuation\\.cpp|support/await\\.h)$|^(compat|interop|unit/data)/")

foreach(folder IN LISTS SOURCES)
    file(GLOB_RECURSE files RELATIVE ${folder} ${folder}/*.cpp ${folder}/*.h)
    list(FILTER files EXCLUDE REGEX "${exempt}")
    if(NOT files)
        message(FATAL_ERROR "No sources in ${folder}")
    endif()
    foreach(file IN LISTS files)
        file(READ ${folder}/${file} text)
        string(REGEX REPLACE "(^|[ \n])//[^\n]*" "" text "${text}")
        string(REGEX MATCHALL "${unsafe}" found "${text}")
        if(found)
            message(SEND_ERROR " ${file}: use base/continuation.h instead of ${found}")
        endif()
    endforeach()
endforeach()
