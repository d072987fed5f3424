// SPDX-License-Identifier: MIT
// How the Checker judges the rows of changes.
#include "truthchecker.h"

#include <QRegularExpression>

namespace EtcdRegistry::Truth {

using namespace Qt::StringLiterals;

static QRegularExpressionMatch sentence(const QString &pattern, const QString &text)
{
    return QRegularExpression(pattern).match(text);
}

void Checker::checkVersions(const Statement &statement, const Keys &before, const Keys &after)
{
    const int service = statement.services.first();
    const auto countIn = [this](const Keys &keys, const QString &versions) {
        return std::ranges::count_if(keys, [&](const Registration *each) {
            return versions.split(u", "_s).contains(m_world.versionName(m_world.ownerOf(*each)));
        });
    };
    const QString &text = statement.text;
    if (const auto went = sentence(uR"(went from (v[v\d, ]*) to (v\d+)(?:, on (\d+))?)"_s, text);
        went.hasMatch()) {
        require(countIn(after, went.captured(1)) == 0, statement, "the former version still ran");
        require(!went.hasCaptured(3)
                    || countIn(after, went.captured(2)) == went.captured(3).toInt(),
                statement, "wrong count");
        require(countIn(before, went.captured(2)) == 0, statement, "the version ran before");
    }
    if (const auto ran = sentence(uR"((v\d+) ran .*on at most (\d+))"_s, text); ran.hasMatch()) {
        qsizetype most = 0;
        for (int second = statement.began.latest; second <= statement.ended.latest; ++second)
            most = std::max(most, countIn(m_world.registeredAt(service, second), ran.captured(1)));
        require(countIn(after, ran.captured(1)) == 0, statement, "it still ran");
        require(most <= ran.captured(2).toInt(), statement, "it had more instances");
    }
    if (const auto beside =
            sentence(uR"((v\d+) started beside (v[v\d, ]*), on (\d+) of (\d+))"_s, text);
        beside.hasMatch())
        require(countIn(after, beside.captured(1)) == beside.captured(3).toInt()
                    && after.size() == beside.captured(4).toInt()
                    && countIn(after, beside.captured(2)) > 0,
                statement, "wrong count");
    if (const auto stays = sentence(uR"(; (v[v\d, ]*) remains?)"_s, text); stays.hasMatch())
        require(countIn(after, stays.captured(1)) > 0, statement, "it did not remain");
    if (const auto ended = sentence(uR"(; (v[v\d, ]*) ended)"_s, text); ended.hasMatch())
        require(countIn(after, ended.captured(1)) == 0, statement, "it did not end");
}

/// Counts are compared at whole seconds, so a row is skipped if others' events share its first or
/// last second.
void Checker::checkChange(const Statement &statement)
{
    if (statement.services.size() != 1)
        return;
    const int service = statement.services.first();
    if (const auto where = sentence(
            uR"((?:(\d+) instances?|former ones?) [a-z ]+ on (10\.[\d., ]+))"_s, statement.text);
        where.hasMatch()) {
        const auto there = std::ranges::count_if(statement.lost, [&](const Registration *each) {
            return where.captured(2).contains(World::hostName(m_world.ownerOf(*each).host));
        });
        require(there >= std::max(where.captured(1).toInt(), 1), statement,
                "they were on other hosts");
    }
    const auto isOthers = [&](const Registration &key) {
        const auto isAtEdge = [&](int second) {
            return second == statement.began.latest || second == statement.ended.latest;
        };
        const auto isListed = [&key](const Registration *each) { return each->key == key.key; };
        return m_world.ownerOf(key).service == service
               && ((key.ended && isAtEdge(*key.ended) && !statement.lost.contains(&key))
                   || (isAtEdge(key.began)
                       && std::ranges::none_of(statement.registered, isListed)));
    };
    // Within one second, the order is not known.
    const auto beganThen = [&](const Registration *each) {
        return each->began == statement.began.latest && each->ended == each->began;
    };
    if (!statement.began.isExact() || !statement.ended.isExact()
        || std::ranges::any_of(m_world.registrations, isOthers)
        || std::ranges::any_of(statement.lost, beganThen))
        return;
    const Keys before = m_world.registeredAt(service, statement.began.latest - 1);
    const Keys after = m_world.registeredAt(service, statement.ended.latest);
    checkVersions(statement, before, after);
    if (const auto went =
            sentence(uR"(went from (\d+) to (\d+) instances?( and back)?)"_s, statement.text);
        went.hasMatch())
        require(before.size() == went.captured(1).toInt()
                    && after.size() == went.captured(went.hasCaptured(3) ? 1 : 2).toInt(),
                statement, "wrong count");
    if (const auto replaced =
            sentence(uR"((\d+) instances? (was|were) replaced)"_s, statement.text);
        replaced.hasMatch()) {
        const auto gone = std::ranges::count_if(
            before, [&](const Registration *each) { return !after.contains(each); });
        require(before.size() == after.size() && replaced.captured(1).toInt() <= gone, statement,
                "they were not replaced");
    }
}

void Checker::expectChanges(const QList<Statement> &rows)
{
    QSet<std::pair<int, int>> versions;
    for (const Registration &key : m_world.registrations) {
        const Process &process = m_world.ownerOf(key);
        const QString version = m_world.versionName(process);
        const QString what = u"%1 %2"_s.arg(m_world.services.at(process.service).id.name, version);
        const auto isCovered = [&](int second) {
            return second < 0 || wasBlind(second, second)
                   || std::ranges::any_of(rows, [&](const Statement &row) {
                          return row.services.contains(process.service)
                                 && row.began.earliest <= second && second <= row.ended.latest;
                      });
        };
        expect(isCovered(key.began), u"no row has the join of %1 at %2"_s.arg(what).arg(key.began));
        const auto listsIt = [&key](const Statement &row) { return row.lost.contains(&key); };
        expect(isCovered(key.ended.value_or(-1)) || std::ranges::any_of(rows, listsIt),
               u"no row has the end of %1 at %2"_s.arg(what).arg(key.ended.value_or(-1)));
        const bool isNew = !versions.contains({process.service, process.version});
        versions.insert({process.service, process.version});
        const auto namesIt = [&](const Statement &row) {
            return row.services.contains(process.service) && row.title.contains(version);
        };
        if (isNew && key.began >= 0 && !version.isEmpty() && !wasBlind(key.began, key.began))
            expect(std::ranges::any_of(rows, namesIt), "no row has the version "_L1 + what);
    }
}

} // namespace EtcdRegistry::Truth
