// SPDX-License-Identifier: MIT
#include "gui/browser/instancecolumns.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/columnfitter.h"
#include "gui/widgets/tableview.h"
#include "layout/semantics.h"
#include "model/items/instancemodel.h"
#include "model/rows/fieldtext.h"
#include "model/session/settings.h"

#include <QHeaderView>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

InstanceColumns::InstanceColumns(TableView &table, InstanceModel &model, QObject *parent)
    : QObject(parent)
    , m_table(table)
    , m_model(model)
    , m_fitter(*new ColumnFitter(table, [this](int column) { return formatOf(column); }))
{
    table.setSortingEnabled(true);
    table.header()->setSectionResizeMode(InstanceModel::State, QHeaderView::Fixed);
    table.sortByColumn(InstanceModel::Service, Qt::AscendingOrder);
    table.header()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(table.header(), &QWidget::customContextMenuRequested, this, &InstanceColumns::showMenu);
    connect(&model, &InstanceModel::arranged, this, [this] {
        if (m_scope != m_model.scope())
            update();
        else if (m_nextSample.hasExpired()
                 || m_sampledRegistries != m_model.titles().registries().size())
            showDefaultFields();
    });
}

std::optional<ColumnFormat> InstanceColumns::formatOf(int column) const
{
    if (column >= m_model.registryColumn())
        return std::nullopt;
    if (column >= InstanceColumn::count()) // the last field goes first
        return ColumnFormat::name(13, 14, 3 + m_model.registryColumn() - column);
    const bool isHidden = column == InstanceModel::Service ? !m_model.scope().service.isNull()
                                                           : m_hidden.contains(column);
    return isHidden ? std::nullopt : std::optional(InstanceColumn::specOf(column).format);
}

void InstanceColumns::update()
{
    m_scope = m_model.scope();
    m_fitter.rearrange([this] { showDefaultFields(); });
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
    view.hiddenColumns.set(m_hidden.bits);
    view.instanceFields.set(m_model.fields());
    view.hasDefaultFields.set(m_fieldSource == FieldSource::Layouts);
    view.instanceColumns.set(m_table.header()->saveState());
    view.columnUnit.set(Measures::unit());
}

void InstanceColumns::restore(const ViewSettings &view)
{
    m_hidden = {view.hiddenColumns.value()};
    const bool isDefault =
        view.hasDefaultFields.value()
        || (!view.hasDefaultFields.isSet() && view.instanceFields.value().isEmpty());
    m_fieldSource = isDefault                     ? FieldSource::Layouts
                    : view.instanceFields.isSet() ? FieldSource::User
                                                  : FieldSource::LastView;
    m_fitter.rearrange([&] {
        m_model.setFields({}); // else those that are there would keep their places
        m_model.setFields(view.instanceFields.value());
        restoreHeader(view);
    });
    update();
}

/// The header's state has columns by index, so those of the fields shift when one is added.
void InstanceColumns::restoreHeader(const ViewSettings &view)
{
    // Settings of 1.3.0 and earlier have all widths. The user has set those that were not these.
    constexpr std::array oldWidths{5, 18, 19, 9, 34, 14, 23, 13, 8, 17}; // the last: any field
    constexpr int oldCount = oldWidths.size() - 1;
    QHeaderView stored(Qt::Horizontal);
    stored.doItemsLayout(); // now, or it would later drop the sections that no model has
    if (!stored.restoreState(view.instanceColumns.value()))
        return;
    const bool hasOldWidths = view.instanceColumns.isSet() ? !view.columnWidths.isSet()
                                                           : view.columnWidths.value().isEmpty();
    const double unit = view.columnUnit.value();
    const int firstField = std::clamp(stored.count() - int(m_model.fields().size()) - 1, oldCount,
                                      InstanceColumn::count());
    QHeaderView &header = *m_table.header();
    for (int i = 0, place = 0; i < stored.count(); ++i) {
        const int was = stored.logicalIndex(i);
        const int column = was < firstField ? was : was - firstField + InstanceColumn::count();
        if (column >= header.count())
            continue;
        header.moveSection(header.visualIndex(column), place++);
        if (was == stored.sortIndicatorSection())
            m_table.sortByColumn(column, stored.sortIndicatorOrder());
        const int width =
            qRound(stored.sectionSize(was) * (unit > 0 ? Measures::unit() / unit : 1));
        const int usual = Measures::characters(oldWidths.at(size_t(std::min(was, oldCount))));
        const int tolerance = Measures::characters(2);
        if (hasOldWidths && column >= InstanceModel::Host && width > 0
            && (width < usual - tolerance
                || width > std::max(usual, header.sectionSizeHint(column)) + tolerance))
            m_fitter.setUserWidth(column, width);
    }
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
                                  : column < InstanceColumn::count() && m_hidden.bits != 0
                                        && m_hidden.contains(column);
        if (column != m_model.registryColumn() && !isHidden)
            columns.push_back(column);
    }
    return columns;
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
        QList<QStringList> columns{QStringList(each->size(), QString())};
        QStringList filled = defaultColumns(each.key());
        filled.removeIf([&](const QString &field) { // it is empty, or repeats another one
            QStringList texts;
            for (const PackedInstancePtr &instance : *each)
                texts += documentText(*instance, field);
            const bool isRedundant = columns.contains(texts);
            columns.append(texts);
            return isRedundant;
        });
        fields += m_model.scope().nameSpace || m_sampledRegistries == 1 ? filled : filled.mid(0, 1);
    }
    fields.removeDuplicates();
    if (!std::ranges::is_permutation(fields, m_model.fields()))
        showFields(fields);
}

void InstanceColumns::showFields(const QStringList &fields)
{
    QHeaderView &header = *m_table.header();
    m_fitter.rearrange([&] {
        m_model.setFields(fields);
        if (m_fieldSource != FieldSource::Layouts)
            return;
        // They belong beside the address.
        for (int column = InstanceColumn::count(); column < header.count(); ++column) {
            const int place = header.visualIndex(column);
            header.moveSection(place, std::min(place, header.visualIndex(InstanceModel::UpFor)));
        }
    });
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
    for (int column = InstanceModel::Service + 1; column < InstanceColumn::count(); ++column) {
        const QString name = InstanceColumn::titleOf(column);
        QAction *action =
            menu->addAction(hasRoom(column) ? name : tr("%1 (does not fit)", "a column").arg(name));
        action->setCheckable(true);
        action->setChecked(hasRoom(column) && !m_hidden.contains(column));
        connect(action, &QAction::toggled, this, [this, column] { toggle(column); });
    }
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
