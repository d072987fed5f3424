// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/linklabel.h"
#include "model/items/instancemodel.h"

namespace EtcdRegistry {

/// The line above the table: the path to the scope, with links back, and the scope's counts.
class ScopeHeading : public LinkLabel
{
    Q_OBJECT
public:
    explicit ScopeHeading(const InstanceModel &model); ///< which must outlive it

    QString scopeName() const;
    void refresh();

Q_SIGNALS:
    void scopeRequested(const EtcdRegistry::Scope &scope);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QString countsLine() const;
    QString markup(const QString &counts, double &room) const;

    const InstanceModel &m_model;
};

} // namespace EtcdRegistry
