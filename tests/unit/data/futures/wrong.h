// Input for the test futures_wrong; a comment may say .onFailed().
inline void wrong(QFuture<int> future)
{
    future.then(qApp, [](int) { return get("http://host").unwrap(); });
    future.cancel();
    QtFuture::whenAll(future);
}
