// SPDX-License-Identifier: MIT
#include "gui/edit/editdialog.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "gui/edit/diffview.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/jsonhighlighter.h"
#include "gui/widgets/writeguards.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

EditDialog::EditDialog(const WriteGuard &guard, const QString &title, const QString &subject,
                       const QByteArray &value, QWidget *parent)
    : QDialog(parent)
    , m_guard(guard)
    , m_text(value)
    , m_seen(value)
    , m_heading(new QLabel)
    , m_editor(new QPlainTextEdit)
    , m_changes(new DiffView)
    , m_conflictPane(new QWidget)
    , m_conflict(new DiffView)
    , m_fault(new FieldMessage(this))
    , m_outcome(new FieldMessage(this))
    , m_note(new FieldMessage(this))
{
    constexpr qsizetype maxHighlighted = 100'000;
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    auto *name = new ElidedLabel;
    name->setTextFormat(Qt::PlainText);
    name->setFont(Theme::documentFont());
    name->setText(plainLine(subject));

    m_editor->setObjectName(u"editor"_s);
    m_editor->setAccessibleName(tr("Value"));
    m_editor->setFont(Theme::documentFont());
    m_editor->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_editor->setTabChangesFocus(true);
    if (m_text.format() == ValueText::Format::Json && value.size() <= maxHighlighted)
        new JsonHighlighter(m_editor);
    m_editor->setPlainText(m_text.text());
    m_changes->setObjectName(u"changes"_s);
    m_conflict->setObjectName(u"conflict"_s);
    m_conflict->setAccessibleName(tr("Changes by another client"));
    m_fault->setObjectName(u"fault"_s);
    m_fault->setBuddy(m_editor);
    m_outcome->setObjectName(u"outcome"_s);

    auto *ours = new QVBoxLayout;
    ours->addWidget(m_heading);
    ours->addWidget(m_editor);
    ours->addWidget(m_changes);
    auto *theirs = new QVBoxLayout(m_conflictPane);
    theirs->setContentsMargins({});
    theirs->addWidget(new QLabel(tr("Changed in etcd meanwhile")));
    theirs->addWidget(m_conflict);
    m_conflictPane->hide();
    auto *panes = new QHBoxLayout;
    panes->addLayout(ours, 1);
    panes->addWidget(m_conflictPane, 1);

    auto *buttons = new QDialogButtonBox;
    m_back = buttons->addButton(tr("&Back"), QDialogButtonBox::ResetRole);
    m_next = buttons->addButton(QString(), QDialogButtonBox::AcceptRole);
    m_next->setObjectName(u"nextButton"_s);
    m_next->setDefault(true);
    m_next->setProperty("primary", true);
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(name);
    layout->addLayout(panes, 1);
    for (QWidget *each : std::initializer_list<QWidget *>{m_fault, m_outcome, m_note, buttons})
        layout->addWidget(each);

    m_checkTimer.setSingleShot(true);
    m_checkTimer.setInterval(300ms);
    connect(&m_checkTimer, &QTimer::timeout, this, [this] { check(); });
    connect(m_editor, &QPlainTextEdit::textChanged, &m_checkTimer, qOverload<>(&QTimer::start));
    connect(m_back, &QPushButton::clicked, this, [this] { setStage(Stage::Editing); });
    connect(buttons, &QDialogButtonBox::accepted, this, &EditDialog::advance);
    connect(buttons, &QDialogButtonBox::rejected, this, &EditDialog::reject);
    connect(&guard, &WriteGuard::changed, this, [this] { setStage(m_stage); });
    addAction(tr("Continue"), QKeySequence(u"Ctrl+Return"_s), m_next, &QPushButton::click);
    setStage(Stage::Editing);
    Measures::resizeOnScreen(*this, QSize(Measures::units(760), Measures::units(520)));
}

void EditDialog::setValidator(Validator validator)
{
    m_validator = std::move(validator);
    check();
}

void EditDialog::setNote(const QString &note)
{
    m_note->say(FieldMessage::Kind::Help, note);
}

/// toPlainText() would turn non-breaking spaces into spaces.
QString EditDialog::typedText() const
{
    return m_editor->document()
        ->toRawText()
        .replace(QChar::ParagraphSeparator, u'\n')
        .replace(QChar::LineSeparator, u'\n');
}

/// Shows what is wrong with the text, and returns its value if nothing is.
std::optional<QByteArray> EditDialog::check(bool movesCursor)
{
    m_checkTimer.stop();
    m_editor->setExtraSelections({});
    const QString text = typedText();
    std::optional<QByteArray> value = m_text.valueOf(text);
    if (!value) {
        m_fault->say(FieldMessage::Kind::Error, tr("Enter pairs of hexadecimal digits."));
        return {};
    }
    const bool isHex = m_text.format() == ValueText::Format::Hex;
    const QByteArray typed = isHex ? *value : text.toUtf8(); // whose offsets are those on screen
    std::optional<ValueFault> fault = m_validator ? m_validator(typed) : std::nullopt;
    const bool isError = fault.has_value();
    if (const auto invalid = Json::fault(typed);
        !fault && invalid && m_text.format() == ValueText::Format::Json)
        fault = {tr("The value is no longer valid JSON: %1.").arg(invalid->reason),
                 invalid->offset};
    if (!fault) {
        m_fault->clear();
        return value;
    }
    if (fault->offset >= 0 && !isHex) {
        const Json::Position position = Json::position(typed, fault->offset);
        fault->message = tr("Line %1, column %2: %3")
                             .arg(QString::number(position.line), QString::number(position.column),
                                  fault->message);
        QTextCursor cursor(m_editor->document());
        cursor.setPosition(int(QString::fromUtf8(typed.first(fault->offset)).size()));
        m_editor->setExtraSelections(
            {tintedLine(cursor, Theme::color(Theme::Role::Error, palette()))});
        if (movesCursor && isError)
            m_editor->setTextCursor(cursor);
    }
    m_fault->say(isError ? FieldMessage::Kind::Error : FieldMessage::Kind::Warning, fault->message);
    return isError ? std::nullopt : value;
}

void EditDialog::advance()
{
    if (m_stage == Stage::Reviewing) {
        m_outcome->clear();
        setStage(Stage::Saving);
        Q_EMIT saveRequested(m_seen, m_value);
    } else if (const std::optional<QByteArray> value = check(true)) {
        m_value = *value;
        m_changes->setValues(m_seen, m_value, Secrets::Shown);
        if (const QString warning = m_adviser ? m_adviser(m_value) : QString(); !warning.isEmpty())
            m_fault->say(FieldMessage::Kind::Warning, warning);
        setStage(Stage::Reviewing);
    } else {
        m_editor->setFocus();
    }
}

void EditDialog::setStage(Stage stage)
{
    m_stage = stage;
    const bool isEditing = stage == Stage::Editing;
    m_heading->setText(!isEditing                                  ? tr("Changes to be saved")
                       : m_text.format() == ValueText::Format::Hex ? tr("Value, in hexadecimal")
                                                                   : tr("Value"));
    m_editor->setVisible(isEditing);
    m_changes->setVisible(!isEditing);
    m_back->setVisible(!isEditing);
    m_back->setEnabled(stage == Stage::Reviewing);
    m_next->setText(isEditing                       ? tr("&Review changes")
                    : stage == Stage::Saving        ? tr("Saving...")
                    : m_guard.guards().isProduction ? tr("&Save in production")
                                                    : tr("&Save"));
    m_next->setEnabled(isEditing
                       || (stage == Stage::Reviewing && (m_value != m_seen || m_allowsUnchanged)));
    (isEditing ? m_editor : m_changes)->setFocus();
}

void EditDialog::failed(const QString &message)
{
    m_outcome->say(FieldMessage::Kind::Error, message);
    setStage(Stage::Editing);
}

void EditDialog::conflicted(const QByteArray &current)
{
    m_conflict->setValues(std::exchange(m_seen, current), current, Secrets::Shown);
    m_conflictPane->show();
    failed(tr("Nothing was saved, because another client wrote this key meanwhile. Saving again "
              "replaces its version with yours: copy over what you want to keep."));
}

void EditDialog::reject()
{
    if (m_stage == Stage::Saving) // its result has to be shown somewhere
        return;
    if (typedText() == m_text.text())
        return QDialog::reject();
    confirmDiscard(this, [this] { QDialog::reject(); });
}

} // namespace EtcdRegistry
