// SPDX-License-Identifier: MIT
#include "gui/widgets/namefitter.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/items/tablemodel.h"
#include "model/rows/registrytitles.h"

#include <QFont>
#include <QtMath>

namespace EtcdRegistry {

/// The place, then shorter forms without its first levels: "… / shop / eu". Each differs from the
/// same form of the other places.
static QStringList distinctFormsOf(const QString &place, const QStringList &places)
{
    QStringList forms{place};
    for (qsizetype cut = place.indexOf(placeSeparator); cut >= 0;
         cut = place.indexOf(placeSeparator, cut + 1)) {
        const QString end = place.sliced(cut);
        const auto hasSameEnd = [&](const QString &other) {
            return other != place && other.endsWith(end);
        };
        if (std::ranges::any_of(places, hasSameEnd))
            break;
        forms += QString(u'…' + end);
    }
    return forms;
}

NameFitter::Texts NameFitter::textsOf(const QModelIndex &index)
{
    const QVariant shown = index.data(TableModel::ShownRole);
    return {(shown.isValid() ? shown : index.data()).toString(),
            index.data(TableModel::PlaceRole).toString()};
}

int NameFitter::widthOf(const Texts &texts, const QFont &font)
{
    const int name = qCeil(Theme::textWidth(font, texts.name));
    if (texts.place.isEmpty())
        return name;
    return name + Measures::gap() + qCeil(Theme::textWidth(Theme::smallFont(font), texts.place));
}

NameFitter::Texts NameFitter::fitted(const QModelIndex &index, const QFont &font, int width)
{
    Texts texts = textsOf(index);
    if (widthOf(texts, font) <= width)
        return texts;
    const Neighbours &neighbours = neighboursOf(index);
    return fitted(texts, font, width, neighbours.names, neighbours.places.value(texts.name));
}

NameFitter::Texts NameFitter::fitted(Texts texts, const QFont &font, int width,
                                     const Shortener &names, const QStringList &places)
{
    if (widthOf(texts, font) <= width)
        return texts;
    if (texts.place.isEmpty())
        return {Theme::shortened(font, texts.name, width, names), {}};

    const QStringList forms = distinctFormsOf(texts.place, places);
    const QFont small = Theme::smallFont(font);
    // The name comes first, unless only the place tells the row from another one.
    const bool hasNamesake = places.size() > 1;
    int reserved = Measures::gap() + qCeil(Theme::textWidth(small, forms.constLast()));
    if (hasNamesake)
        reserved = std::min(reserved, width / 2);
    else if (reserved > width / 3)
        reserved = 0;
    texts.name = Theme::shortened(font, texts.name, width - reserved, names);

    const int room = width - widthOf({texts.name, {}}, font) - Measures::gap();
    const auto form = std::ranges::find_if(
        forms, [&](const QString &each) { return Theme::textWidth(small, each) <= room; });
    if (form != forms.end())
        texts.place = *form;
    else if (hasNamesake || room >= Measures::characters(10))
        texts.place = Theme::shortened(small, texts.place, room, Shortener(places));
    else
        texts.place.clear();
    return texts;
}

const NameFitter::Neighbours &NameFitter::neighboursOf(const QModelIndex &index)
{
    const QAbstractItemModel *model = index.model();
    if (m_model != model) {
        m_model = model;
        const auto forget = [this] { m_neighbours.clear(); };
        connect(model, &QAbstractItemModel::rowsInserted, this, forget);
        connect(model, &QAbstractItemModel::rowsRemoved, this, forget);
        connect(model, &QAbstractItemModel::columnsRemoved, this, forget);
        connect(model, &QAbstractItemModel::layoutChanged, this, forget);
        connect(model, &QAbstractItemModel::dataChanged, this, forget);
        connect(model, &QAbstractItemModel::modelReset, this, forget);
        forget();
    }
    constexpr int blockSize = 150; // a row is compared with at least that many above and below it
    const int block = index.row() / blockSize;
    const auto [found, isNew] =
        m_neighbours.try_emplace({index.internalId(), index.column(), block});
    Neighbours &neighbours = found->second;
    if (!isNew)
        return neighbours;
    const QModelIndex parent = index.parent();
    const int end = std::min((block + 2) * blockSize, model->rowCount(parent));
    for (int row = std::max(block - 1, 0) * blockSize; row < end; ++row) {
        const Texts texts = textsOf(model->index(row, index.column(), parent));
        if (QStringList &places = neighbours.places[texts.name]; !places.contains(texts.place))
            places += texts.place;
    }
    neighbours.names = Shortener(neighbours.places.keys());
    return neighbours;
}

} // namespace EtcdRegistry
