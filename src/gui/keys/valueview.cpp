// SPDX-License-Identifier: MIT
#include "gui/keys/valueview.h"

#include "gui/document/documentview.h"
#include "gui/document/searchbar.h"
#include "gui/keys/parts.h"
#include "gui/style/measures.h"
#include "gui/widgets/viewswitch.h"
#include "model/keys/keyhistory.h"

#include <QBoxLayout>
#include <QPushButton>
#include <QSpinBox>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ValueView::ValueView(KeyHistory &history, QWidget *parent)
    : QWidget(parent)
    , m_history(history)
    , m_modes(new ViewSwitch(Qt::Horizontal))
    , m_earlier(makeSmallButton(u"earlierButton"_s, tr("Earlier")))
    , m_later(makeSmallButton(u"laterButton"_s, tr("Later")))
    , m_document(new DocumentView)
    , m_part(new QSpinBox)
{
    m_modes->add(u"jsonMode"_s, tr("JSON"));
    m_modes->add(u"textMode"_s, tr("Text"));
    m_modes->add(u"hexMode"_s, tr("Hex"));
    m_modes->add(u"changesMode"_s, tr("Changes"));
    m_later->setToolTip(tr("Show the next revision"));
    m_document->setObjectName(u"value"_s);
    m_document->setAccessibleName(tr("Value"));
    m_document->edit().setMinimumHeight(Measures::units(80));
    m_document->searchBar().listenTo(this);
    m_part->setObjectName(u"part"_s);
    m_part->setAccessibleName(tr("Part of the value"));

    QBoxLayout *controls = makeControlRow();
    controls->addWidget(m_modes);
    controls->addStretch();
    controls->addWidget(m_earlier);
    controls->addWidget(m_later);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addLayout(controls);
    layout->addWidget(m_document, 1);
    layout->addWidget(m_part);
    m_part->hide();

    connect(&history, &KeyHistory::changed, this, &ValueView::follow);
    connect(m_modes, &ViewSwitch::currentChanged, this, &ValueView::showValue);
    connect(m_part, &QSpinBox::valueChanged, this, &ValueView::showValue);
    connect(m_document, &DocumentView::rendered, this, &ValueView::showParts);
    connect(m_earlier, &QPushButton::clicked, this, [this] { m_history.step(-1); });
    connect(m_later, &QPushButton::clicked, this, [this] { m_history.step(1); });
}

void ValueView::follow()
{
    const Entry *shown = m_history.shown();
    setVisible(shown != nullptr);
    if (!shown) {
        m_key.clear();
        return m_document->setDocument({});
    }
    m_earlier->setEnabled(m_history.previous() != nullptr);
    m_earlier->setToolTip(m_history.previous() ? tr("Show the previous revision")
                                               : m_history.whyNoPrevious());
    m_later->setEnabled(shown != m_history.current());
    if (shown->key != m_key) {
        showParts(1);
        if (m_modes->current() != changesMode)
            m_modes->setCurrent(int(bestFormat(shown->value)));
    }
    showValue();
}

void ValueView::showValue()
{
    const Entry *shown = m_history.shown();
    if (!shown)
        return;
    const int mode = m_modes->current();
    const Entry *previous = m_history.previous();
    DocumentSource source{.value = shown->value, .name = secretNameOf(shown->key)};
    if (mode != changesMode) {
        source.format = DocumentSource::Format(mode);
        source.hexPart = m_part->value() - 1;
    } else if (previous) {
        source.before = previous->value;
    } else {
        source = {};
    }
    m_document->setPlaceholder(mode == changesMode ? m_history.whyNoPrevious()
                                                   : tr("The value is empty."));
    const std::pair presentation(mode, m_part->value());
    const bool isOtherPresentation = std::exchange(m_presentation, presentation) != presentation;
    if (std::exchange(m_key, shown->key) != shown->key)
        m_document->setDocument(source);
    else if (isOtherPresentation || mode == changesMode)
        m_document->setPresentation(source);
    else
        m_document->updateDocument(source);
}

void ValueView::showParts(int count)
{
    const QStringList around = tr("Part %1 of %L2").arg(u"\n"_s).arg(count).split(u'\n');
    const QSignalBlocker blocker(m_part);
    m_part->setPrefix(around.first());
    m_part->setSuffix(around.last());
    m_part->setRange(1, count);
    m_part->setVisible(count > 1);
}

void ValueView::copyValue(QWidget &button) const
{
    if (const Entry *shown = m_history.shown())
        m_document->copyValue(button, shown->value,
                              maskValue(shown->value, secretNameOf(shown->key)));
}

} // namespace EtcdRegistry
