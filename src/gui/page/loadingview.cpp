// SPDX-License-Identifier: MIT
#include "gui/page/loadingview.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/signlabel.h"
#include "gui/widgets/tableview.h"
#include "model/rows/rowoverlay.h"

#include <QAbstractTableModel>
#include <QBoxLayout>
#include <QFrame>
#include <QProgressBar>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

class PreviewModel : public QAbstractTableModel
{
public:
    enum Column { NameSpace, Service, Address, Columns };

    using QAbstractTableModel::QAbstractTableModel;

    void setInstances(const QList<InstancePtr> &instances)
    {
        if (instances == m_instances)
            return;
        beginResetModel();
        m_instances = instances;
        endResetModel();
    }

    bool hasNameSpaces() const
    {
        return std::ranges::any_of(
            m_instances, [](const InstancePtr &each) { return !each->nameSpace.isEmpty(); });
    }

    int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_instances.size());
    }

    int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : Columns;
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (role != Qt::DisplayRole)
            return {};
        const Instance &instance = *m_instances.at(index.row());
        return index.column() == Address
                   ? addressText(instance)
                   : plainLine(index.column() == Service ? instance.service : instance.nameSpace);
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
            return {};
        return section == NameSpace ? LoadingView::tr("Namespace")
               : section == Service ? LoadingView::tr("Service")
                                    : LoadingView::tr("Address");
    }

private:
    QList<InstancePtr> m_instances;
};

LoadingView::LoadingView(QWidget *parent)
    : QWidget(parent)
    , m_model(new PreviewModel(this))
    , m_table(new TableView)
    , m_message(new SignLabel)
    , m_progress(new QProgressBar)
    , m_cancel(new QPushButton(tr("Cancel")))
{
    m_table->setObjectName(u"preview"_s);
    m_table->setAccessibleName(tr("First instances"));
    m_table->setModel(m_model);
    m_table->setSortingEnabled(false);
    m_table->setItemDelegate(new RowDelegate(m_table));
    m_table->setSelectionMode(QAbstractItemView::NoSelection);
    m_table->setColumnWidths({24, 36, 48});
    m_message->setSign(InstanceState::Unchecked);
    m_progress->setAccessibleName(tr("Loading progress"));
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(Measures::characters(30));
    QPalette colors; // the theme's highlight is too pale for a bar
    colors.setColor(QPalette::Highlight, Theme::color(Theme::Role::Accent, palette()));
    m_progress->setPalette(colors);
    connect(m_cancel, &QPushButton::clicked, this, &LoadingView::cancelRequested);

    auto *bar = new QFrame;
    bar->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    auto *row = new QHBoxLayout(bar);
    row->setContentsMargins(Measures::wideGap(), Measures::gap(), Measures::wideGap(),
                            Measures::gap());
    row->setSpacing(Measures::wideGap());
    row->addWidget(m_message, 1, Qt::AlignVCenter);
    row->addWidget(m_progress);
    row->addWidget(m_cancel);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(bar);
    layout->addWidget(m_table, 1);
    setTabOrder(m_table, m_cancel); // a stray key press must not cancel
}

void LoadingView::setProgress(RegistryId registry, const LoadProgress &progress)
{
    m_registries.insert(registry, progress);
    refresh();
}

void LoadingView::endProgress(RegistryId registry)
{
    m_registries.remove(registry);
    refresh();
}

void LoadingView::refresh()
{
    if (!isLoading())
        return;
    LoadProgress all;
    for (const LoadProgress &each : std::as_const(m_registries)) {
        all.received += each.received;
        all.total += each.total;
        all.preview += each.preview;
    }
    m_model->setInstances(all.preview);
    m_table->setColumnHidden(PreviewModel::NameSpace, !m_model->hasNameSpaces());
    // A full bar would look finished, and the total is a lower bound.
    m_progress->setRange(0, int(std::max(all.total, all.received + 1)));
    m_progress->setValue(int(all.received));
    const QString text =
        m_table->isHidden()
            ? tr("Loading another registry: %L1 of %L2 keys. Its instances are not shown or "
                 "counted yet.")
            : tr("Loading: %L1 of %L2 keys. Only the first instances are shown, without states.");
    m_message->setText(text.arg(all.received).arg(all.total));
}

void LoadingView::setPreviewVisible(bool isVisible)
{
    m_table->setVisible(isVisible);
    refresh();
}

void LoadingView::setCancellable(bool isCancellable)
{
    m_cancel->setVisible(isCancellable);
}

} // namespace EtcdRegistry
