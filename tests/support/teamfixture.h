// SPDX-License-Identifier: MIT
#pragma once

#include "cli.h"
#include "layout/nativelayout.h"
#include "model/history/shared/segments.h"
#include "rawkeys.h"
#include "waiting.h"

#include <QJsonDocument>
#include <QTemporaryDir>

#include <algorithm>

namespace EtcdRegistry {

constexpr auto sharingLog = "Sharing the history";

/// A machine of its own for commands: it shares no data, settings or cache.
struct TeamMachine
{
    explicit TeamMachine(QString text)
        : connection(std::move(text))
    {}

    std::unique_ptr<Cli> command(const QString &line) const
    {
        auto cli =
            std::make_unique<Cli>(QStringList{QStringLiteral("-e"), connection} + line.split(u' '));
        QProcessEnvironment variables = QProcessEnvironment::systemEnvironment();
        for (const char *name : {"XDG_DATA_HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME"})
            variables.insert(QLatin1StringView(name), home.filePath(QLatin1StringView(name)));
        variables.insert(QStringLiteral("USER"), QStringLiteral("ann"));
        cli->setProcessEnvironment(variables);
        cli->setWorkingDirectory(home.path());
        return cli;
    }
    /// Returns the exit status.
    int run(const QString &line)
    {
        const auto cli = command(line);
        cli->runAside();
        output = cli->output;
        printed = cli->output + cli->error;
        return cli->status();
    }

    void startRecorder()
    {
        recorder = command(QStringLiteral("watch --record --share --metrics metrics.prom"));
        recorder->setStandardOutputFile(QProcess::nullDevice());
        recorder->start();
    }
    [[nodiscard]] bool awaitLog(const char *text) const
    {
        const bool isThere = eventually([&] { return recorder->errorSoFar().contains(text); });
        if (!isThere)
            qWarning() << recorder->errorSoFar();
        return isThere;
    }
    /// Returns the recorder's exit status.
    int stopRecorder()
    {
        recorder->terminate();
        printed = recorder->end().error;
        return recorder->status();
    }
    /// Runs a recorder until it has shared what it knows. Returns whether all went well.
    [[nodiscard]] bool shareOnce()
    {
        startRecorder();
        return awaitLog(sharingLog) && stopRecorder() == 0;
    }
    /// The recorder's first series that has all of these `labels`; -1: it has none.
    int metric(const QByteArray &name, const QByteArrayList &labels = {}) const
    {
        QFile file(home.filePath(QStringLiteral("metrics.prom")));
        const QByteArray text = file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
        for (const QByteArrayList lines = text.split('\n'); const QByteArray &line : lines) {
            const auto isInLine = [&line](const QByteArray &label) { return line.contains(label); };
            if (line.startsWith("etcd_registry_" + name + '{')
                && std::ranges::all_of(labels, isInLine))
                return line.back() - '0';
        }
        return -1;
    }

    /// The services that are not healthy, with all their fields.
    QByteArray troubled()
    {
        run(QStringLiteral("status --json"));
        QByteArray lines;
        for (const QJsonArray all = QJsonDocument::fromJson(output).array();
             const auto &each : all) {
            if (each[u"state"].toString() != u"healthy")
                lines += QJsonDocument(each.toObject()).toJson(QJsonDocument::Compact) + '\n';
        }
        return lines;
    }
    /// The time, the kind and the key of each event after a revision.
    QStringList events(qint64 after = 0)
    {
        run(QStringLiteral("history --json"));
        QStringList lines;
        for (const QByteArrayList all = output.split('\n'); const QByteArray &line : all) {
            if (const QJsonDocument event = QJsonDocument::fromJson(line);
                event[u"revision"].toInteger(after + 1) > after && event.isObject())
                lines += event[u"time"].toString() + u' ' + event[u"event"].toString() + u' '
                         + event[u"key"].toString();
        }
        return lines;
    }

    QString connection;
    QTemporaryDir home;
    std::unique_ptr<Cli> recorder;
    QByteArray output;  ///< of the last run()
    QByteArray printed; ///< the same with stderr, or the log of a stopped recorder
};

#define COMPARE_STATUS(machine, line, status)                                                      \
    QVERIFY2((machine).run(QAnyStringView(line).toString()) == (status),                           \
             (machine).printed.constData())

inline QList<Entry> sharedKeysIn(EtcdCluster &etcd)
{
    const QByteArray prefix(sharedHistoryPrefix.data());
    const QJsonObject range{
        {QStringLiteral("key"), RawKeys::encoded(prefix)},
        {QStringLiteral("range_end"), RawKeys::encoded(prefix.chopped(1) + '0')}};
    QList<Entry> entries;
    for (const QJsonArray all =
             etcd.post(QStringLiteral("/v3/kv/range"), range).json().value(u"kvs").toArray();
         const auto &each : all)
        entries.append(
            {.key = QString::fromUtf8(QByteArray::fromBase64(each[u"key"].toString().toLatin1())),
             .value = QByteArray::fromBase64(each[u"value"].toString().toLatin1()),
             .modRevision = each[u"mod_revision"].toString().toLongLong()});
    return entries;
}

/// Without a reader's tolerance for events that come twice.
inline QList<SharedEvent> sharedEventsIn(EtcdCluster &etcd, RegistryId registry)
{
    QList<Entry> segments = sharedKeysIn(etcd);
    segments.removeIf(
        [registry](const Entry &each) { return registryOfSegment(each.key) != registry; });
    qint64 budget = maxSharedCost;
    QList<SharedEvent> events;
    for (const auto batches = decodeBatches(segments, 0, budget);
         const DecodedBatch &each : batches)
        events += each.batch.events;
    return events;
}

inline qsizetype sharedEndsIn(EtcdCluster &etcd, RegistryId registry = nativeLayout().id(Api::V3))
{
    return std::ranges::count_if(sharedEventsIn(etcd, registry), &SharedEvent::isEnd);
}

/// A native v3 instance on another host, with a password. Returns its lease; 0: it failed.
inline qint64 joinElsewhere(EtcdCluster &etcd, const QString &name, int host, int ttl = 600)
{
    const Layout::Record record =
        *nativeLayout().encode({.name = name,
                                .document = "{\"password\":\"hunter2\"}",
                                .hostname = QStringLiteral("10.4.7.%1").arg(host),
                                .port = 80});
    const qint64 lease = RawKeys::grant(etcd, ttl);
    return lease != 0 && RawKeys::put(etcd, record.key.toUtf8(), record.value, lease) ? lease : 0;
}

inline QString withLogin(const EtcdCluster &etcd, const QString &login, const QString &suffix = {})
{
    return etcd.connectionString(suffix).replace(QLatin1StringView("://"),
                                                 QLatin1StringView("://") + login + u'@');
}

/// A Kratos instance. Returns its lease; 0: it failed.
inline qint64 joinKratos(EtcdCluster &etcd, const QByteArray &name, int ttl)
{
    QByteArray document = "{'id':'1','name':'" + name
                          + "','version':'1','metadata':{},'endpoints':['grpc://10.4.7.9:1']}";
    document.replace('\'', '"');
    const qint64 lease = RawKeys::grant(etcd, ttl);
    return RawKeys::put(etcd, "/microservices/" + name + "/1", document, lease) ? lease : 0;
}

inline bool revokeLease(EtcdCluster &etcd, qint64 lease)
{
    return etcd.post(QStringLiteral("/v3/lease/revoke"),
                     {{QStringLiteral("ID"), QString::number(lease)}})
               .status
           == 200;
}

} // namespace EtcdRegistry
