// SPDX-License-Identifier: MIT
#pragma once

#include <QLoggingCategory>
#include <QMutex>
#include <QUrl>

namespace EtcdRegistry {

/// Counts how many of this process's clients have accepted an address as a spare, which a live view
/// shows only in its log. Only one may exist at a time.
class SpareLog
{
    Q_DISABLE_COPY_MOVE(SpareLog)
public:
    SpareLog()
    {
        lines.clear();
        QLoggingCategory::setFilterRules(QStringLiteral("etcdregistry.transport.info=true"));
        previous = qInstallMessageHandler(&handle);
    }
    ~SpareLog()
    {
        qInstallMessageHandler(previous);
        QLoggingCategory::setFilterRules({});
    }

    qsizetype accepted(const QUrl &address) const
    {
        const QMutexLocker lock(&mutex);
        return lines.filter(address.toString() + QStringLiteral("\") is a spare")).size();
    }

private:
    static void handle(QtMsgType type, const QMessageLogContext &context, const QString &text)
    {
        if (type != QtInfoMsg)
            return previous(type, context, text);
        const QMutexLocker lock(&mutex);
        lines += text;
    }

    static inline QBasicMutex mutex;
    static inline QStringList lines;
    static inline QtMessageHandler previous = nullptr;
};

} // namespace EtcdRegistry
