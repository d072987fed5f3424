// SPDX-License-Identifier: MIT
#include "model/base/markdown.h"

#include "base/plaintext.h"

#include <QRegularExpression>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString markdownText(const QString &raw)
{
    static const QRegularExpression special(uR"([\\`*_\[\]<>|~&#!@$]|:(?=//)|(?<=www)\.)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    QString text = plainText(raw);
    qsizetype added = 0;
    for (const QRegularExpressionMatch &match : special.globalMatch(QString(text)))
        text.insert(match.capturedStart() + added++, u'\\');
    return text;
}

} // namespace EtcdRegistry
