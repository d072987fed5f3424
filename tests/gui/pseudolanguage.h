// SPDX-License-Identifier: MIT
#pragma once

#include <QTranslator>

namespace EtcdRegistry {

/// A language for developers: it accents the letters of every text, makes the text at least a third
/// longer and puts it between brackets. So a window shows which texts can't be translated, which
/// are glued from pieces, and which have too little room. Placeholders, tags, mnemonics and the
/// patterns of files stay as they are.
class PseudoLanguage : public QTranslator
{
    Q_OBJECT
public:
    using QTranslator::QTranslator;

    static constexpr QChar begin = u'\u27e6', end = u'\u27e7'; ///< the brackets

    QString translate(const char *context, const char *sourceText, const char *disambiguation,
                      int n) const override;
    bool isEmpty() const override { return false; }
};

} // namespace EtcdRegistry
