// SPDX-License-Identifier: MIT
#include "healthstory.h"
#include "model/rows/presence.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PresenceTests {

namespace {

/// Steps in runs, the last one last: "80 unknown, 20 present, 1 absent+present".
QString textOf(const Presence::Steps &steps)
{
    const auto name = [](quint8 seen) {
        QStringList names;
        for (const auto &[flag, name] :
             {std::pair(Presence::Absent, u"absent"_s), std::pair(Presence::Present, u"present"_s),
              std::pair(Presence::Late, u"late"_s)}) {
            if (seen & flag)
                names.append(name);
        }
        return names.isEmpty() ? u"unknown"_s : names.join(u'+');
    };
    QStringList runs;
    for (size_t i = 0, start = 0; i < steps.size(); ++i) {
        if (i + 1 < steps.size() && steps[i + 1] == steps[i])
            continue;
        runs.append(u"%1 %2"_s.arg(i + 1 - start).arg(name(steps[i])));
        start = i + 1;
    }
    return runs.join(u", "_s);
}

} // namespace

class TestPresence : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void showsTheHour_data()
    {
        QTest::addColumn<QString>("story");
        QTest::addColumn<QString>("steps");
        const auto row = [](const char *name, const char *story, const char *steps) {
            QTest::newRow(name) << QString::fromLatin1(story) << QString::fromLatin1(steps);
        };
        row("nothing before", "j1 t600", "99 unknown, 21 present");
        row("all the time", "j1 t7200", "120 present");
        row("absent before", "t1200 j1 t600", "59 unknown, 40 absent, 21 present");
        row("gone", "j1 t600 l1 t300", "89 unknown, 20 present, 1 absent+present, 10 absent");
        row("back", "j1 t600 l1 t300 j1 t60",
            "87 unknown, 20 present, 1 absent+present, 9 absent, 3 present");
        row("back within a step", "j1 t601 x1 t1 j1 t58",
            "97 unknown, 20 present, 1 absent+present, 2 present");
        row("ours", "o1 t600 x1 t300", "89 unknown, 20 present, 1 absent+present, 10 absent");
        row("late", "j1 t601 s1 t59", "97 unknown, 20 present, 1 present+late, 2 late");
        row("late until a beat", "j1 t601 s1 t120 u1 t59",
            "93 unknown, 20 present, 1 present+late, 3 late, 1 present+late, 2 present");
        row("not heard", "j1 t600 h0 t300", "89 unknown, 21 present, 10 unknown");
        row("heard again", "j1 t600 h0 t300 h1 t300",
            "79 unknown, 21 present, 9 unknown, 11 present");
    }

    void showsTheHour()
    {
        QFETCH(QString, story);
        const HealthStory played(u"h1 "_s + story);
        const HealthStory joined(u"j1"_s);
        QTEST(textOf(Presence::lastHour(played.update, *joined.instances.at(1).instance,
                                        played.instances.contains(1),
                                        played.now.toMSecsSinceEpoch())),
              "steps");
    }
};

QTEST_GUILESS_MAIN(TestPresence)

} // namespace PresenceTests

#include "tst_presence.moc"
