// SPDX-License-Identifier: MIT
#include "gui/keys/keydetails.h"

#include "gui/document/searchbar.h"
#include "gui/style/measures.h"
#include "gui/widgets/linkbutton.h"
#include "gui/widgets/viewswitch.h"
#include "gui/widgets/writeguards.h"
#include "model/keys/keyhistory.h"
#include "model/session/session.h"
#include "ui_keydetails.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

KeyDetails::KeyDetails(ClusterKeys &keys, KeyHistory &history, QWidget *parent)
    : QWidget(parent)
    , m_keys(keys)
    , m_history(history)
    , m_ui(std::make_unique<Ui::KeyDetails>())
    , m_modes(new ViewSwitch(Qt::Horizontal))
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    m_modes->add(u"jsonMode"_s, tr("JSON"));
    m_modes->add(u"textMode"_s, tr("Text"));
    m_modes->add(u"hexMode"_s, tr("Hex"));
    m_modes->add(u"changesMode"_s, tr("Changes"));
    m_ui->modeLine->insertWidget(0, m_modes);
    QWidget *previous = m_ui->editValueButton;
    for (int mode = 0; mode <= changesMode; ++mode) {
        m_modes->button(mode)->setFocusPolicy(Qt::TabFocus); // which setTabOrder() requires
        setTabOrder(std::exchange(previous, m_modes->button(mode)), m_modes->button(mode));
        previous->setFocusPolicy(mode == 0 ? Qt::TabFocus : Qt::NoFocus);
    }
    m_ui->value->fitToDocument();
    m_ui->value->searchBar().listenTo(this);
    m_instanceLink = m_ui->keyFacts->addLink(KeyHistory::tr("Service"));
    m_instanceLink->setObjectName(u"showInstanceButton"_s);
    m_leaseLink = m_ui->keyFacts->addLink(KeyHistory::tr("Lease"));
    m_leaseLink->setObjectName(u"showLeaseButton"_s);

    connect(&history, &KeyHistory::changed, this, &KeyDetails::follow);
    connect(&keys.session(), &Session::guardsChanged, this, &KeyDetails::follow);
    connect(m_modes, &ViewSwitch::currentChanged, this, &KeyDetails::showValue);
    connect(m_ui->part, &QSpinBox::valueChanged, this, &KeyDetails::showValue);
    connect(m_ui->value, &DocumentView::rendered, this, &KeyDetails::showParts);
    const auto on = [this](QPushButton *button, auto slot) {
        connect(button, &QPushButton::clicked, this, slot);
    };
    on(m_ui->earlierButton, [this] { m_history.step(-1); });
    on(m_ui->laterButton, [this] { m_history.step(1); });
    on(m_ui->restoreButton, [this] { Q_EMIT restoreRequested(*m_history.restorable()); });
    on(m_ui->findInValueButton, [this] { m_ui->value->searchBar().open(); });
    on(m_ui->editValueButton, &KeyDetails::editRequested);
    on(m_ui->copyValueButton, [this] {
        const Entry &shown = *m_history.shown();
        m_ui->value->copyValue(*m_ui->copyValueButton, shown.value,
                               maskValue(shown.value, secretNameOf(shown.key)));
    });
    on(m_instanceLink, [this] { Q_EMIT instanceRequested(m_instance); });
    on(m_leaseLink, [this] { Q_EMIT leaseRequested(m_history.current()->lease); });
}

KeyDetails::~KeyDetails()
{
    delete m_ui->content; // its document signals while it is destroyed
}

void KeyDetails::follow()
{
    const Entry *shown = m_history.shown(), *current = m_history.current();
    m_ui->content->setVisible(shown != nullptr);
    if (!shown) {
        m_key.clear();
        return m_ui->value->setDocument({});
    }
    const Entry *restorable = m_history.restorable();
    m_ui->revisions->setVisible(m_history.api() == Api::V3);
    showRefusal(m_ui->earlierButton, m_history.whyNoPrevious());
    showRefusal(m_ui->laterButton, shown == current ? tr("This is the current value.") : QString());
    showRefusal(m_ui->restoreButton,
                restorable ? m_history.refusal(restorable) : m_history.whyNoPrevious());
    m_ui->restoreButton->setText(shown == current ? tr("Restore previous...") : tr("Restore..."));
    showRefusal(m_ui->editValueButton, m_history.refusal(shown));

    const std::optional<Instance> instance = m_history.owner().isInstance
                                                 ? m_keys.shownInstance(m_history.api(), shown->key)
                                                 : std::nullopt;
    m_instance = instance ? instance->id() : InstanceId();
    m_instanceLink->setEnabled(instance.has_value());
    m_leaseLink->setEnabled(shown->lease == current->lease);
    m_ui->keyFacts->setFacts(m_history.facts());
    if (shown->key != m_key) {
        showParts(1);
        if (m_modes->current() != changesMode)
            m_modes->setCurrent(int(bestFormat(shown->value)));
    }
    showValue();
}

void KeyDetails::showValue()
{
    const Entry *shown = m_history.shown();
    if (!shown)
        return;
    const int mode = m_modes->current();
    const Entry *previous = m_history.previous();
    DocumentSource source{.value = shown->value, .name = secretNameOf(shown->key)};
    if (mode != changesMode) {
        source.format = DocumentSource::Format(mode);
        source.hexPart = m_ui->part->value() - 1;
    } else if (previous) {
        source.before = previous->value;
    } else {
        source = {};
    }
    m_ui->value->setPlaceholder(mode == changesMode ? m_history.whyNoPrevious()
                                                    : tr("The value is empty."));
    const std::pair presentation(mode, m_ui->part->value());
    const bool isOtherPresentation = std::exchange(m_presentation, presentation) != presentation;
    if (std::exchange(m_key, shown->key) != shown->key)
        m_ui->value->setDocument(source);
    else if (isOtherPresentation || mode == changesMode)
        m_ui->value->setPresentation(source);
    else
        m_ui->value->updateDocument(source);
}

void KeyDetails::showParts(int count)
{
    const QStringList around = tr("Part %1 of %L2").arg(u"\n"_s).arg(count).split(u'\n');
    const QSignalBlocker blocker(m_ui->part);
    m_ui->part->setPrefix(around.first());
    m_ui->part->setSuffix(around.last());
    m_ui->part->setRange(1, count);
    m_ui->part->setVisible(count > 1);
}

} // namespace EtcdRegistry
