// SPDX-License-Identifier: MIT
#include "gui/actions/palette.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "model/base/fuzzymatch.h"
#include "model/items/tablemodel.h"

#include <QCoreApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

Palette::Palette(const QList<PaletteEntry> &entries, QWidget *parent)
    : QDialog(parent, Qt::Dialog | Qt::FramelessWindowHint) // Qt::Popup hinders input methods
    , m_field(new QLineEdit)
    , m_list(new QTreeWidget)
    , m_hint(new QLabel)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Find anything"));
    append(entries);

    m_field->setPlaceholderText(tr("A service, host, action, connection or setting"));
    m_field->setAccessibleName(tr("Name"));
    m_list->setAccessibleName(tr("Search results"));
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setFocusPolicy(Qt::NoFocus); // the field passes it the keys that it has no use for
    m_list->setItemDelegate(new RowDelegate(m_list));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    m_list->ensurePolished(); // so that frameWidth() is right
    m_hint->setObjectName(u"paletteHint"_s);
    m_hint->setForegroundRole(QPalette::PlaceholderText);
    m_hint->setWordWrap(true);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &Palette::showHint);
    connect(m_field, &QLineEdit::textChanged, this, &Palette::search);
    connect(m_field, &QLineEdit::returnPressed, this, &Palette::choose);
    connect(m_list, &QTreeWidget::itemClicked, this, &Palette::choose);

    auto *card = new QFrame;
    card->setObjectName(u"paletteCard"_s);
    card->setProperty("card", true);
    Measures::withoutGaps(new QVBoxLayout(this))->addWidget(card);
    auto *layout = new QVBoxLayout(card);
    Measures::fitDialog(*layout);
    layout->addWidget(m_field);
    layout->addWidget(m_list);
    layout->addWidget(m_hint);
    search({});
    if (parent) {
        QWidget *window = parent->window();
        move(window->mapToGlobal(
            QPoint((window->width() - width()) / 2,
                   std::clamp(window->height() - height(), 0, Measures::units(80)))));
    }
}

void Palette::append(const QList<PaletteEntry> &entries)
{
    m_entries += entries;
    for (const PaletteEntry &entry : entries)
        m_searched.emplaceBack(
            (entry.searchedName.isEmpty() ? entry.name : entry.searchedName).toLower(),
            entry.place.toLower() + u' ' + entry.synonyms.join(u' '));
}

void Palette::addEntries(const QFuture<QList<PaletteEntry>> &entries)
{
    if (entries.isFinished())
        return append(entries.result());
    ++m_pendingLists;
    entries | then(this, [this](const QList<PaletteEntry> &more) {
        append(more);
        const bool wasChosen = m_choosesWhenFound;
        if (--m_pendingLists > 0 || m_field->text().isEmpty())
            return;
        search(m_field->text());
        if (wasChosen)
            choose();
    });
}

/// The best match may be yet to come, so none is shown.
bool Palette::isWaiting() const
{
    return m_pendingLists > 0 && !m_field->text().isEmpty();
}

bool Palette::event(QEvent *event)
{
    if (event->type() == QEvent::WindowDeactivate && isVisible())
        reject();
    return QDialog::event(event);
}

void Palette::search(const QString &text)
{
    constexpr int maxRows = 12;
    constexpr size_t maxFound = 50;
    const QStringList words = text.toLower().replace(u'/', u' ').split(u' ', Qt::SkipEmptyParts);
    std::vector<std::pair<int, int>> found; // the negative score, so that the best come first
    m_choosesWhenFound = false;
    for (int i = 0, count = isWaiting() ? 0 : int(m_entries.size()); i < count; ++i) {
        const PaletteEntry &entry = m_entries.at(i);
        int score = wordsScore(words, m_searched.at(i).first, m_searched.at(i).second);
        for (const QString &synonym : entry.synonyms) {
            if (synonym.startsWith(words.join(u' ')))
                score = std::max(score, wordsScore(words, synonym, {}));
        }
        if (score > 0)
            found.emplace_back(-score, i);
    }
    const auto isLoose = [](const auto &each) { return isLooseFit(-each.first); };
    if (!std::ranges::all_of(found, isLoose))
        std::erase_if(found, isLoose);
    const auto isPlace = [this](const auto &each) {
        return std::holds_alternative<PageScope>(m_entries.at(each.second).target);
    };
    if (!words.isEmpty() && std::ranges::any_of(found, isPlace)) {
        for (auto &[rank, i] : found)
            rank += m_entries.at(i).writes ? std::numeric_limits<int>::max() : 0;
    }
    const auto shown = found.begin() + std::ptrdiff_t(std::min(found.size(), maxFound));
    std::ranges::partial_sort(found, shown);
    m_list->clear();
    for (auto each = found.begin(); each != shown; ++each) {
        const PaletteEntry &entry = m_entries.at(each->second);
        auto *item =
            new QTreeWidgetItem(m_list, {plainLine(entry.name), plainText(entry.note, 48)});
        item->setData(0, Qt::UserRole, each->second);
        item->setData(0, TableModel::NameRole, true);
        item->setData(0, TableModel::PlaceRole, plainLine(entry.place));
        item->setData(0, TableModel::SignRole, entry.sign ? int(*entry.sign) : -1);
        item->setData(0, Qt::AccessibleDescriptionRole,
                      plainLine(QStringList{entry.place, entry.note}.join(u", ")));
        item->setForeground(1, palette().placeholderText());
        item->setTextAlignment(1, Qt::AlignRight | Qt::AlignVCenter);
    }
    m_list->setCurrentItem(m_list->topLevelItem(0));
    m_list->setVisible(!found.empty());
    m_list->setFixedHeight(2 * m_list->frameWidth()
                           + std::min(int(found.size()), maxRows) * Measures::rowHeight());
    showHint();
}

const PaletteEntry *Palette::current() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item ? &m_entries.at(item->data(0, Qt::UserRole).toInt()) : nullptr;
}

void Palette::showHint()
{
    const PaletteEntry *entry = current();
    m_hint->setText(isWaiting() ? tr("Searching...")
                    : !entry    ? tr("Nothing found. Try fewer words, or search in Keys.")
                    : !entry->refusal.isEmpty() ? entry->refusal
                    : entry->writes             ? tr("Enter runs it. It asks before it writes.")
                    : std::holds_alternative<QAction *>(entry->target) ? tr("Enter runs it.")
                                                                       : tr("Enter opens it."));
    m_field->setAccessibleDescription(m_hint->text());
    m_hint->parentWidget()->layout()->activate(); // or the dialog keeps its minimum height
    layout()->activate();
    Measures::resizeOnScreen(*this, 112);
}

void Palette::keyPressEvent(QKeyEvent *event)
{
    if (m_isPassing)
        return;
    const QScopedValueRollback passing(m_isPassing, true);
    switch (event->key()) {
    case Qt::Key_Up:
    case Qt::Key_Down:
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
        QCoreApplication::sendEvent(m_list, event);
        break;
    default:
        QDialog::keyPressEvent(event);
    }
}

void Palette::choose()
{
    m_choosesWhenFound = isWaiting();
    if (!current() || !current()->refusal.isEmpty())
        return;
    const PaletteEntry::Target target = current()->target;
    accept();
    Q_EMIT chosen(target);
}

} // namespace EtcdRegistry
