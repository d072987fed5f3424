// SPDX-License-Identifier: MIT
#include "gui/keys/keydetails.h"

#include "gui/keys/parts.h"
#include "gui/keys/valueview.h"
#include "gui/style/measures.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/writeguards.h"
#include "model/keys/keyhistory.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

KeyDetails::KeyDetails(ClusterKeys &keys, KeyHistory &history, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_history(history)
    , m_facts(makeFittedFacts(tr("Key details")))
    , m_showInstance(makeSmallButton(u"showInstanceButton"_s, tr("Show instance")))
    , m_showLease(makeSmallButton(u"showLeaseButton"_s, tr("Show lease")))
    , m_copy(makeSmallButton(u"copyValueButton"_s, tr("Copy whole value")))
    , m_restore(makeSmallButton(u"restoreButton"_s, tr("Restore...")))
{
    m_facts->setObjectName(u"keyFacts"_s);
    m_copy->setToolTip(tr("A binary value is copied as hexadecimal digits"));
    QBoxLayout *facts = makeControlRow();
    facts->addWidget(m_facts);
    QBoxLayout *links = makeControlRow();
    for (QPushButton *button : {m_showInstance, m_showLease, m_copy, m_restore})
        links->addWidget(button);
    links->addStretch();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, Measures::gap(), 0, 0);
    layout->setSpacing(0);
    layout->addLayout(facts);
    layout->addLayout(links);
    auto *value = new ValueView(history);
    layout->addWidget(value, 1);
    layout->addStretch();
    setFocusProxy(m_facts);

    connect(&history, &KeyHistory::changed, this, &KeyDetails::follow);
    connect(&keys.session(), &Session::guardsChanged, this, &KeyDetails::follow);
    connect(m_restore, &QPushButton::clicked, this, &KeyDetails::restoreRequested);
    connect(m_showInstance, &QPushButton::clicked, this,
            [this] { Q_EMIT instanceRequested(m_instance); });
    connect(m_showLease, &QPushButton::clicked, this,
            [this] { Q_EMIT leaseRequested(m_history.current()->lease); });
    connect(m_copy, &QPushButton::clicked, value, [this, value] { value->copyValue(*m_copy); });
}

void KeyDetails::follow()
{
    const Entry *current = m_history.current();
    QList<Fact> facts{{tr("Key"), keyLine(m_history.key())}};
    m_facts->setFacts(
        facts + (current ? m_history.facts() : QList<Fact>{{tr("Status"), m_history.status()}}));
    const std::optional<Instance> instance =
        current && m_history.owner().isInstance
            ? m_keys.shownInstance(m_history.api(), current->key)
            : std::nullopt;
    m_instance = instance ? instance->id() : InstanceId();
    m_showInstance->setVisible(instance.has_value());
    m_showLease->setVisible(current && current->lease != 0);
    m_copy->setVisible(current != nullptr);
    m_restore->setVisible(m_history.shown() != current);
    showRefusal(m_restore, m_keys.refusal(m_history.owner()));
}

} // namespace EtcdRegistry
