// SPDX-License-Identifier: MIT
#include "gui/page/noticearea.h"
#include "gui/widgets/noticebar.h"
#include "testmain.h"
#include "waiting.h"

#include <QEnterEvent>
#include <QLabel>
#include <QTest>
#include <QVBoxLayout>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace NoticeAreaTests {

class TestNoticeArea : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void showsEachNotice_data()
    {
        QTest::addColumn<bool>("isPointedAt");
        QTest::newRow("the pointer is elsewhere") << false;
        QTest::newRow("the pointer is over the page") << true;
    }
    void showsEachNotice()
    {
        QFETCH(bool, isPointedAt);
        QWidget page;
        auto *layout = new QVBoxLayout(&page);
        auto *area = new NoticeArea(&page);
        layout->addWidget(area);
        auto *rows = new QLabel(u"Rows"_s);
        layout->addWidget(rows, 1);
        auto *notice = new NoticeBar;
        area->add(notice);
        area->add(new NoticeBar);
        page.resize(600, 300);
        page.show();
        QVERIFY(QTest::qWaitForWindowExposed(&page));
        QEnterEvent enter({}, {}, {});
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(&page, isPointedAt ? &enter : &leave);

        const int top = rows->y();
        const auto *message = notice->findChild<QLabel *>();
        for (const QString &text : {u"No node answers"_s, u"Another one does not answer"_s,
                                    u"A long text "_s.repeated(20), u"A short one"_s}) {
            notice->setState(text);
            const auto isSeen = [&] {
                const QRect place(message->mapTo(&page, QPoint()), message->size());
                return message->isVisible() && page.rect().contains(place)
                       && place.height() >= message->heightForWidth(place.width());
            };
            QTRY_VERIFY(isSeen());
            QTRY_COMPARE(rows->y() > top, !isPointedAt);
            QTest::keyClick(&page, Qt::Key_F6); // who types does not point
            QTRY_VERIFY(rows->y() > top);
            notice->setState({});
            QTRY_VERIFY(!notice->isVisible());
            QTest::keyClick(&page, Qt::Key_F6);
            QTRY_COMPARE(rows->y(), top);
            QVERIFY(!message->isVisible());
        }
    }
};

QTEST_MAIN(TestNoticeArea)

} // namespace NoticeAreaTests

#include "tst_noticearea.moc"
