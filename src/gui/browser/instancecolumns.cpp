// SPDX-License-Identifier: MIT
#include "gui/browser/instancecolumns.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/tableview.h"
#include "layout/semantics.h"
#include "model/items/instancemodel.h"
#include "model/rows/instancefilter.h"
#include "model/session/settings.h"

#include <QHeaderView>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void addColumnSwitches(QMenu &menu, HiddenColumns hidden, const InstanceColumns *table,
                       QObject *context, const std::function<void(int)> &toggle)
{
    const QStringList titles = InstanceModel::fixedTitles();
    for (int column = 0; column < InstanceModel::FixedColumns; ++column) {
        if (column == InstanceModel::State || column == InstanceModel::Service)
            continue;
        const QString &title = titles[column];
        const bool hasRoom = !table || table->hasRoom(column);
        QAction *action = menu.addAction(
            hasRoom ? title : InstanceColumns::tr("%1 (does not fit)", "a column").arg(title));
        action->setCheckable(true);
        action->setChecked(hasRoom && !hidden.contains(column));
        QObject::connect(action, &QAction::toggled, context, [toggle, column] { toggle(column); });
    }
}

InstanceColumns::InstanceColumns(TableView &table, InstanceModel &model, QObject *parent)
    : QObject(parent)
    , m_table(table)
    , m_model(model)
    , m_fitter(
          *new ColumnFitter(table,
                            {{InstanceModel::Url, 29},
                             {InstanceModel::LastBeat, 11},
                             {InstanceModel::UpFor, 13},
                             {InstanceModel::LivesOn, 14}, // without its bar
                             {InstanceModel::Host, 14},
                             {InstanceModel::Service, serviceFormat.minWidth}},
                            {InstanceModel::Store, InstanceModel::UpFor, InstanceModel::LastBeat,
                             InstanceModel::FixedColumns + 3, InstanceModel::FixedColumns + 2,
                             InstanceModel::FixedColumns + 1, InstanceModel::FixedColumns}))
{
    table.setSortingEnabled(true); // before the widths, as its arrow needs room
    table.setColumnWidths({5, serviceFormat.width, 19, 9, 34, 14, 23, 13, 8, 17});
    m_fitter.growWithContents(InstanceModel::Service);
    table.header()->setSectionResizeMode(InstanceModel::State, QHeaderView::Fixed);
    table.sortByColumn(InstanceModel::Service, Qt::AscendingOrder);
    table.header()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(table.header(), &QWidget::customContextMenuRequested, this, &InstanceColumns::showMenu);
    connect(&model, &InstanceModel::arranged, this, [this] {
        if (m_scope != m_model.scope() || m_hasGroups != hasGroups())
            update();
        else if (m_nextSample.hasExpired()
                 || m_sampledRegistries != m_model.titles().registries().size())
            showDefaultFields();
    });
}

void InstanceColumns::update()
{
    m_scope = m_model.scope();
    showDefaultFields();
    m_fitter.widen(); // a hidden column has no width
    for (int column = 0; column < InstanceModel::FixedColumns; ++column)
        m_table.setColumnHidden(column, m_hidden.contains(column));
    m_table.setColumnHidden(InstanceModel::Service, !m_model.scope().service.isNull());
    m_hasGroups = hasGroups();
    m_table.setColumnHidden(m_model.registryColumn(), !m_hasGroups);
    QHeaderView &header = *m_table.header();
    const int place = header.visualIndex(m_model.registryColumn());
    header.moveSection(place, std::min(place, header.visualIndex(InstanceModel::Service) + 1));
    // Qt forgets the width of a hidden column when others are inserted before it.
    if (const int column = m_model.registryColumn(); m_hasGroups)
        header.resizeSection(column,
                             std::max({header.sectionSize(column), header.sectionSizeHint(column),
                                       Measures::characters(17)}));
    m_fitter.fit();
}

/// Whether the scope has several registries or namespaces.
bool InstanceColumns::hasGroups() const
{
    const ServiceCounts *first = nullptr;
    return m_model.scope().service.isNull()
           && std::ranges::any_of(m_model.services(), [&](const ServiceCounts &each) {
                  if (!m_model.scope().contains(each.id()))
                      return false;
                  first = first ? first : &each;
                  return each.registry != first->registry || each.nameSpace != first->nameSpace;
              });
}

void InstanceColumns::toggle(int column)
{
    if (m_fitter.hasRoom(column))
        m_hidden = m_hidden.toggled(column);
    if (!m_hidden.contains(column))
        m_fitter.keepLongest(column); // who asks for it wants to see it
    update();
}

void InstanceColumns::save(ViewSettings &view)
{
    m_fitter.widen();
    view.hiddenColumns.set(m_hidden.bits);
    view.instanceFields.set(m_model.fields());
    view.hasDefaultFields.set(m_fieldSource == FieldSource::Layouts);
    view.instanceColumns.set(m_table.header()->saveState());
    view.columnUnit.set(Measures::unit());
    m_fitter.fit();
}

void InstanceColumns::restore(const ViewSettings &view)
{
    m_fitter.widen();
    m_hidden = {view.hiddenColumns.value()};
    const bool isDefault =
        view.hasDefaultFields.value()
        || (!view.hasDefaultFields.isSet() && view.instanceFields.value().isEmpty());
    m_fieldSource = isDefault                     ? FieldSource::Layouts
                    : view.instanceFields.isSet() ? FieldSource::User
                                                  : FieldSource::LastView;
    m_model.setFields(view.instanceFields.value());
    m_fitter.keepLongest(m_model.registryColumn());
    QHeaderView &header = *m_table.header();
    header.restoreState(view.instanceColumns.value());
    if (const double unit = view.columnUnit.value(); unit > 0 && unit != Measures::unit())
        Measures::refitColumns(header, unit);
    for (const int column : m_table.visibleColumns()) // another language may have longer titles
        header.resizeSection(column,
                             std::max(header.sectionSize(column), header.sectionSizeHint(column)));
    update();
}

bool InstanceColumns::hasRoom(int column) const
{
    return m_fitter.hasRoom(column);
}

std::vector<int> InstanceColumns::wanted() const
{
    std::vector<int> columns;
    const QHeaderView &header = *m_table.header();
    for (int place = 0; place < header.count(); ++place) {
        const int column = header.logicalIndex(place);
        const bool isHidden = column == InstanceModel::Service
                                  ? !m_model.scope().service.isNull()
                                  : column < InstanceModel::FixedColumns && m_hidden.bits != 0
                                        && m_hidden.contains(column);
        if (column == m_model.registryColumn() ? m_hasGroups : !isHidden)
            columns.push_back(column);
    }
    if (m_fieldSource == FieldSource::Layouts) // scripts rely on the places of the fixed columns
        std::stable_partition(columns.begin(), columns.end(),
                              [](int column) { return column < InstanceModel::FixedColumns; });
    return columns;
}

QStringList InstanceColumns::fields() const
{
    return m_model.fields();
}

void InstanceColumns::setFields(const QStringList &fields)
{
    m_fieldSource = FieldSource::User;
    showFields(fields);
}

/// Reads a sample of the scope's instances. The fields of several registries
/// would not fit, so each contributes only its first.
void InstanceColumns::showDefaultFields()
{
    constexpr int maxSamples = 50; // per registry
    constexpr int maxSamplesPerService = 10;
    m_nextSample.setRemainingTime(std::chrono::seconds(2));
    m_sampledRegistries = m_model.titles().registries().size();
    if (m_fieldSource == FieldSource::LastView
        && !std::ranges::all_of(m_model.titles().registries(), isNative))
        m_fieldSource = FieldSource::Layouts;
    if (m_fieldSource != FieldSource::Layouts || m_sampledRegistries == 0)
        return;
    QMap<RegistryId, PackedInstances> samples;
    qsizetype first = 0;
    for (const ServiceCounts &service : m_model.services()) {
        if (m_model.scope().contains(service.id())) {
            PackedInstances &list = samples[service.registry];
            const int count = std::min(service.counts.rows(), maxSamplesPerService);
            for (int i = 0; i < count && list.size() < maxSamples; ++i)
                list.append(m_model.source().rows().at(first + i).instance);
        }
        first += service.counts.rows();
    }
    QStringList fields;
    for (auto each = samples.cbegin(); each != samples.cend(); ++each) {
        QStringList filled = defaultColumns(each.key());
        filled.removeIf([&](const QString &field) {
            return std::ranges::all_of(*each, [&](const PackedInstancePtr &instance) {
                return documentText(*instance, field).isEmpty();
            });
        });
        fields += m_model.scope().nameSpace || m_sampledRegistries == 1 ? filled : filled.mid(0, 1);
    }
    fields.removeDuplicates();
    if (!std::ranges::is_permutation(fields, m_model.fields()))
        showFields(fields);
}

void InstanceColumns::showFields(const QStringList &fields)
{
    m_fitter.widen();
    QHeaderView &header = *m_table.header();
    header.setStretchLastSection(false); // fit() turns it on again
    const QStringList known = m_model.fields();
    m_model.setFields(fields);
    m_fitter.keepLongest(m_model.registryColumn());
    for (int i = 0; i < m_model.fields().size(); ++i) {
        if (!known.contains(m_model.fields().at(i))) // Qt's default width ignores the zoom
            header.resizeSection(InstanceModel::FixedColumns + i, Measures::characters(17));
    }
    if (m_fieldSource == FieldSource::Layouts) { // they belong beside the address
        for (int column = InstanceModel::FixedColumns; column < header.count(); ++column) {
            const int place = header.visualIndex(column);
            header.moveSection(place, std::min(place, header.visualIndex(InstanceModel::UpFor)));
        }
    }
    for (int column = InstanceModel::FixedColumns; column < header.count(); ++column)
        header.resizeSection(column,
                             std::max(header.sectionSize(column), header.sectionSizeHint(column)));
    m_fitter.fit();
    header.setSortIndicator(m_model.order().column, m_model.order().order);
}

/// Asks which columns are to be shown. Of the documents' fields it offers those that have a column,
/// and those of the visible instances.
void InstanceColumns::showMenu(const QPoint &position)
{
    constexpr qsizetype mostFields = 100, longestName = 60; // so that the menu stays usable
    QStringList names = m_model.fields();
    const auto [first, last] = m_table.visibleRows();
    for (int row = first; row >= 0 && row <= last; ++row) {
        const auto fields = Json::flattened(fieldsOf(*m_model.row(row).instance));
        for (const Json::Field &field : fields ? *fields : Json::Fields()) {
            if (names.size() < mostFields && !names.contains(field.name))
                names.append(field.name);
        }
    }
    auto *menu = new QMenu(&m_table);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addSection(tr("Columns"));
    addColumnSwitches(*menu, m_hidden, this, this, [this](int column) { toggle(column); });
    const QString title = tr("Columns from the document");
    menu->addSection(title);
    menu->setMinimumWidth(menu->fontMetrics().horizontalAdvance(title)
                          + 4 * Measures::cellPadding());
    for (const QString &name : std::as_const(names)) {
        QAction *action = menu->addAction(plainText(name, longestName).replace(u'&', u"&&"_s));
        action->setCheckable(true);
        action->setChecked(m_model.fields().contains(name));
        connect(action, &QAction::toggled, this, [this, name](bool shown) {
            QStringList fields = m_model.fields();
            fields.removeAll(name);
            if (shown)
                fields.append(name);
            setFields(fields);
        });
    }
    menu->popup(m_table.header()->mapToGlobal(position));
}

} // namespace EtcdRegistry
