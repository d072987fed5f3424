// SPDX-License-Identifier: MIT
#include "await.h"
#include "base/continuation.h"
#include "base/ready.h"
#include "testmain.h"

#include <QThread>

#include <optional>
#include <thread>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ContinuationTests {

class TestContinuation : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_promise = std::make_unique<QPromise<int>>();
        m_promise->start();
        m_context = std::make_unique<QObject>();
        m_calls = 0;
    }

    void runsFromTheEventLoop()
    {
        const QFuture<int> output = doubled(doubled(ready(1)));
        QCOMPARE(m_calls, 0);
        QCOMPARE(await(output), 4);
        QTRY_VERIFY(m_context->children().isEmpty());
    }

    void unwrapsAFuture()
    {
        QCOMPARE(await(ready(3) | then(this, [this](int value) { return doubled(ready(value)); })),
                 6);
    }

    void allowsSeveralContinuations()
    {
        const QList both{doubled(m_promise->future()), doubled(m_promise->future())};
        finish(2);
        QCOMPARE(await(whenAll(both, this)), QList({4, 4}));
    }

    void isAbandonedWithItsContext()
    {
        const QFuture<int> pending = doubled(m_promise->future());
        const QFuture<int> undelivered = doubled(ready(1));
        m_context.reset();
        finish(1);
        QCoreApplication::sendPostedEvents();
        QVERIFY(pending.isCanceled() && undelivered.isCanceled());
        QCOMPARE(m_calls, 0);
    }

    void isCancelledWithItsPromise()
    {
        const QFuture<int> chained = doubled(doubled(m_promise->future()));
        const auto all = whenAll(QList{m_promise->future(), ready(1)}, this);
        const QFuture<int> nested =
            ready(1) | then(this, [inner = m_promise->future()](int) { return inner; });
        m_promise.reset();
        QTRY_VERIFY(chained.isCanceled() && all.isCanceled() && nested.isCanceled());
        QCOMPARE(m_calls, 0);
    }

    void mayDeleteProducerAndContext()
    {
        const auto deleteBoth = [this, text = QString(50, u'x')](int) {
            m_promise.reset();
            m_context.reset();
            return text.count(u'x');
        };
        const auto output = m_promise->future() | then(m_context.get(), deleteBoth);
        finish(1);
        QCOMPARE(await(output), 50);
    }

    void runsOnceInTheThreadOfItsContext()
    {
        for (int i = 0; i < 200; ++i) {
            init();
            const QFuture<int> input = m_promise->future();
            const std::jthread producer([this] { finish(1); });
            QCOMPARE(
                await(doubled(input) | then(this, [](int) { return QThread::currentThread(); })),
                thread());
            QCOMPARE(m_calls, 1);
        }
    }

    void collectsResultsInOrder()
    {
        QCOMPARE(await(whenAll(QList{doubled(ready(4)), ready(1)}, this)), QList({8, 1}));
        QCOMPARE(await(whenAll(QList<QFuture<int>>(), this)), QList<int>());
    }

private:
    QFuture<int> doubled(const QFuture<int> &input)
    {
        return input | then(m_context.get(), [this](int value) {
                   ++m_calls;
                   return 2 * value;
               });
    }

    void finish(int value)
    {
        m_promise->addResult(value);
        m_promise->finish();
    }

    std::unique_ptr<QPromise<int>> m_promise;
    std::unique_ptr<QObject> m_context;
    int m_calls = 0;
};

QTEST_GUILESS_MAIN(TestContinuation)

} // namespace ContinuationTests

#include "tst_continuation.moc"
