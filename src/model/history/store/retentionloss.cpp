// SPDX-License-Identifier: MIT
#include "model/history/store/retentionloss.h"

#include "model/history/store/historyfile.h"

#include <QCoreApplication>
#include <QLocale>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct RetentionLossText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::RetentionLoss)
};

qint64 historyBytes(const QFileInfo &file)
{
    return file.size() + QFileInfo(file.filePath() + "-wal"_L1).size();
}

} // namespace

QStringList lossByAge(const QString &folder, int maxDays)
{
    const QDateTime oldest = QDateTime::currentDateTime().addDays(-maxDays);
    const qint64 limit = oldest.toMSecsSinceEpoch();
    QStringList sentences;
    const QFileInfoList whole = oldHistories(folder, oldest);
    qint64 bytes = 0;
    for (const QFileInfo &file : whole)
        bytes += historyBytes(file);
    if (!whole.isEmpty())
        sentences += RetentionLossText::tr("Histories that are deleted entirely: %L1, with %2.")
                         .arg(whole.size())
                         .arg(QLocale().formattedDataSize(bytes, 1));
    int shortened = 0;
    qint64 entries = 0;
    qint64 first = limit;
    for (const QFileInfoList files = historyFilesIn(folder); const QFileInfo &file : files) {
        if (whole.contains(file))
            continue;
        const auto history = openHistory(file.filePath(), Database::Mode::ReadOnly, {});
        const auto count = [&, &database = history] {
            const qint64 own = (*database)->integer(
                "SELECT min(time) FROM (SELECT min(time) AS time FROM entries UNION SELECT "
                "min(began) FROM spans WHERE began > 0)");
            if (own == 0 || own >= limit)
                return;
            ++shortened;
            first = std::min(first, own);
            entries += (*database)->integer("SELECT count(*) FROM entries WHERE time < ?", {limit});
        };
        if (!history || !(*history)->read(count))
            sentences += RetentionLossText::tr("%1 could not be read, and may lose entries too.")
                             .arg(file.fileName());
    }
    if (shortened > 0)
        sentences += RetentionLossText::tr("Histories that lose their events from %1 to %2: %L3, "
                                           "with %L4 journal entries.")
                         .arg(QDateTime::fromMSecsSinceEpoch(first).date().toString(Qt::ISODate),
                              oldest.date().toString(Qt::ISODate))
                         .arg(shortened)
                         .arg(entries);
    return sentences;
}

QStringList lossBySize(const QString &folder, qint64 maxBytes)
{
    const qint64 room = maxBytes - maxBytes / 8; // the rest may be kept for the write-ahead log
    int shortened = 0;
    qint64 bytes = 0;
    for (const QFileInfoList files = historyFilesIn(folder); const QFileInfo &file : files) {
        const qint64 excess = historyBytes(file) - room;
        shortened += excess > 0 ? 1 : 0;
        bytes += std::max<qint64>(excess, 0);
    }
    if (shortened == 0)
        return {};
    return {RetentionLossText::tr("Histories that lose their oldest events: %L1, about %2 in all.")
                .arg(shortened)
                .arg(QLocale().formattedDataSize(bytes, 1))};
}

} // namespace EtcdRegistry
