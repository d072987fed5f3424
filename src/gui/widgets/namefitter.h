// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/shortener.h"

#include <QHash>
#include <QObject>
#include <QPointer>

#include <map>
#include <tuple>

class QAbstractItemModel;
class QFont;
class QModelIndex;

namespace EtcdRegistry {

/// Fits a name and its place into a cell, so that it still differs from the names and places in the
/// rows around it. It reads those only when a text does not fit. GUI thread only.
class NameFitter : public QObject
{
    Q_OBJECT
public:
    struct Texts
    {
        QString name;
        QString place;
    };

    static Texts textsOf(const QModelIndex &index);            ///< in full
    static int widthOf(const Texts &texts, const QFont &font); ///< in pixels

    /// `names`: of all rows. `places`: of those with the same name.
    static Texts fitted(Texts texts, const QFont &font, int width, const Shortener &names,
                        const QStringList &places);

    Texts fitted(const QModelIndex &index, const QFont &font, int width);

private:
    struct Neighbours
    {
        Shortener names;
        QHash<QString, QStringList> places; ///< by name
    };

    const Neighbours &neighboursOf(const QModelIndex &index);

    QPointer<const QAbstractItemModel> m_model;
    /// By parent, column and block of rows.
    std::map<std::tuple<quintptr, int, int>, Neighbours> m_neighbours;
};

} // namespace EtcdRegistry
