// SPDX-License-Identifier: MIT
#include "model/facts/nodechanges.h"

#include "model/journal/eventcolumns.h"

#include <algorithm>

namespace EtcdRegistry {

static QList<ColumnModel<NodeChange>::ColumnSpec> nodeChangeColumns()
{
    static RegistryTitles none;
    auto columns = EventColumns::of<NodeChange>(&none);
    columns[JournalModel::Text].sign = {};
    columns[JournalModel::Text].shown = &NodeChange::sentence;
    return columns;
}

NodeChangeModel::NodeChangeModel(const JournalModel &journal)
    : ColumnModel(nodeChangeColumns(), [](const NodeChange &change) {
        return QString(QString::number(change.entry.time.toMSecsSinceEpoch()) + change.text());
    })
{
    connect(&journal, &JournalModel::appended, this, &NodeChangeModel::add);
    connect(&journal, &JournalModel::prepended, this, &NodeChangeModel::addRecorded);
    add({journal.entries().begin(), journal.entries().end()});
}

void NodeChangeModel::setNodes(const QList<Node> &nodes)
{
    QHash<QString, QString> names;
    for (const Node &node : nodes) {
        const auto isAlike = [&node](const Node &other) {
            return other.name == node.name || other.endpoint == node.endpoint;
        };
        if (!node.name.isEmpty() && std::ranges::count_if(nodes, isAlike) == 1)
            names.insert(node.endpoint.authority(), node.name);
    }
    if (std::exchange(m_names, names) != names)
        updateRows();
}

QString NodeChangeModel::spokenRow(int row) const
{
    return plainLine(at(row).when().text() + QLatin1StringView(", ") + at(row).sentence);
}

void NodeChangeModel::addRecorded(QList<JournalEntry> notes)
{
    using enum JournalEntry::What;
    notes.removeIf([this](const JournalEntry &note) {
        if (note.isShared && note.kind == JournalEntry::Kind::Watch && note.what != NoLeader
            && note.what != Led && note.what != Replaced)
            return true;                   // it is about the recorder's connection
        constexpr qint64 sameEvent = 5000; // ms: another window may have stored it first
        return std::ranges::any_of(std::as_const(m_entries), [&note](const JournalEntry &each) {
            return each.what == note.what && each.instance == note.instance
                   && std::abs(each.time.msecsTo(note.time)) < sameEvent;
        });
    });
    add(notes);
}

void NodeChangeModel::add(const QList<JournalEntry> &entries)
{
    constexpr qsizetype maxEntries = 200;
    QList<JournalEntry> added;
    std::ranges::copy_if(entries, std::back_inserter(added), [this](const JournalEntry &entry) {
        return entry.what == JournalEntry::What::Connected || !sentenceOf(entry, {}).isEmpty();
    });
    if (added.isEmpty())
        return;
    for (JournalEntry &entry : added)
        entry.error.reset(); // too long for a row; the journal has it
    m_entries += added;
    std::ranges::stable_sort(m_entries, {}, &JournalEntry::time);
    // Connections have no rows, so a series of them must not displace a change.
    const auto bothConnect = [](const JournalEntry &a, const JournalEntry &b) {
        return a.what == JournalEntry::What::Connected && b.what == a.what;
    };
    const auto kept = std::unique(m_entries.rbegin(), m_entries.rend(), bothConnect);
    m_entries = m_entries.last(std::min<qsizetype>(kept - m_entries.rbegin(), maxEntries));
    updateRows();
}

void NodeChangeModel::updateRows()
{
    QList<NodeChange> rows;
    QString followed;
    for (const JournalEntry &entry : std::as_const(m_entries)) {
        if (const QString sentence = sentenceOf(entry, followed); !sentence.isEmpty())
            rows.prepend({entry, sentence});
        if (entry.kind == JournalEntry::Kind::Watch && !entry.instance.isEmpty() && !entry.isShared)
            followed = entry.instance;
    }
    setRows(rows);
}

/// Empty: the entry is not shown.
QString NodeChangeModel::sentenceOf(const JournalEntry &entry, const QString &formerAddress) const
{
    using What = JournalEntry::What;
    if (entry.kind != JournalEntry::Kind::Node && entry.kind != JournalEntry::Kind::Watch)
        return {};
    const QString node = m_names.value(entry.instance, entry.instance);
    switch (entry.what) {
    case What::NoAnswer: // perhaps long after it failed, if this app has just connected
        return tr("%1 was found unreachable").arg(node);
    case What::Answers:
        return tr("%1 became reachable again").arg(node);
    case What::Leads:
        return tr("%1 became the leader").arg(node);
    case What::Moved:
        return formerAddress.isEmpty() || formerAddress == entry.instance
                   ? tr("This app switched to %1").arg(node)
                   : tr("This app switched from %1 to %2")
                         .arg(m_names.value(formerAddress, formerAddress), node);
    case What::CutOff:
        return tr("This app lost its connection");
    case What::Recovered:
        return tr("This app reconnected to %1").arg(node);
    case What::NoLeader:
        return tr("The cluster lost quorum");
    case What::Led:
        return tr("The cluster regained quorum");
    case What::Replaced:
        return tr("The cluster was rebuilt");
    default:
        return {};
    }
}

} // namespace EtcdRegistry
