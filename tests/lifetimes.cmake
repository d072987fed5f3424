# Rejects code that could still run while the process exits:
#   cmake -DSOURCES=<folder> -P lifetimes.cmake
# A std::thread may be detached, and QThread::wait() does not wait for the destructor of a
# thread_local object. Use base/workers.h and base/perthread.h instead.
set(trivial "thread_local (const )?(bool|int|qint64|size_t) ")
set(unsafe "thread_local [^;=({]*|std::thread[^:]")
# The hook itself, and two threads that cannot be interrupted and use no static object of Qt's
set(exempt "^client/(base/exithook|http/addresses|platform/terminationsignals_win)\\.cpp$")

include(${CMAKE_CURRENT_LIST_DIR}/support/forbidden.cmake)
reject_code(FOLDERS ${SOURCES} PATTERN "${unsafe}" ALLOWED "${trivial}" EXEMPT "${exempt}"
    MESSAGE "this may outlive the application:")
