// SPDX-License-Identifier: MIT
#include "gui/browser/noservices.h"

#include "gui/widgets/writeguards.h"
#include "model/facts/detectionnotes.h"
#include "model/session/session.h"

#include <QPushButton>

namespace EtcdRegistry {

NoServices::NoServices(Session &session)
    : m_session(session)
    , m_join(addButton(tr("Join...")))
    , m_registries(addButton(tr("Other &registries...")))
    , m_layout(addButton(tr("Sho&w as services...")))
{
    connect(m_join, &QPushButton::clicked, this, &NoServices::joinRequested);
    connect(m_registries, &QPushButton::clicked, this, &NoServices::registriesRequested);
    connect(m_layout, &QPushButton::clicked, this, &NoServices::layoutRequested);
    for (const auto changed : {&Session::guardsChanged, &Session::freshnessChanged})
        connect(&session, changed, this, &NoServices::refresh);
    refresh();
}

void NoServices::offer(QPushButton *button)
{
    for (QPushButton *each : {m_join, m_registries, m_layout})
        each->setVisible(each == button);
    setFocusProxy(button);
}

void NoServices::refresh()
{
    const RegistryList &registries = m_session.registries();
    const bool hasHidden = !registries.choices().keys(false).isEmpty();
    const bool hasOthers = hasHidden || !m_session.elsewhere().isEmpty();
    const bool hasUnrecognised = !registries.found().unrecognised.isEmpty();
    offer(hasUnrecognised && !hasHidden ? m_layout : hasOthers ? m_registries : m_join);
    showRefusal(m_join, m_session.model().writeRefusal());

    if (m_session.freshness() == Session::Freshness::Stale)
        return setText(tr("Registry state unknown"),
                       tr("The registry was empty at the last update."));
    if (!registries.isComplete())
        return setText(tr("Looking for registries..."), {});
    if (const std::optional<Error> refusal = registries.refusal())
        return setText(tr("Services could not be read"), unreadStoreText(*refusal));
    if (hasHidden)
        return setText(tr("No services are shown"),
                       tr("You have hidden a registry of this cluster."));
    QStringList lines = m_session.elsewhere().split(u'\n') << registries.found().unrecognisedText();
    lines.removeAll(QString());
    lines.removeDuplicates();
    const bool isEmpty =
        lines.isEmpty() && registries.notes().isEmpty() && registries.isAutomatic();
    lines += tr("Services appear here automatically when they join.");
    setText(isEmpty ? tr("This registry is empty") : tr("No services were found"),
            lines.join(u'\n'));
}

} // namespace EtcdRegistry
