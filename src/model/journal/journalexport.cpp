// SPDX-License-Identifier: MIT
#include "model/journal/journalexport.h"

#include "base/plaintext.h"
#include "model/base/savefile.h"
#include "model/base/timetext.h"
#include "model/base/translation.h"

#include <QFileInfo>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

QString textOf(const JournalEntry &entry)
{
    const QString line = u"%1  %2  %3  %4"_s.arg(
        shownTime(entry.time).toString("yyyy-MM-dd HH:mm:ss.zzz"_L1),
        kindName(entry.kind).leftJustified(8), subjectText(entry).leftJustified(24), entry.text());
    return plainText(line) + u'\n';
}

QString csvOf(const JournalEntry &entry)
{
    return csvLine({entry.time.toString(Qt::ISODateWithMs), kindWord(entry.kind), entry.nameSpace,
                    entry.service, entry.instance, entry.key, entry.text()});
}

} // namespace

QByteArray journalAs(const QString &suffix, const QList<JournalEntry> &entries, Secrets secrets)
{
    const InEnglish english;
    const bool csv = suffix.compare("csv"_L1, Qt::CaseInsensitive) == 0;
    const bool json = suffix.startsWith("json"_L1, Qt::CaseInsensitive);
    const auto form =
        secrets == Secrets::Shown ? JournalEntry::Form::Exact : JournalEntry::Form::Masked;
    QByteArray text;
    if (csv)
        text = csvLine({u"time"_s, u"kind"_s, u"namespace"_s, u"service"_s, u"instance"_s, u"key"_s,
                        u"what"_s})
                   .toUtf8();
    for (const JournalEntry &entry : entries)
        text += json ? plainJson(entry.toJson(form)) + '\n'
                     : (csv ? csvOf(entry) : textOf(entry)).toUtf8();
    return text;
}

QString exportJournal(const QString &path, const QList<JournalEntry> &entries, Secrets secrets)
{
    return saveFile(path, journalAs(QFileInfo(path).suffix(), entries, secrets));
}

} // namespace EtcdRegistry
