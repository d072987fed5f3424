// SPDX-License-Identifier: MIT
#include "model/document/documentsource.h"

#include "base/json.h"
#include "base/kubernetesvalue.h"
#include "base/plaintext.h"
#include "model/base/linediff.h"

#include <QCoreApplication>
#include <QLocale>
#include <QSet>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct DocumentSourceText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::DocumentSource)
};

constexpr qsizetype hexPartSize = 4096;

/// What is not UTF-8 becomes replacement characters, and control characters are written as \x01.
QString escapedText(QByteArray bytes)
{
    const QString text = QString::fromUtf8(bytes.replace("\r\n", "\n"));
    QString result;
    for (const QChar c : text) {
        if (c.category() == QChar::Other_Control && c != u'\n' && c != u'\t')
            result += "\\x"_L1 + QString::number(c.unicode(), 16).rightJustified(2, u'0');
        else
            result += c;
    }
    return plainLines(result, wholeText, Secrets::Shown);
}

QString hexDump(const QByteArray &bytes, int part)
{
    constexpr qsizetype lineSize = 16;
    QByteArrayList lines;
    const qsizetype end = std::min(bytes.size(), (part + 1) * hexPartSize);
    for (qsizetype at = part * hexPartSize; at < end; at += lineSize) {
        QByteArray line = bytes.mid(at, lineSize);
        const QByteArray digits = line.toHex(' ').leftJustified(3 * lineSize + 1);
        std::ranges::replace_if(
            line, [](uchar c) { return c < ' ' || c > '~'; }, '.');
        lines += QByteArray::number(at, 16).rightJustified(6, '0') + "  " + digits + line;
    }
    return QString::fromLatin1(lines.join('\n'));
}

DocumentText readableText(const QByteArray &value, bool indents)
{
    constexpr qsizetype maxIndentedLines = 100'000;
    qsizetype maxLength = 2'000'000;
    const bool isJson = indents && !Json::fault(value);
    QString text;
    if (!isJson) {
        text = escapedText(value);
    } else if (const QByteArray indented = Json::indented(value);
               indented.count('\n') <= maxIndentedLines) {
        maxLength += std::max<qsizetype>(indented.size() - value.size(), 0);
        text = QString::fromUtf8(plainJson(indented));
    } else {
        text = QString::fromUtf8(plainJson(Json::compact(value)));
    }
    if (text.size() > maxLength) {
        const QString note =
            DocumentSourceText::tr("Truncated. Copy the document to get all %1 characters.")
                .arg(QLocale().toString(text.size()));
        text = text.first(maxLength) + u"\n\u2026\n"_s + note;
    }
    return {text, isJson ? DocumentText::Kind::Json : DocumentText::Kind::Text};
}

/// A changed secret makes a removed and an added line that look the same.
DocumentText changesText(const QList<DiffLine> &lines, bool masks)
{
    QSet<QString> added;
    for (const DiffLine &line : lines) {
        if (masks && line.kind == DiffLine::Kind::Added && line.text.contains("***"_L1))
            added.insert(line.text);
    }
    QStringList texts;
    QList<int> numbers;
    for (const DiffLine &line : lines) {
        texts += line.marked();
        numbers += line.number;
        if (line.kind == DiffLine::Kind::Removed && added.contains(line.text))
            texts.last() += u"    "_s + DocumentSourceText::tr("(changes)");
    }
    DocumentText text(texts.join(u'\n'), DocumentText::Kind::Changes);
    text.setLineNumbers(numbers);
    return text;
}

RenderedDocument renderChanges(const QByteArray &before, const DocumentSource &source, bool masks)
{
    const QByteArray &after = source.value;
    const auto isSecret = [&](const QByteArray &value) {
        return maskValue(value, source.name) != value;
    };
    const auto isSecretByName = [&](const QByteArray &value) {
        return !source.name.isEmpty() && maskValue(value, source.name) != maskValue(value);
    };
    if (before == after)
        return {{DocumentSourceText::tr("The value is unchanged."), DocumentText::Kind::Changes}};
    const QList<DiffLine> lines =
        masks && (isSecretByName(before) || isSecretByName(after))
            ? lineDiff("*** #1", "*** #2")
            : lineDiff(before, after, masks ? Secrets::Masked : Secrets::Shown, source.context);
    return {changesText(lines, masks),
            source.secrets == Secrets::Masked && (isSecret(before) || isSecret(after))};
}

} // namespace

RenderedDocument renderDocument(const DocumentSource &source, bool reveals)
{
    const bool mayMask = source.secrets == Secrets::Masked;
    if (mayMask && !reveals
        && (isKubernetesValue(source.value)
            || isKubernetesValue(source.before.value_or(QByteArray())))) {
        return {{DocumentSourceText::tr("Kubernetes's values are hidden, because they may contain "
                                        "secrets."),
                 DocumentText::Kind::Changes},
                true};
    }
    if (source.before)
        return renderChanges(*source.before, source, mayMask && !reveals);
    const QByteArray masked = mayMask ? maskValue(source.value, source.name) : source.value;
    const QByteArray &value = reveals ? source.value : masked;
    const bool hasSecrets = masked != source.value;
    if (source.format != DocumentSource::Format::Hex)
        return {readableText(value, source.format == DocumentSource::Format::Json), hasSecrets};
    const int parts = int(std::max<qsizetype>((value.size() + hexPartSize - 1) / hexPartSize, 1));
    return {{hexDump(value, std::min(source.hexPart, parts - 1)), DocumentText::Kind::Hex},
            hasSecrets,
            parts};
}

DocumentSource::Format bestFormat(const QByteArray &value)
{
    using Format = DocumentSource::Format;
    const auto isControl = [](uchar c) { return c < ' ' && c != '\n' && c != '\r' && c != '\t'; };
    if (!QByteArrayView(value).isValidUtf8() || std::ranges::any_of(value, isControl))
        return Format::Hex;
    return Json::fault(value) ? Format::Text : Format::Json;
}

QString fieldToCopy(QStringView json)
{
    const QByteArray raw = json.toUtf8();
    if (Json::fault(raw))
        return clipboardValue(json.toString());
    if (!raw.startsWith('"'))
        return QString::fromUtf8(plainJson(Json::indented(raw)));
    // A text that can't be one plain line stays a JSON string, so that nothing of it is lost.
    const QString text = Json::text(raw);
    return plainText(text, wholeText, Secrets::Shown) == text ? clipboardValue(text)
                                                              : QString::fromUtf8(plainJson(raw));
}

} // namespace EtcdRegistry
