# Rejects code that could still run while the process exits:
#   cmake -DSOURCES=<folder> -P lifetimes.cmake
# A std::thread may be detached, and QThread::wait() does not wait for the destructor of a
# thread_local object. Use base/workers.h and base/perthread.h instead.
set(trivial "thread_local (const )?(bool|int|qint64|size_t) ")
set(unsafe "thread_local [^;=({]*|std::thread[^:]")
# The hook itself, and two threads that cannot be interrupted and use no static object of Qt's
set(exempt "^client/(base/exithook|http/addresses|platform/terminationsignals_win)\\.cpp$")

file(GLOB_RECURSE files RELATIVE ${SOURCES} ${SOURCES}/*.cpp ${SOURCES}/*.h)
list(FILTER files EXCLUDE REGEX "${exempt}")
if(NOT files)
    message(FATAL_ERROR "No sources in ${SOURCES}")
endif()
foreach(file IN LISTS files)
    file(READ ${SOURCES}/${file} text)
    string(REGEX REPLACE "(^|[ \n])//[^\n]*|${trivial}" "" text "${text}")
    string(REGEX MATCHALL "${unsafe}" found "${text}")
    if(found)
        message(SEND_ERROR " ${file}: this may outlive the application: ${found}")
    endif()
endforeach()
