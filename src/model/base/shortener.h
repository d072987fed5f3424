// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include <functional>

namespace EtcdRegistry {

/// Shortens the texts of a column so that they still differ: it drops the parts that they share.
/// A port stays whole. A value; any thread.
class Shortener
{
public:
    /// What to keep besides the differences.
    enum class Keep : quint8 { Ends, Start };
    using Fits = std::function<bool(const QString &)>;

    Shortener() = default;
    explicit Shortener(QStringList texts);

    /// The longest form of `text` that fits. If none does, the shortest that is still distinct.
    QString shortened(const QString &text, const Fits &fits, Keep keep = Keep::Ends) const;

private:
    QList<qsizetype> differencesOf(const QString &text) const;

    QStringList m_texts; ///< sorted, without duplicates
};

} // namespace EtcdRegistry
