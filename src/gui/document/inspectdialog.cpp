// SPDX-License-Identifier: MIT
#include "gui/document/inspectdialog.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/searchbar.h"
#include "gui/style/measures.h"
#include "gui/widgets/writeguards.h"
#include "model/base/documentdifference.h"
#include "model/base/shortener.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "ui_inspectdialog.h"

#include <QAction>
#include <QCloseEvent>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// "2.14.1 → 2.15.0". Quotes stay where they are the difference, or all that there is to see.
static QString changeText(const FieldChange &change)
{
    const auto bare = [](const QByteArray &json) {
        const bool isQuoted = json.size() > 2 && json.startsWith('"') && json.endsWith('"');
        return isQuoted ? json.sliced(1).chopped(1) : json;
    };
    const bool keepsQuotes = bare(change.before).trimmed() == bare(change.after).trimmed();
    const auto shown = [&](const QByteArray &json) {
        return json.isNull() ? InspectDialog::tr("not set")
                             : plainText(QString::fromUtf8(keepsQuotes ? json : bare(json)),
                                         longestLine, Secrets::Shown);
    };
    return shown(change.before) + u" → "_s + shown(change.after);
}

static QString shortPath(const QString &path)
{
    constexpr qsizetype maxLength = 36;
    return Shortener().shortened(plainLine(path),
                                 [](const QString &text) { return text.size() <= maxLength; });
}

InspectDialog::InspectDialog(Session &session, QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_ui(std::make_unique<Ui::InspectDialog>())
    , m_details(new DetailsPanel(session))
    , m_undo(addAction(tr("Undo"), this, &InspectDialog::undoRequested))
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    m_ui->outer->insertWidget(0, m_details, 1);
    m_details->useInWindow(*m_ui->review, *m_ui->editButton);
    m_details->listenForSearch(this);
    m_ui->fault->setBuddy(&document().edit());
    m_ui->conflict->fitToDocument();
    m_ui->lineChanges->fitToDocument();
    m_ui->undoHint->setForegroundRole(QPalette::PlaceholderText);
    for (const auto &[button, role] : {std::pair(m_ui->editButton, QDialogButtonBox::ActionRole),
                                       {m_ui->saveValue, QDialogButtonBox::AcceptRole},
                                       {m_ui->closeButton, QDialogButtonBox::RejectRole}})
        m_ui->buttons->addButton(button, role);
    if (const QAction *undo = undoActionOf(parent))
        m_undo->setShortcuts(undo->shortcuts());
    addAction(tr("Save"), m_ui->saveValue, &QPushButton::click)
        ->setShortcuts({QKeySequence(u"Ctrl+Return"_s), QKeySequence::Save});
    for (const auto all = actions(); QAction * action : all)
        action->setAutoRepeat(false); // a held key would also save over a conflict

    m_checkTimer.setSingleShot(true);
    m_checkTimer.setInterval(300ms);
    m_checkTimer.callOnTimeout(this, [this] { check(); });
    connect(&document().edit(), &DocumentEdit::edited, this, [this] {
        m_isChanged = true; // until the check knows better
        m_checkTimer.start();
        showButtons();
    });
    connect(&document().edit(), &DocumentEdit::valuePasted, this, &InspectDialog::takePasted);
    connect(m_ui->buttons, &QDialogButtonBox::accepted, this, &InspectDialog::save);
    connect(m_ui->buttons, &QDialogButtonBox::rejected, this, &InspectDialog::reject);
    connect(m_details, &DetailsPanel::subjectChanged, this, &InspectDialog::showTitle);
    connect(&session.writeGuard(), &WriteGuard::changed, this, &InspectDialog::showButtons);
    connect(&session.edits().undoStack(), &UndoStack::changed, this, [this] {
        if (!isEditing() && m_session.edits().undoStack().last() != m_savedAction)
            m_ui->undoHint->clear(); // Undo would take back something else
    });
    showButtons();
}

InspectDialog::InspectDialog(Session &session, const Rows &rows, QWidget *parent)
    : InspectDialog(session, parent)
{
    m_details->setRows(rows);
    m_ui->closeButton->setFocus();
}

InspectDialog::InspectDialog(Session &session, const QString &title, const QString &key,
                             QWidget *parent)
    : InspectDialog(session, parent)
{
    m_details->setKey(key);
    setWindowTitle(title);
}

InspectDialog::~InspectDialog() = default;

DocumentView &InspectDialog::document() const
{
    return m_details->document();
}

void InspectDialog::showTitle()
{
    constexpr qsizetype maxTitleLength = 120;
    if (m_details->subject().isEmpty())
        return;
    const QString subject = plainText(m_details->subject(), maxTitleLength);
    setWindowTitle((isEditing() ? tr("Edit %1 on %2").arg(subject, m_session.writeGuard().title())
                                : tr("Inspect %1").arg(subject))
                       .replace(u"[*]"_s, u"[*][*]"_s)); // escapes Qt's placeholder
}

void InspectDialog::showButtons()
{
    m_ui->saveValue->setVisible(isEditing());
    m_ui->saveValue->setText(m_isSaving                        ? tr("Saving...")
                             : m_session.guards().isProduction ? tr("&Save in production...")
                                                               : tr("&Save"));
    m_ui->saveValue->setEnabled(isEditing() && !m_isSaving && (m_isChanged || m_rules.isNew));
    m_ui->closeButton->setText(isEditing() ? tr("&Cancel") : tr("&Close"));
    m_ui->closeButton->setEnabled(!m_isSaving);
    (isEditing() ? m_ui->saveValue : m_ui->closeButton)->setDefault(true);
    m_undo->setEnabled(!isEditing());
}

void InspectDialog::load(const QByteArray &original, const QByteArray &edited)
{
    using Kind = DocumentText::Kind;
    m_untouched = m_text.emplace(original).text();
    const ValueText::Format format = m_text->format();
    document().startEditing({edited == original ? m_untouched : ValueText::textOf(edited, format),
                             format == ValueText::Format::Json  ? Kind::Json
                             : format == ValueText::Format::Hex ? Kind::Hex
                                                                : Kind::Text,
                             DocumentText::LongLines::Whole},
                            m_untouched);
    m_ui->fault->setHelp(format == ValueText::Format::Hex ? tr("The value is in hexadecimal.")
                                                          : QString());
}

void InspectDialog::startEditing(const QByteArray &value, EditRules rules)
{
    m_onlyEdits = !isVisible();
    m_rules = std::move(rules);
    m_seen = value;
    m_details->setEditing(true);
    const QByteArray draft = m_rules.draft.value_or(value);
    load(draft, draft);
    m_ui->outcome->clear();
    m_ui->conflictPart->hide();
    m_ui->undoHint->setText(m_rules.isUndoable ? undoHintFor(parentWidget()) : QString());
    showTitle();
    check();
    document().setFocus();
}

/// The pasted text lacks what only the bytes have, such as line ends, or that they are binary.
void InspectDialog::takePasted(const QByteArray &value)
{
    if (!m_text || m_text->valueOf(document().toPlainText()) == value)
        return;
    const QString untouched = m_untouched;
    load(value, value);
    m_untouched = untouched;
    check();
}

void InspectDialog::stopEditing()
{
    m_checkTimer.stop();
    m_text.reset();
    m_isSaving = false;
    m_ui->outcome->clear();
    if (m_onlyEdits)
        return;
    m_ui->fault->setHelp({});
    m_details->setEditing(false);
    document().stopEditing();
    document().setFocus();
    showTitle();
    showButtons();
}

/// Shows the changes and what is wrong with them, and returns the value if it can be saved.
std::optional<QByteArray> InspectDialog::check(bool isSaving)
{
    m_checkTimer.stop();
    if (!m_text)
        return {};
    const QString text = document().toPlainText();
    std::optional<QByteArray> value = m_text->valueOf(text);
    m_isChanged = value != m_seen;
    showButtons();
    m_ui->fault->clear();
    m_ui->note->setHelp(m_rules.note);
    document().edit().markFault({});
    if (!value) {
        showChanges({}, {});
        showFault({tr("Enter pairs of hexadecimal digits.")}, true, isSaving);
        return {};
    }
    // The typed text has the offsets of the screen.
    const QByteArray typed = m_text->format() == ValueText::Format::Hex ? *value : text.toUtf8();
    const EditPreview preview = m_rules.preview(typed);
    const std::optional<Json::Fault> invalid =
        m_text->format() == ValueText::Format::Json ? Json::fault(typed) : std::nullopt;
    showChanges(invalid ? std::nullopt : value, preview);
    if (preview.fault) {
        showFault(*preview.fault, true, isSaving);
        return {};
    }
    if (invalid)
        showFault(
            {tr("The value is no longer valid JSON: %1.").arg(invalid->reason), invalid->offset},
            false, false);
    return value;
}

void InspectDialog::showFault(ValueFault fault, bool isError, bool isSaving)
{
    const QByteArray typed = document().toPlainText().toUtf8();
    if (fault.offset >= 0 && fault.offset <= typed.size() && m_text
        && m_text->format() != ValueText::Format::Hex) {
        const Json::Position at = Json::position(typed, fault.offset);
        fault.message =
            tr("Line %1, column %2: %3")
                .arg(QString::number(at.line), QString::number(at.column), fault.message);
        const int position = int(QString::fromUtf8(typed.first(fault.offset)).size());
        document().edit().markFault(position);
        if (isSaving)
            document().edit().select({position, position});
    }
    m_ui->fault->say(isError ? FieldMessage::Kind::Error : FieldMessage::Kind::Warning,
                     isSaving ? tr("Not saved. %1").arg(fault.message) : fault.message);
    if (isError) // it is about a change that is saved
        m_ui->note->setHelp({});
}

/// No value: the text can't be read as one.
void InspectDialog::showChanges(const std::optional<QByteArray> &value, const EditPreview &preview)
{
    QList<Fact> changes;
    const bool isHex = m_text && m_text->format() == ValueText::Format::Hex;
    const auto isLines = [](const QByteArray &text) {
        return text.contains('\n') && Json::fault(text);
    };
    const bool showsLines =
        value && value != m_seen && !isHex && !m_rules.isNew
        && (isLines(m_seen) || isLines(*value) || ValueText::hasByteOrderMark(m_seen)
            || ValueText::hasByteOrderMark(*value));
    if (showsLines) {
        m_ui->lineChanges->setDocument(
            {.value = *value, .secrets = Secrets::Shown, .before = m_seen, .context = 1});
    } else if (value && value != m_seen && (isHex || m_rules.isNew)) {
        changes += {tr("Value"), tr("%L1 bytes → %L2 bytes").arg(m_seen.size()).arg(value->size())};
    } else if (value && value != m_seen) {
        const Difference difference = editedFields(m_seen, *value);
        for (const FieldChange &change : difference.fields)
            changes +=
                {change.name.isNull() ? tr("Value") : shortPath(change.name), changeText(change)};
        if (difference.more > 0 || changes.isEmpty())
            changes += {QString(), differenceText({{}, difference.more})};
        if (!preview.followingFields.isEmpty())
            changes +=
                {shortPath(preview.followingFields.join(tr(", "))), tr("follow the address")};
    }
    m_ui->changes->setFacts(changes);
    m_ui->changes->setVisible(!changes.isEmpty());
    m_ui->lineChanges->setVisible(showsLines);
    m_ui->changesCaption->setVisible(showsLines || !changes.isEmpty());
    QStringList warnings = m_isChanged || m_rules.isNew ? preview.warnings : QStringList();
    if (!preview.movesTo.isEmpty())
        warnings.prepend(tr("The instance moves to %1, under a new key.").arg(preview.movesTo));
    m_ui->consequences->say(FieldMessage::Kind::Warning, warnings.join(u'\n'));
}

void InspectDialog::save()
{
    const std::optional<QByteArray> value = m_isSaving ? std::nullopt : check(true);
    document().setFocus();
    if (!value || (!m_isChanged && !m_rules.isNew))
        return;
    if (gainsMask(m_seen, *value, m_rules.secretName))
        confirmMask(this, [this, value] { send(*value); });
    else
        send(*value);
}

void InspectDialog::send(const QByteArray &value)
{
    m_ui->outcome->clear();
    m_isSaving = true;
    document().edit().setEnabled(false); // what is typed now would be lost
    showButtons();
    Q_EMIT saveRequested(value);
}

void InspectDialog::saved()
{
    document().edit().setEnabled(true);
    stopEditing();
    if (m_onlyEdits)
        return accept();
    m_savedAction = m_session.edits().undoStack().last();
    m_ui->undoHint->setText(m_savedAction ? tr("Saved. %1").arg(m_ui->undoHint->text())
                                          : QString());
}

void InspectDialog::failed(const QString &message)
{
    m_isSaving = false;
    m_ui->outcome->say(FieldMessage::Kind::Error, message);
    document().edit().setEnabled(true);
    document().setFocus();
    check();
}

void InspectDialog::conflicted(const QByteArray &current, const std::optional<QByteArray> &merged)
{
    m_ui->conflict->setDocument({current, Secrets::Shown, std::exchange(m_seen, current)});
    m_ui->conflictPart->show();
    m_rules.isNew = false;
    if (!merged || ValueText::formatOf(*merged) != ValueText::formatOf(current))
        return failed(
            tr("Nothing was saved, because another client wrote this key meanwhile. Saving again "
               "replaces its version with yours: copy over what you want to keep."));
    load(current, *merged);
    failed(tr("Nothing was saved, because another client wrote this key meanwhile. The editor now "
              "has its version with your changes. Check them, and save again."));
}

bool InspectDialog::isUnsaved() const
{
    return isEditing() && (m_isSaving || document().toPlainText() != m_untouched);
}

void InspectDialog::discard(const std::function<void()> &next)
{
    const auto proceed = [this, next] {
        stopEditing();
        m_ui->undoHint->clear();
        if (m_onlyEdits)
            QDialog::reject();
        next();
    };
    if (m_isSaving) // its result has to be shown somewhere
        return;
    isUnsaved() ? confirmDiscard(this, proceed) : proceed();
}

void InspectDialog::reject()
{
    isEditing() ? discard([] {}) : QDialog::reject();
}

void InspectDialog::closeEvent(QCloseEvent *event)
{
    m_onlyEdits |= isEditing() && !isUnsaved();
    if (!isUnsaved())
        return QDialog::closeEvent(event);
    event->ignore();
    discard([this] { QDialog::reject(); });
}

} // namespace EtcdRegistry
