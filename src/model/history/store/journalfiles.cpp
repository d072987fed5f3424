// SPDX-License-Identifier: MIT
#include "model/history/store/journalfiles.h"

#include "base/percent.h"
#include "model/journal/journalentry.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QRegularExpression>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString journalFileName(const QString &cluster)
{
    static const QRegularExpression unsafe(u"[^A-Za-z0-9.-]+"_s);
    constexpr qsizetype maxLength = 60;
    const QByteArray hash =
        QCryptographicHash::hash(cluster.toUtf8(), QCryptographicHash::Sha1).toHex().first(10);
    return QString(cluster).replace(unsafe, u"_"_s).left(maxLength) + u'-'
           + QString::fromLatin1(hash) + u".jsonl"_s;
}

bool isJournalFile(const QFileInfo &info)
{
    static const QRegularExpression name(
        uR"(^(https?|discovery|srv)_[\w.-]*-[0-9a-f]{10}\.jsonl(\.1)?$)"_s);
    constexpr qint64 maxLine = 1 << 20;
    QFile file(info.filePath());
    return info.isFile() && !info.isSymLink() && name.match(info.fileName()).hasMatch()
           && file.open(QIODevice::ReadOnly)
           && (file.atEnd() || JournalEntry::fromJson(file.readLine(maxLine)));
}

QStringList journalFileNames(ConnectionString storedConnection)
{
    storedConnection.readOnly = false;
    // Format 1 has the user in the name, and fewer escapes in the namespace.
    ConnectionString first = storedConnection;
    const QString nameSpace = std::exchange(first.nameSpace, {});
    QString firstName = first.toString();
    if (!nameSpace.isEmpty())
        firstName.insert(firstName.section(u'?', 0, 0).size(),
                         u'/' + Percent::encoded(nameSpace, u"?@"));
    storedConnection.user.clear();
    QStringList names;
    for (const QString &cluster : {firstName, storedConnection.toString()})
        names += {journalFileName(cluster) + ".1"_L1, journalFileName(cluster)};
    names.removeDuplicates();
    return names;
}

} // namespace EtcdRegistry
