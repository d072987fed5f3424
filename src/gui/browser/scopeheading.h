// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/linklabel.h"
#include "model/items/instancemodel.h"

namespace EtcdRegistry {

/// The title above the table: the scope's place, with links back, then its name and its counts.
class ScopeHeading : public LinkLabel
{
    Q_OBJECT
public:
    explicit ScopeHeading(const InstanceModel &model); ///< which must outlive it

    QString scopeName() const;
    void refresh();
    void setHost(const QString &host); ///< the opened one, which is then the title; empty: none

Q_SIGNALS:
    void scopeRequested(const EtcdRegistry::Scope &scope);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QString title() const;
    QString countsLine() const;
    QString placeMarkup(double room) const;
    QString fittedTitle(const QFont &font, int room) const;

    const InstanceModel &m_model;
    QString m_host;
};

} // namespace EtcdRegistry
