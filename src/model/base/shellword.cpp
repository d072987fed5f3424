// SPDX-License-Identifier: MIT
#include "model/base/shellword.h"

#include "base/plaintext.h"
#include "platform/shell.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QString shellQuoted(const QString &text)
{
    QString word = u"'"_s;
    for (qsizetype i = 0, size = 0; i < text.size(); i += size) {
        const char32_t c = characterAt(text, i);
        size = QChar::requiresSurrogates(c) ? 2 : 1;
        const QStringView character = QStringView(text).sliced(i, size);
        const bool isSafe = !Platform::isUnsafeInQuotes(c);
        if (c == U'\'' && isSafe) {
            word += u"'\\''"_s;
        } else if (c == U'\\') { // which fish takes for an escape in single quotes, too
            word += u"'\"\\\\\"'"_s;
        } else if (c == U'\n') { // which $(printf) would drop
            word += isSafe ? u"\n"_s : u"'$'\\n''"_s;
        } else if (isPlain(c) && isSafe) {
            word += character;
        } else {
            word += u"'\"$(printf '"_s;
            const QByteArray bytes = character.toUtf8();
            for (const char byte : bytes)
                word += u'\\' + QString::number(uchar(byte), 8).rightJustified(3, u'0');
            word += u"')\"'"_s;
        }
    }
    return word + u'\'';
}

QString shellWord(const QString &text)
{
    static const QRegularExpression plain(uR"(\A[A-Za-z0-9_./][A-Za-z0-9_./:@-]*\z)"_s);
    return text.contains(plain) ? text : shellQuoted(text);
}

} // namespace EtcdRegistry
