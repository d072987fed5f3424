// SPDX-License-Identifier: MIT
#pragma once

#include "truthworld.h"

#include <QJsonObject>

namespace EtcdRegistry::Truth {

/// Judges what the product says against what a World has done. It reads the sentences and the JSON
/// as a person would, and uses none of the product's rules.
class Checker
{
public:
    explicit Checker(const World &world)
        : m_world(world)
    {}

    void checkStatus();                        ///< of the present second
    void checkHistory(const QJsonArray &rows); ///< after the story

    QStringList falsehoods;
    QStringList omissions;

private:
    struct Bounds
    {
        int earliest = std::numeric_limits<int>::min() / 2;
        int latest = std::numeric_limits<int>::max() / 2;

        bool isExact() const { return earliest == latest; }
        bool contains(int second) const { return earliest <= second && second <= latest; }
    };
    using Keys = QList<const Registration *>;

    /// A row of the history, or a cause of the status.
    struct Statement
    {
        QJsonObject json{};
        QString text{};
        QString title{};
        QString kind{}; ///< of its cause; empty: it has none
        QString where{};
        bool isIncident = false;
        Bounds began{};
        Bounds ended{};
        Keys lost{};
        Keys registered{}; ///< that it lists as late, or as having joined or changed
        QList<int> services{};
    };

    void require(bool isTrue, const Statement &statement, const char *fault);
    void expect(bool isSaid, const QString &what);
    Bounds boundsOf(const QJsonObject &json, const QString &name) const;
    int serviceNamed(const QString &name) const;
    const Registration *findKey(const QString &key, Bounds ended) const;
    const Registration *findRunning(const QString &key, int second) const;
    Statement read(const QJsonObject &json);
    QList<Fault> faultsOf(std::initializer_list<Fault::Kind> kinds, int from, int to) const;
    bool wasBlind(int from, int to) const;
    bool wasServed(int service, int second) const;
    bool looksLikeALoss(const Registration &key) const;
    bool wasShort(const Registration &key) const;

    void checkCause(const Statement &statement);
    void checkPlace(const Statement &statement);
    void checkEtcdCause(const Statement &statement);
    void checkEffects(const Statement &statement);
    void checkNotedIncident(const Statement &statement);
    void expectLosses(const QList<Statement> &rows);
    void expectFaults(const QList<Statement> &rows);
    void expectOneIncident(const QList<Statement> &rows, const Fault &fault);
    // In truthchanges.cpp:
    void checkChange(const Statement &statement);
    void checkVersions(const Statement &statement, const Keys &before, const Keys &after);
    void expectChanges(const QList<Statement> &rows);

    const World &m_world;
    QSet<QString> m_notes; ///< "SERVICE HOST", for each host that a note of the status has named
};

} // namespace EtcdRegistry::Truth
