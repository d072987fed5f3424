// SPDX-License-Identifier: MIT
#include "fuzz.h"

#include "historyrecords.h"
#include "model/health/healthmonitor.h"
#include "model/history/timeline.h"
#include "sharedsegments.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QtEndian>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

static QByteArray bigEndian(qint64 number)
{
    number = qToBigEndian(number);
    return {reinterpret_cast<const char *>(&number), sizeof number};
}

/// What the shared history may not change is that this machine saw web expire.
static void recordOwnHistory(HistoryStore &store, const HistorySource &source)
{
    using namespace HistoryRecords;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const Layout::Record web = record(u"web"_s, u"own"_s);
    store.open({}, {});
    store.write(source, Baseline{20, {instance(web, 3)}}, now - 2000, GapReason::Compacted);
    store.write(source, {{.from = 20,
                          .to = 21,
                          .began = now - 2000,
                          .ended = now - 1000,
                          .changes = {expired(web, 21, now - 1000)}}});
}

/// Segments with "\n--\n" between them. One that begins with ! is a whole value, and any other a
/// batch before compression.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const bool isPrepared = [] {
        static int argc = 0;
        qInstallMessageHandler([](QtMsgType type, const QMessageLogContext &, const QString &text) {
            if (type == QtFatalMsg)
                std::fprintf(stderr, "%s\n", qPrintable(text));
        });
        static const auto *application = new QCoreApplication(argc, nullptr); // SQLite needs one
        return application != nullptr;
    }();
    HOLDS(isPrepared);
    const QList sources{HistoryRecords::source()};
    SharedSegments etcd;
    const QStringList inputs =
        QString::fromLatin1(reinterpret_cast<const char *>(data), qsizetype(size))
            .split(u"\n--\n"_s);
    for (const QString &input : inputs.mid(0, 9)) {
        const QByteArray chunk = qCompress(input.toLatin1());
        const QByteArray value = input.startsWith(u'!')
                                     ? input.sliced(1).toLatin1()
                                     : "\211ERH" + bigEndian(1) + bigEndian(0) + bigEndian(5)
                                           + bigEndian(0) + bigEndian(1) + bigEndian(chunk.size())
                                           + chunk;
        const QString key =
            sharedPrefixOf(sources.first().registry)
            + u"000000000%1-0-000-"_s.arg(etcd.keys.size() + 1)
            + QString::fromLatin1(
                QCryptographicHash::hash(value, QCryptographicHash::Sha1).toHex().left(16));
        etcd.keys.insert(key, {.key = key, .value = value});
    }

    HistoryStore store;
    recordOwnHistory(store, sources.first());
    etcd.readInto(store, {.liveLease = size % 2 == 0 ? 5 : 0});
    HOLDS(!store.shared().status().text().contains(u'\n'));
    const auto readAll = [&](Database &database) {
        return store.withShared(sources, [&](const SharedView &shared) {
            HistoryReader(database, sources, shared)
                .stateAt({.revision = 4}, PastDocuments::Nearest);
            return readTimeline(database, sources, {}, shared);
        });
    };
    const Result<Timeline> timeline = store.read(readAll);
    HOLDS(timeline.has_value());
    HOLDS(std::ranges::any_of(timeline->span.events, [](const HistoryEvent &each) {
        return each.revision == 21 && each.kind == Change::Kind::Expired && !each.isShared;
    }));

    HealthMonitor monitor;
    monitor.setListed(sources.first().registry, true);
    monitor.merge(joinedPast(store, sources), {});
    const RowsUpdate verdict = monitor.update({}, {}, {});
    HOLDS(verdict.registered.isEmpty());
    const ServiceCounts *web =
        findService(verdict.services, {sources.first().registry, {}, u"web"_s});
    HOLDS(web && stateOf(*web) == ServiceState::Down);

    etcd.publish(store, sources); // a writer reads them too
    return 0;
}
