// SPDX-License-Identifier: MIT
#include "model/session/settingsstore.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "base/sentence.h"
#include "base/typedtext.h"
#include "base/userfile.h"
#include "model/base/savefile.h"

#include <QDateTime>
#include <QDir>
#include <QRegularExpression>
#include <QSettings>
#include <QTemporaryFile>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

Result<QVariantMap> readIni(const QString &file)
{
    if (!QFile::exists(file))
        return QVariantMap();
    const Result<QByteArray> read = readUserFile(file, FileKind::Settings);
    if (!read)
        return read.error();
    static const QRegularExpression hashComment(uR"((?m)^[ \t]*#.*)"_s); // unknown to QSettings
    const QByteArray text = QString::fromUtf8(*read).remove(hashComment).toUtf8();
    // QSettings reads only files, and only UTF-8.
    QTemporaryFile converted;
    const bool isConverted = text.size() != QFileInfo(file).size();
    if (isConverted
        && !(converted.open() && converted.write(text) == text.size() && converted.flush())) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = SettingsStore::tr("Can't convert %1 to UTF-8: %2.")
                                   .arg(QDir::toNativeSeparators(file),
                                        withoutFullStop(converted.errorString()))};
    }
    const QSettings ini(isConverted ? converted.fileName() : file, QSettings::IniFormat);
    QVariantMap values;
    const QStringList keys = ini.allKeys();
    if (ini.status() == QSettings::FormatError) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail =
                         SettingsStore::tr(
                             "Can't read %1: each line must be [section], key=value or a comment.")
                             .arg(QDir::toNativeSeparators(file))};
    }
    for (const QString &key : keys) {
        const QVariant value = ini.value(key);
        values.insert(key, value.isValid() ? value : QStringList()); // see iniValue()
    }
    return values;
}

QString iniQuoted(const QString &text)
{
    static const QRegularExpression simple(uR"(\A[\w./:-]*\z)"_s);
    if (simple.match(text).hasMatch())
        return text;
    QString escaped;
    bool isHex = false;
    for (const QChar c : text) {
        // A hexadecimal escape has no fixed length, so it would absorb a following digit.
        isHex = c.category() == QChar::Other_Control
                || (isHex && "0123456789abcdefABCDEF"_L1.contains(c));
        if (isHex || c == u'"' || c == u'\\')
            escaped += u'\\';
        if (isHex)
            escaped += u'x' + QString::number(c.unicode(), 16);
        else
            escaped += c;
    }
    return u'"' + escaped + u'"';
}

QString iniValue(const QVariant &value)
{
    if (value.typeId() == QMetaType::QByteArray)
        return iniQuoted(u"@ByteArray(%1)"_s.arg(QString::fromLatin1(value.toByteArray())));
    QStringList items = value.typeId() == QMetaType::QStringList ? value.toStringList()
                                                                 : QStringList{value.toString()};
    for (QString &item : items)
        item = iniQuoted(item.startsWith(u'@') ? u'@' + item : item);
    return items.isEmpty() ? u"@Invalid()"_s : items.join(", "_L1);
}

QByteArray iniText(const QVariantMap &values)
{
    QMap<QByteArray, QByteArray> sections;
    for (const auto &[key, value] : keyValues(values)) {
        const QByteArray path = key.toLatin1().toPercentEncoding("/");
        const qsizetype slash = path.indexOf('/');
        sections[slash < 0 ? "General"_ba : path.first(slash)] +=
            path.sliced(slash + 1).replace('/', '\\') + '=' + iniValue(value).toUtf8() + '\n';
    }
    QByteArrayList texts;
    for (const auto &[name, lines] : keyValues(sections))
        texts.append('[' + name + "]\n" + lines);
    return texts.join('\n');
}

} // namespace

SettingsStore::SettingsStore(const QString &file)
    : m_file(file)
{
    if (const Result<QVariantMap> stored = readIni(file))
        m_values = *stored;
    else
        m_error = tr("Default settings are used. %1").arg(stored.error().detail);
    m_isUnreadable = !m_error.isEmpty();
    m_saveTimer.setSingleShot(true);
    connect(&m_saveTimer, &QTimer::timeout, this, &SettingsStore::save);
}

SettingsStore::~SettingsStore()
{
    blockSignals(true);
    if (!save())
        qWarning("%s", qUtf8Printable(m_error));
}

void SettingsStore::set(const QString &key, const QVariant &value)
{
    if (m_values.contains(key) && iniValue(m_values.value(key)) == iniValue(value))
        return;
    const bool wasInvalid = m_values.contains(key) && !this->value(key).isValid();
    change([key, value](QVariantMap &values) { values.insert(key, value); });
    Q_EMIT changed(key);
    if (wasInvalid && m_declared.contains(key))
        Q_EMIT errorChanged();
}

void SettingsStore::change(const Edit &edit)
{
    edit(m_values);
    m_unsaved.append(edit);
    m_saveTimer.start();
}

void SettingsStore::reload(const QString &key)
{
    if (const auto stored = readIni(m_file); m_unsaved.isEmpty() && stored && stored->contains(key))
        m_values.insert(key, stored->value(key));
}

QVariant SettingsStore::typedValue(const QString &key) const
{
    QVariant value = m_values.value(key);
    const QMetaType type = m_declared.value(key).type;
    if (type.id() == QMetaType::Bool) {
        const std::optional<bool> isTrue = parseBoolean(value.toString());
        return isTrue ? *isTrue : QVariant();
    }
    // Qt would drop the upper bits of a number that is too large for an int.
    const bool isInt = type.id() == QMetaType::Int;
    return value.convert(isInt ? QMetaType::fromType<qint64>() : type) ? value : QVariant();
}

bool SettingsStore::isOutOfRange(const QString &key) const
{
    const QVariant value = typedValue(key);
    const auto [type, range] = m_declared.value(key);
    return value.isValid()
           && ((type.id() == QMetaType::Int
                && (value.toLongLong() < range.min || value.toLongLong() > range.max))
               || (!range.choices.isEmpty() && !range.choices.contains(value.toString())));
}

QVariant SettingsStore::value(const QString &key) const
{
    return isOutOfRange(key) ? QVariant() : typedValue(key);
}

bool SettingsStore::isUnknown(const QString &key) const
{
    // Their keys are generated, or belong to the first release.
    static const QRegularExpression openGroups(
        u"^(views/(kept|.*/)|(clusters|registries|notifications|shortcuts|browser|instances|window)/)"_s);
    return !m_declared.contains(key) && !key.contains(openGroups);
}

bool SettingsStore::isUnclear(const QString &key) const
{
    if (m_values.contains(key))
        return !typedValue(key).isValid();
    const auto stem = [](const QString &path) { return path.section(u'/', -1).left(2).toLower(); };
    return m_isUnreadable
           || std::any_of(m_values.keyBegin(), m_values.keyEnd(), [&](const QString &other) {
                  return isUnknown(other)
                         && (stem(other) == stem(key)
                             || other.startsWith(key.section(u'/', 0, 0), Qt::CaseInsensitive));
              });
}

QStringList SettingsStore::problems() const
{
    constexpr qsizetype maxProblems = 5;
    const QString file = QDir::toNativeSeparators(m_file);
    QStringList problems(m_error.isEmpty() ? 0 : 1, m_error);
    for (auto key = m_values.keyBegin(); key != m_values.keyEnd() && problems.size() < maxProblems;
         ++key) {
        const auto [type, range] = m_declared.value(*key);
        if (isUnknown(*key))
            problems +=
                tr("%1: there is no setting %2. Correct or remove it.").arg(file, quotable(*key));
        else if (value(*key).isValid())
            continue;
        else if (!range.choices.isEmpty())
            problems += tr("%1: %2 must be one of %3.").arg(file, *key, range.choices.join(u", "));
        else if (type.id() == QMetaType::Bool)
            problems += tr("%1: %2 must be true or false.").arg(file, *key);
        else if (type.id() == QMetaType::Int)
            problems +=
                tr("%1: %2 must be a whole number from %3 to %4.")
                    .arg(file, *key, QString::number(range.min), QString::number(range.max));
        else if (type.id() == QMetaType::QString)
            problems += tr("%1: put the value of %2 in double quotes.").arg(file, *key);
    }
    return problems;
}

bool SettingsStore::save()
{
    if (m_unsaved.isEmpty())
        return true;
    QString error = withFileLock(m_file, [this] { return write(); });
    if (error.isEmpty())
        m_unsaved.clear();
    else
        error = tr("Settings were not saved. %1").arg(error);
    if (std::exchange(m_error, error) != error)
        Q_EMIT errorChanged();
    return error.isEmpty();
}

QString SettingsStore::write() const
{
    const auto stored = readIni(m_file);
    if (!stored)
        return stored.error().detail;
    QVariantMap values = *stored;
    for (const Edit &edit : m_unsaved)
        edit(values);
    const QByteArray text = iniText(values);
    if (text == iniText(*stored))
        return {};
    const QDateTime before = QFileInfo(m_file).lastModified();
    if (QString error = saveFile(m_file, text); !error.isEmpty())
        return error;
    // QSettings caches a file by size and time, so two versions must not share a clock tick.
    if (QFile file(m_file); before.isValid() && QFileInfo(m_file).lastModified() <= before
                            && file.open(QFile::ReadOnly))
        file.setFileTime(before.addMSecs(1), QFile::FileModificationTime);
    return {};
}

} // namespace EtcdRegistry
