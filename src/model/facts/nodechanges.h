// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/node.h"
#include "model/items/columnmodel.h"
#include "model/journal/journalmodel.h"

namespace EtcdRegistry {

/// A row of NodeChangeModel.
struct NodeChange
{
    JournalEntry entry;
    QString sentence{}; ///< with the names of the nodes

    // For EventColumns
    TimeBounds when() const { return {entry.time, entry.time}; }
    std::optional<ServiceId> service() const { return {}; }
    QString subject() const { return subjectText(entry); }
    std::optional<InstanceState> sign() const { return entry.sign(); }
    QString text() const { return entry.text(); }
};

/// The latest journal entries about the nodes and this app's connection to them, the newest first.
/// It has the columns of a JournalModel. GUI thread only.
class NodeChangeModel : public ColumnModel<NodeChange>
{
    Q_OBJECT
public:
    explicit NodeChangeModel(const JournalModel &journal); ///< which it follows

    void setNodes(const QList<Node> &nodes); ///< for their names
    /// Adds the history's notes, which reach further back than the journal and include those of a
    /// shared recorder. Known ones are skipped.
    void addRecorded(QList<JournalEntry> notes);

protected:
    QString spokenRow(int row) const override;

private:
    void add(const QList<JournalEntry> &entries);
    void updateRows();
    QString sentenceOf(const JournalEntry &entry, const QString &formerAddress) const;

    QList<JournalEntry> m_entries;   ///< the oldest first
    QHash<QString, QString> m_names; ///< by address
};

} // namespace EtcdRegistry
