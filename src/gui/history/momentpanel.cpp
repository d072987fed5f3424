// SPDX-License-Identifier: MIT
#include "gui/history/momentpanel.h"

#include "base/plaintext.h"
#include "gui/document/documentview.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/rowdelegate.h"
#include "layout/semantics.h"
#include "model/items/tablemodel.h"
#include "model/rows/registrytitles.h"

#include <QHeaderView>
#include <QPainter>
#include <QSplitter>
#include <QTreeView>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// Services, and their instances below them. An instance's internal ID is its service's row plus 1.
class PastInstancesModel : public QAbstractItemModel
{
public:
    enum Column { Name, Version, ColumnCount };

    using QAbstractItemModel::QAbstractItemModel;
    using QObject::parent;

    void setInstances(QList<Instance> instances, const RegistryTitles &titles)
    {
        beginResetModel();
        m_instances = std::move(instances);
        m_firsts.clear();
        for (qsizetype i = 0; i < m_instances.size(); ++i) {
            if (i > 0 && ServiceId::of(m_instances.at(i)) == ServiceId::of(m_instances.at(i - 1)))
                continue;
            m_firsts.append(i);
        }
        m_firsts.append(m_instances.size());
        m_titles = titles;
        endResetModel();
    }

    bool isServiceName(const QModelIndex &index) const
    {
        return index.isValid() && index.column() == Name && !instanceAt(index);
    }
    ServiceId serviceAt(int row) const { return ServiceId::of(m_instances.at(m_firsts.at(row))); }
    const Instance *instanceAt(const QModelIndex &index) const
    {
        return index.internalId() == 0
                   ? nullptr
                   : &m_instances.at(m_firsts.at(qsizetype(index.internalId()) - 1) + index.row());
    }

    QModelIndex index(int row, int column, const QModelIndex &parent) const override
    {
        return hasIndex(row, column, parent)
                   ? createIndex(row, column, quintptr(qsizetype(parent.row()) + 1))
                   : QModelIndex();
    }
    QModelIndex parent(const QModelIndex &child) const override
    {
        return child.internalId() == 0 ? QModelIndex()
                                       : createIndex(int(child.internalId()) - 1, 0);
    }
    int rowCount(const QModelIndex &parent) const override
    {
        if (!parent.isValid())
            return int(m_firsts.size()) - 1;
        return parent.internalId() != 0 || parent.column() != 0
                   ? 0
                   : int(m_firsts.at(parent.row() + 1) - m_firsts.at(parent.row()));
    }
    int columnCount(const QModelIndex &) const override { return ColumnCount; }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if ((role == Qt::ToolTipRole || role == Qt::AccessibleTextRole) && isServiceName(index))
            return m_titles.placeAndName(serviceAt(index.row()));
        if (role == TableModel::PlaceRole && isServiceName(index))
            return m_titles.place(serviceAt(index.row()));
        if (role == TableModel::NameRole)
            return true;
        if (role != Qt::DisplayRole || !index.isValid())
            return {};
        if (const Instance *instance = instanceAt(index))
            return index.column() == Name
                       ? plainLine(JournalEntry::about(*instance, {}, {}).instance)
                       : plainLine(versionOf(*instance));
        return index.column() == Name ? plainLine(serviceAt(index.row()).name)
                                      : instancesText(rowCount(index.siblingAtColumn(0)));
    }

    QVariant headerData(int section, Qt::Orientation, int role) const override
    {
        if (role != Qt::DisplayRole)
            return {};
        return QStringList{MomentPanel::tr("Service"), MomentPanel::tr("Details")}.value(section);
    }

private:
    RegistryTitles m_titles;
    QList<Instance> m_instances;
    QList<qsizetype> m_firsts{0}; ///< the index of each service's first instance, then the end
};

MomentPanel::MomentPanel(QWidget *parent)
    : QWidget(parent)
    , m_model(new PastInstancesModel(this))
    , m_banner(new NoticeBar(this, InstanceState::Paused))
    , m_tree(new QTreeView)
    , m_document(new DocumentView)
{
    m_banner->setObjectName(u"pastBanner"_s);
    m_tree->setObjectName(u"pastInstances"_s);
    m_tree->setAccessibleName(tr("Instances at that time"));
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setUniformRowHeights(true);
    m_tree->setAllColumnsShowFocus(true);
    m_tree->setItemDelegate(new RowDelegate(m_tree));
    m_tree->setModel(m_model);
    m_tree->header()->setFont(Theme::smallFont(font()));
    m_tree->header()->setStretchLastSection(false);
    m_tree->header()->setSectionResizeMode(PastInstancesModel::Name, QHeaderView::Stretch);
    m_tree->header()->setSectionResizeMode(PastInstancesModel::Version,
                                           QHeaderView::ResizeToContents);
    m_tree->header()->setResizeContentsPrecision(0); // only the rows in sight
    m_tree->header()->setMinimumSectionSize(Measures::characters(16));
    m_document->setObjectName(u"pastDocument"_s);
    m_document->setAccessibleName(tr("Document at that time"));
    auto *splitter = new QSplitter;
    splitter->setHandleWidth(1);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_tree);
    splitter->addWidget(m_document);
    splitter->setSizes({Measures::units(1300), Measures::units(700)}); // as proportions
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_banner);
    layout->addWidget(splitter, 1);
    setFocusProxy(m_tree);
    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &MomentPanel::showDocument);
}

void MomentPanel::setState(PastState state, const QString &moment, const RegistryTitles &titles)
{
    QSet<ServiceId> expanded;
    for (int row = 0; row < m_model->rowCount({}); ++row) {
        if (m_tree->isExpanded(m_model->index(row, 0, {})))
            expanded.insert(m_model->serviceAt(row));
    }
    const Instance *current = m_model->instanceAt(m_tree->currentIndex());
    const InstanceId selected = current ? current->id() : InstanceId();
    const QString count = instancesText(int(state.instances.size()));
    QStringList sentences = state.unknown, hints;
    // A sentence for each registry would not fit in the banner.
    if (const qsizetype all = state.known.size() + sentences.size();
        all > 1 && !sentences.isEmpty()) {
        hints = sentences;
        sentences = {tr("State unknown for %1 of %2 registries.").arg(hints.size()).arg(all)};
    }
    if (!state.instances.isEmpty())
        hints += tr("Select an instance to see its document as it was.");
    m_document->setPlaceholder(hints.join("\n\n"_L1));
    if (!state.known.isEmpty() || sentences.isEmpty()) // else a count of 0 would be invented
        sentences.prepend(tr("Past state, read-only: %1 at %2.").arg(count, moment));
    if (state.hasOlderDocuments)
        sentences += tr("The size limit has deleted changes, so documents may be older.");
    if (state.hasSharedDocuments)
        sentences += tr("From the shared history, which may have older documents.");
    m_banner->setState(sentences.join(u' '));
    constexpr qsizetype fewInstances = 30;
    const bool areFew = state.instances.size() <= fewInstances;
    m_model->setInstances(std::move(state.instances), titles);
    for (int row = 0; row < m_model->rowCount({}); ++row) {
        const QModelIndex service = m_model->index(row, 0, {});
        if (!areFew && m_model->rowCount({}) > 1 && !expanded.contains(m_model->serviceAt(row)))
            continue;
        m_tree->expand(service);
        for (int i = 0; i < m_model->rowCount(service); ++i) {
            if (const QModelIndex index = m_model->index(i, 0, service);
                m_model->instanceAt(index)->id() == selected)
                m_tree->setCurrentIndex(index);
        }
    }
    showDocument();
}

void MomentPanel::showDocument()
{
    const Instance *instance = m_model->instanceAt(m_tree->currentIndex());
    m_document->setDocument({instance ? instance->document : QByteArray()});
    m_document->setStripped(instance && instance->isStripped);
}

} // namespace EtcdRegistry
