// SPDX-License-Identifier: MIT
#include "gui/keys/valueview.h"

#include "base/continuation.h"
#include "gui/edit/diffview.h"
#include "gui/keys/parts.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/documentview.h"
#include "gui/widgets/jsonhighlighter.h"
#include "gui/widgets/viewswitch.h"
#include "model/keys/keyhistory.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QSpinBox>
#include <QStackedLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ValueView::ValueView(KeyHistory &history, QWidget *parent)
    : QWidget(parent)
    , m_history(history)
    , m_modes(new ViewSwitch(Qt::Horizontal))
    , m_earlier(makeSmallButton(u"earlierButton"_s, tr("Earlier")))
    , m_later(makeSmallButton(u"laterButton"_s, tr("Later")))
    , m_reveal(makeRevealButton())
    , m_pages(new QStackedLayout)
    , m_text(new QPlainTextEdit)
    , m_highlighter(new JsonHighlighter(m_text))
    , m_changes(new DiffView)
    , m_note(new QLabel)
    , m_part(new QSpinBox)
{
    m_modes->add(u"jsonMode"_s, tr("JSON"));
    m_modes->add(u"textMode"_s, tr("Text"));
    m_modes->add(u"hexMode"_s, tr("Hex"));
    m_modes->add(u"changesMode"_s, tr("Changes"));
    m_later->setToolTip(tr("Show the next revision"));
    m_text->setObjectName(u"value"_s);
    m_text->setAccessibleName(tr("Value"));
    m_text->setReadOnly(true);
    m_text->setFont(Theme::documentFont());
    m_text->setWordWrapMode(QTextOption::WrapAnywhere);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setMinimumHeight(Measures::units(80));
    m_note->setObjectName(u"noChanges"_s);
    m_note->setTextFormat(Qt::PlainText);
    m_note->setWordWrap(true);
    m_note->setAlignment(Qt::AlignCenter);
    m_note->setForegroundRole(QPalette::PlaceholderText);
    m_part->setObjectName(u"part"_s);
    m_part->setAccessibleName(tr("Part of the value"));

    QBoxLayout *controls = makeControlRow();
    controls->addWidget(m_modes);
    controls->addStretch();
    controls->addWidget(m_earlier);
    controls->addWidget(m_later);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addLayout(controls);
    layout->addWidget(m_reveal, 0, Qt::AlignLeft);
    layout->addLayout(m_pages, 1);
    layout->addWidget(m_part);
    for (QWidget *page : std::initializer_list<QWidget *>{m_text, m_changes, m_note})
        m_pages->addWidget(page);

    connect(&history, &KeyHistory::changed, this, &ValueView::follow);
    connect(m_modes, &ViewSwitch::currentChanged, this, [this] { showValue(); });
    connect(m_reveal, &QPushButton::clicked, this, [this] { showValue(); });
    connect(m_part, &QSpinBox::valueChanged, this, &ValueView::showPart);
    connect(m_earlier, &QPushButton::clicked, this, [this] { m_history.step(-1); });
    connect(m_later, &QPushButton::clicked, this, [this] { m_history.step(1); });
}

void ValueView::follow()
{
    const Entry *shown = m_history.shown();
    setVisible(shown != nullptr);
    if (!shown) {
        m_shown = {};
        m_formatting.reset();
        return;
    }
    m_earlier->setEnabled(m_history.previous() != nullptr);
    m_earlier->setToolTip(m_history.previous() ? tr("Show the previous revision")
                                               : m_history.whyNoPrevious());
    m_later->setEnabled(shown != m_history.current());
    showValue(std::get<QString>(m_shown) != shown->key);
}

void ValueView::showValue(bool choosesFormat)
{
    const Entry *shown = m_history.shown();
    if (!shown)
        return;
    const int mode = m_modes->current();
    const Entry *previous = mode == changesMode ? m_history.previous() : nullptr;
    m_note->setText(m_history.whyNoPrevious());
    if (choosesFormat)
        m_reveal->setChecked(false);
    const bool isRevealed = m_reveal->isChecked();
    const std::tuple wanted(shown->key, shown->modRevision, previous ? previous->modRevision : 0,
                            mode, isRevealed);
    if (std::exchange(m_shown, wanted) == wanted)
        return;
    m_formatting = std::make_unique<QObject>();
    m_text->clear();
    m_text->setPlaceholderText(shown->value.isEmpty() ? tr("The value is empty.")
                                                      : tr("Loading..."));
    // A key such as config/db/password is a secret as a whole.
    const QString name = shown->key.section(u'/', -1);
    if (mode == changesMode) {
        const auto masked = [&name](const Entry &entry) { return maskValue(entry.value, name); };
        m_reveal->setVisible(
            previous && (masked(*previous) != previous->value || masked(*shown) != shown->value));
        if (previous && !isRevealed && previous->value != shown->value
            && (masked(*shown) != maskValue(shown->value)
                || masked(*previous) != maskValue(previous->value)))
            m_changes->setValues("*** #1", "*** #2");
        else if (previous)
            m_changes->setValues(previous->value, shown->value,
                                 isRevealed ? Secrets::Shown : Secrets::Masked);
        m_pages->setCurrentWidget(previous ? static_cast<QWidget *>(m_changes) : m_note);
        return m_part->hide();
    }
    m_workers.run([=, exact = shown->value] {
        const QByteArray masked = maskValue(exact, name);
        const QByteArray &value = isRevealed ? exact : masked;
        return std::pair(ValuePages(value, choosesFormat ? ValuePages::bestFormat(value)
                                                         : ValuePages::Format(mode)),
                         masked != exact);
    }) | then(m_formatting.get(), [this](const std::pair<ValuePages, bool> &result) {
        m_reveal->setVisible(result.second);
        showPages(result.first);
    });
}

void ValueView::showPages(const ValuePages &pages)
{
    m_value = pages;
    const ValuePages::Format format = pages.format();
    std::get<int>(m_shown) = int(format);
    m_modes->setCurrent(int(format));
    m_text->setLineWrapMode(format == ValuePages::Format::Hex ? QPlainTextEdit::NoWrap
                                                              : QPlainTextEdit::WidgetWidth);
    m_highlighter->setDocument(format == ValuePages::Format::Json ? m_text->document() : nullptr);
    const QStringList around =
        tr("Part %1 of %L2").arg(u"\n"_s).arg(m_value.partCount()).split(u'\n');
    const QSignalBlocker blocker(m_part);
    m_part->setPrefix(around.first());
    m_part->setSuffix(around.last());
    m_part->setRange(1, m_value.partCount());
    m_part->setValue(1);
    m_part->setVisible(m_value.partCount() > 1);
    m_pages->setCurrentWidget(m_text);
    showPart();
}

void ValueView::showPart()
{
    m_text->setPlainText(m_value.part(m_part->value() - 1));
}

} // namespace EtcdRegistry
