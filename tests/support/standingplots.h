// SPDX-License-Identifier: MIT
#pragma once

#include <QMap>
#include <QRandomGenerator>
#include <QStringList>

#include <algorithm>
#include <limits>

namespace EtcdRegistry {

/// A random unobserved past that ends with standing services dead, in the words of HealthStory.
/// It uses only j, l, x, t and visit(), so that it can also be played on a real etcd.
struct StandingPlot
{
    QStringList steps;
    QList<int> victims; ///< by the number of the service

    /// What `status --record` does.
    static QString visit() { return QStringLiteral("t1 z1 w1 w0"); }

    /// Up to six releases stop service 0, roll three others, and start it again.
    static StandingPlot stoppedFirst(QRandomGenerator random)
    {
        StandingPlot plot{.victims = {0}};
        QMap<int, int> oldest; // by the service, whose processes have this number and the next one
        const auto process = [&oldest](int service, int offset) {
            return 100 * service + (oldest.value(service) + offset) % 8 + 1;
        };
        const auto roll = [&] {
            for (int service = random.bounded(1, 4); service <= 3; ++service) {
                for (int i = 0; i < 2; ++i, ++oldest[service]) {
                    plot.add('l', process(service, 0));
                    plot.add('j', process(service, 2));
                }
            }
            plot.add('t', 700);
        };
        for (int service = 1; service <= 3; ++service) {
            plot.add('j', process(service, 0));
            plot.add('j', process(service, 1));
        }
        plot.add('j', process(0, 0));
        const int releases = random.bounded(7);
        const int visited = random.bounded(releases + 1);
        for (int release = 0; release <= releases; ++release) {
            if (release == visited || random.bounded(4) == 0)
                plot.steps += visit();
            plot.add(random.bounded(2) == 0 ? 'l' : 'x', process(0, 0));
            if (release < releases || random.bounded(2) == 0)
                roll();
            oldest[0] += random.bounded(2);
            if (release < releases)
                plot.add('j', process(0, 0));
        }
        return plot;
    }

    /// Services 10 and up have one name but for its number. Up to three stand from some time on,
    /// while four to six generations of others come and go. More may do so before and after.
    static StandingPlot besideShortLived(QRandomGenerator random)
    {
        StandingPlot plot;
        int next = 10;
        const auto comeAndGo = [&](int generations) {
            for (; generations > 0; --generations) {
                const int first = std::exchange(next, next + random.bounded(1, 3));
                for (const char letter : {'j', 'l'}) {
                    for (int service = first; service < next; ++service)
                        plot.add(letter, 100 * service + 1);
                    plot.add('t', 700);
                }
            }
        };
        comeAndGo(random.bounded(2) * random.bounded(7));
        for (int count = random.bounded(1, 4); count > 0; --count)
            plot.add('j', 100 * plot.victims.emplaceBack(next++) + 1);
        if (random.bounded(2) == 0)
            plot.steps += visit();
        comeAndGo(random.bounded(4, 7));
        plot.victims.resize(random.bounded(plot.victims.size()) + 1);
        for (const int victim : std::as_const(plot.victims))
            plot.add('x', 100 * victim + 1);
        comeAndGo(random.bounded(2) * random.bounded(7));
        return plot;
    }

private:
    void add(char letter, int number) { steps += QLatin1Char(letter) + QString::number(number); }
};

} // namespace EtcdRegistry
