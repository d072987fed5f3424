// SPDX-License-Identifier: MIT
#include "gui/actions/palette.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "model/base/fuzzymatch.h"

#include <QCoreApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

constexpr int matchesShown = 12;
constexpr size_t mostFound = 50;

Palette::Palette(const QList<PaletteEntry> &entries, QWidget *parent)
    : QDialog(parent, Qt::Dialog | Qt::FramelessWindowHint) // Qt::Popup hinders input methods
    , m_entries(entries)
    , m_field(new QLineEdit)
    , m_list(new QTreeWidget)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Find anything"));
    for (const PaletteEntry &entry : entries)
        m_names.append(entry.text.toLower());

    m_field->setPlaceholderText(tr("An action, service, namespace, connection or setting"));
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
    m_list->setFixedHeight(2 * m_list->frameWidth() + matchesShown * Measures::rowHeight());
    connect(m_field, &QLineEdit::textChanged, this, &Palette::search);
    connect(m_field, &QLineEdit::returnPressed, this, &Palette::choose);
    connect(m_list, &QTreeWidget::itemClicked, this, &Palette::choose);

    auto *card = new QFrame;
    card->setProperty("card", true);
    Measures::withoutGaps(new QVBoxLayout(this))->addWidget(card);
    auto *layout = new QVBoxLayout(card);
    Measures::fitDialog(*layout);
    layout->addWidget(m_field);
    layout->addWidget(m_list);
    Measures::resizeOnScreen(*this, 112);
    if (parent) {
        const QWidget *window = parent->window();
        move(window->mapToGlobal(
            QPoint((window->width() - width()) / 2,
                   std::clamp(window->height() - height(), 0, Measures::units(80)))));
    }
    search({});
}

bool Palette::event(QEvent *event)
{
    if (event->type() == QEvent::WindowDeactivate && isVisible())
        reject();
    return QDialog::event(event);
}

void Palette::search(const QString &text)
{
    const QString wanted = text.simplified().toLower();
    std::vector<std::pair<int, int>> found; // the negative score, so that the best come first
    for (int i = 0; i < int(m_names.size()); ++i) {
        int score = fuzzyScore(wanted, m_names.at(i));
        for (const QString &synonym : m_entries.at(i).synonyms) {
            if (synonym.startsWith(wanted))
                score = std::max(score, fuzzyScore(wanted, synonym));
        }
        if (score > 0)
            found.emplace_back(wanted.isEmpty() ? 0 : -score, i);
    }
    const auto shown = found.begin() + std::ptrdiff_t(std::min(found.size(), mostFound));
    std::ranges::partial_sort(found, shown);
    m_list->clear();
    for (auto each = found.begin(); each != shown; ++each) {
        const PaletteEntry &entry = m_entries[each->second];
        auto *item =
            new QTreeWidgetItem(m_list, {plainLine(entry.text), plainText(entry.kind, 48)});
        item->setData(0, Qt::UserRole, each->second);
        item->setTextAlignment(1, Qt::AlignRight | Qt::AlignVCenter);
    }
    m_list->setCurrentItem(m_list->topLevelItem(0));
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
    const QTreeWidgetItem *item = m_list->currentItem();
    if (!item)
        return;
    const PaletteEntry::Target target = m_entries[item->data(0, Qt::UserRole).toInt()].target;
    accept();
    Q_EMIT chosen(target);
}

} // namespace EtcdRegistry
