// SPDX-License-Identifier: MIT
#include "gui/app/leaveandexit.h"
#include "gui/style/theme.h"
#include "gui/style/zoom.h"
#include "isolatedtest.h"
#include "model/session/session.h"
#include "testmain.h"

#include <QApplication>
#include <QLabel>
#include <QTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace LifetimesTests {

/// Has so many children that Qt's walk, in hash order, meets one after it was deleted.
class DeletesChildren : public QWidget
{
public:
    DeletesChildren()
    {
        for (int i = 0; i < 100; ++i)
            new QLabel(this);
        show();
    }

    void changeEvent(QEvent *event) override
    {
        if (event->type() == trigger)
            qDeleteAll(findChildren<QLabel *>());
    }

    QEvent::Type trigger = QEvent::None;
};

class TestLifetimes : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        Theme::apply(*qApp, Theme::Scheme::Light);
        Theme::zoom(*qApp, 100);
    }

    void handlersMayDeleteWidgets_data()
    {
        QTest::addColumn<QEvent::Type>("trigger");
        QTest::newRow("zoom, font") << QEvent::FontChange;
        QTest::newRow("zoom, style") << QEvent::StyleChange;
    }

    void handlersMayDeleteWidgets()
    {
        QFETCH(QEvent::Type, trigger);
        DeletesChildren widget;
        widget.trigger = trigger;
        Theme::zoom(*qApp, 200);
        QTRY_VERIFY(!widget.findChild<QLabel *>());
    }

    void exitsOnlyOnce()
    {
        Session session(*ConnectionString::parse(u"127.0.0.1:1"_s), {});
        QTimer::singleShot(0, this, [&session] { leaveAndExit({&session}); });
        QCOMPARE(QCoreApplication::exec(), 0);

        QEventLoop next;
        QTimer::singleShot(0, &next, [&] {
            next.exit(7);
            Q_EMIT session.model().leftAll();
        });
        QCOMPARE(next.exec(), 7);
    }
};

QTEST_MAIN(TestLifetimes)

} // namespace LifetimesTests

#include "tst_lifetimes.moc"
