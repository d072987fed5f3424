// SPDX-License-Identifier: MIT
#include "gui/document/documentview.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/document/searchbar.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/writeguards.h"
#include "model/history/store/historyevent.h"

#include <QAbstractTextDocumentLayout>
#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QToolTip>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static SearchBar::Target searchTargetOf(DocumentEdit *edit)
{
    return {edit, [edit] { return edit->text().text(); }, [edit] { return edit->selection(); },
            [edit](TextRange range) { edit->select(range); }};
}

DocumentView::DocumentView(QWidget *parent)
    : QWidget(parent)
    , m_edit(new DocumentEdit)
    , m_search(new SearchBar(searchTargetOf(m_edit)))
    , m_stripped(new QLabel(strippedText()))
    , m_reveal(new QPushButton(tr("Show secrets")))
    , m_pathLine(new QWidget)
{
    m_edit->setObjectName(u"documentText"_s);
    m_edit->setContextMenuPolicy(Qt::CustomContextMenu);
    m_stripped->setObjectName(u"strippedNote"_s);
    m_stripped->setTextFormat(Qt::PlainText);
    m_stripped->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_stripped->setWordWrap(true);
    m_stripped->setContentsMargins(Measures::narrowGap(), Measures::narrowGap(), 0, 0);
    m_stripped->hide();
    m_reveal->setObjectName(u"revealButton"_s);
    m_reveal->setProperty("small", true);
    m_reveal->setCheckable(true);
    m_reveal->setAutoDefault(false);
    m_reveal->hide();
    m_search->setContentsMargins(Measures::gap(), Measures::narrowGap(), Measures::gap(), 0);
    m_search->listenTo(this);
    setUpPathLine();
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->setSpacing(Measures::narrowGap());
    layout->addWidget(m_search);
    layout->addWidget(m_stripped);
    layout->addWidget(m_reveal, 0, Qt::AlignLeft);
    layout->addWidget(m_edit, 1);
    layout->addWidget(m_pathLine);
    setFocusProxy(m_edit);
    setTabOrder(m_edit, m_reveal); // Tab enters at the proxy, and would skip what precedes it

    connect(m_reveal, &QPushButton::toggled, this, [this](bool isShown) {
        m_reveal->setText(isShown ? tr("Hide secrets") : tr("Show secrets"));
    });
    connect(m_reveal, &QPushButton::clicked, this, [this] { request(Change::Presentation); });
    connect(m_search, &SearchBar::matchesChanged, m_edit,
            [this] { m_edit->setMatches(m_search->matches()); });
    connect(m_edit, &DocumentEdit::contentChanged, m_search, &SearchBar::refresh);
    connect(m_edit, &QPlainTextEdit::selectionChanged, m_search, &SearchBar::showCount);
    connect(m_edit, &DocumentEdit::contentChanged, this, &DocumentView::showPath);
    connect(m_edit, &QPlainTextEdit::cursorPositionChanged, this, &DocumentView::showPath);
    connect(m_edit, &QWidget::customContextMenuRequested, this, &DocumentView::showMenu);
}

void DocumentView::setStripped(bool isStripped)
{
    m_stripped->setVisible(isStripped);
}

void DocumentView::setUpPathLine()
{
    m_path = new ElidedLabel;
    m_path->setObjectName(u"fieldPath"_s);
    m_path->setTextFormat(Qt::PlainText);
    m_path->setFont(Theme::documentFont());
    m_path->setForegroundRole(QPalette::PlaceholderText);
    m_path->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *line = Measures::withoutGaps(new QHBoxLayout(m_pathLine));
    line->addWidget(m_path, 1);
    const auto addLink = [&](const QString &name, const QString &text, const auto &textOf) {
        auto *link = new QPushButton(text);
        link->setObjectName(name);
        link->setProperty("link", true);
        link->setAutoDefault(false);
        link->setFocusPolicy(Qt::TabFocus);
        line->addWidget(link);
        connect(link, &QPushButton::clicked, this, [this, link, textOf] {
            if (const JsonOutline::Node *field = currentField()) {
                const QString copied = textOf(m_edit->text().outline(), *field);
                copy(*link, copied, copied);
            }
        });
        return link;
    };
    m_copyValue = addLink(u"copyFieldValue"_s, tr("Copy value"),
                          [](const JsonOutline &outline, const JsonOutline::Node &field) {
                              return fieldToCopy(outline.valueOf(field));
                          });
    m_copyPath = addLink(u"copyFieldPath"_s, tr("Copy path"),
                         [](const JsonOutline &outline, const JsonOutline::Node &field) {
                             return clipboardValue(outline.pathOf(field));
                         });
    m_pathLine->setContentsMargins(Measures::gap(), 0, Measures::gap(), Measures::hairGap());
    m_pathLine->hide();
}

void DocumentView::fitToDocument()
{
    m_isFitted = true;
    m_edit->setProperty("card", true);
    m_search->setContentsMargins(0, 0, 0, Measures::hairGap());
    m_pathLine->setContentsMargins({});
    layout()->setSizeConstraint(QLayout::SetMinAndMaxSize);
    m_pathLine->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_search->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_reveal->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    connect(m_edit->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged,
            this, &DocumentView::fitHeight,
            Qt::QueuedConnection); // it lays out lines, which emits this signal
    connect(m_edit, &DocumentEdit::contentChanged, this, &DocumentView::fitHeight);
}

void DocumentView::fitHeight()
{
    constexpr int minLines = 6, maxLines = 200;
    if (!m_isFitted)
        return;
    m_edit->setMinimumHeight(m_edit->neededHeight(minLines));
    m_edit->setMaximumHeight(m_edit->neededHeight(maxLines));
}

void DocumentView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_edit->setAccessibleName(accessibleName().isEmpty() ? tr("Document") : accessibleName());
    fitHeight();
}

void DocumentView::setPlaceholder(const QString &text)
{
    if (std::exchange(m_placeholder, text) == text)
        return;
    m_edit->setPlaceholderText(text);
    m_edit->viewport()->update(); // which Qt 6.4 omits
}

void DocumentView::setDocument(const DocumentSource &source)
{
    if (std::exchange(m_source, source) == source && !m_reveal->isChecked())
        return;
    m_reveal->setChecked(false);
    request(Change::Document);
}

void DocumentView::setPresentation(const DocumentSource &source)
{
    if (std::exchange(m_source, source) != source)
        request(Change::Document);
}

void DocumentView::updateDocument(const DocumentSource &source, DocumentEdit::Marks marks)
{
    if (std::exchange(m_source, source) != source)
        request(marks == DocumentEdit::Marks::None ? Change::Presentation : Change::Version);
}

/// A large value is rendered in a thread, and only its newest version if several arrive meanwhile.
void DocumentView::request(Change change)
{
    constexpr qsizetype maxRenderedHere = 50'000;
    m_pending = std::max(m_pending, change);
    if (m_pending == Change::None || !m_edit->isReadOnly())
        return;
    const auto work = [source = m_source, reveals = m_reveal->isChecked()] {
        return renderDocument(source, reveals);
    };
    if (m_source.value.size() + m_source.before.value_or(QByteArray()).size() <= maxRenderedHere) {
        m_pending = std::max(m_pending, std::exchange(m_awaited, Change::None));
        return display(work(), std::exchange(m_pending, Change::None));
    }
    if (change == Change::Document) {
        m_awaited = Change::None;
        m_edit->setText({});
        m_edit->setPlaceholderText(tr("Loading..."));
        m_reveal->hide();
    }
    if (std::exchange(m_isRendering, true))
        return;
    m_awaited = std::exchange(m_pending, Change::None);
    m_workers.run(work) | then(this, [this](const RenderedDocument &document) {
        m_isRendering = false;
        if (m_awaited != Change::None)
            display(document, std::exchange(m_awaited, Change::None));
        request(Change::None);
    });
}

void DocumentView::display(const RenderedDocument &document, Change change)
{
    m_reveal->setVisible(document.hasSecrets);
    m_edit->setPlaceholderText(m_placeholder);
    if (change == Change::Document) {
        m_pathLine->hide();
        m_edit->setText(document.text);
    } else {
        m_edit->updateText(document.text, change == Change::Version
                                              ? DocumentEdit::Marks::ChangedLines
                                              : DocumentEdit::Marks::None);
    }
    Q_EMIT rendered(document.hexParts);
}

void DocumentView::startEditing(const DocumentText &text, const QString &original)
{
    m_awaited = Change::None;
    m_reveal->hide();
    m_edit->setPlaceholderText({});
    m_edit->stopEditing(); // the text that comes now is nothing to undo
    m_edit->updateText(text, DocumentEdit::Marks::None);
    m_edit->startEditing(original);
    fitHeight();
}

void DocumentView::stopEditing()
{
    m_edit->stopEditing();
    m_pending = Change::None;
    request(Change::Presentation);
}

bool DocumentView::hidesSecrets() const
{
    return m_edit->isReadOnly() && !m_reveal->isChecked() && m_source.secrets == Secrets::Masked;
}

static void confirmCopy(QWidget &button, bool isMasked)
{
    QToolTip::showText(button.mapToGlobal(QPoint()),
                       isMasked ? DocumentView::tr("Copied, with *** in place of secrets")
                                : DocumentView::tr("Copied"),
                       &button);
}

void DocumentView::copy(QWidget &button, const QString &exact, const QString &masked) const
{
    const bool isMasked = hidesSecrets() && masked != exact;
    QGuiApplication::clipboard()->setText(isMasked ? masked : exact);
    confirmCopy(button, isMasked);
}

void DocumentView::copyValue(QWidget &button, const QByteArray &exact,
                             const QByteArray &masked) const
{
    const bool isMasked = hidesSecrets() && masked != exact;
    const QByteArray &value = isMasked ? masked : exact;
    auto *data = new QMimeData;
    data->setText(QString::fromUtf8(bestFormat(value) == DocumentSource::Format::Hex ? value.toHex()
                                                                                     : value));
    data->setData(DocumentEdit::valueMimeType, value);
    QGuiApplication::clipboard()->setMimeData(data);
    confirmCopy(button, isMasked);
}

const JsonOutline::Node *DocumentView::currentField() const
{
    return m_edit->text().outline().fieldAt(m_edit->selection().start);
}

/// The line appears with the first field, and then stays, so that the layout does not jump.
void DocumentView::showPath()
{
    const JsonOutline &outline = m_edit->text().outline();
    const JsonOutline::Node *field = currentField();
    if (field)
        m_pathLine->show();
    m_path->setText(field ? plainText(outline.pathOf(*field), longestLine, Secrets::Shown)
                          : QString());
    const QString refusal = field ? QString() : tr("Put the cursor in a field first.");
    const bool isSecret =
        field && hidesSecrets() && !m_reveal->isHidden() && outline.valueOf(*field) == uR"("***")";
    showRefusal(m_copyPath, refusal);
    showRefusal(m_copyValue, isSecret ? tr("The value is a secret. Show secrets first.") : refusal);
}

void DocumentView::showMenu(QPoint position)
{
    if (!m_edit->textCursor().hasSelection())
        m_edit->setTextCursor(m_edit->cursorForPosition(position));
    QMenu *menu = m_edit->createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addSeparator();
    menu->addAction(tr("Find..."), QKeySequence::Find, m_search, &SearchBar::open);
    if (m_edit->text().kind() == DocumentText::Kind::Json) {
        menu->addAction(tr("Fold all"), m_edit, &DocumentEdit::foldAll);
        menu->addAction(tr("Unfold all"), m_edit, &DocumentEdit::unfoldAll);
    }
    menu->popup(m_edit->viewport()->mapToGlobal(position));
}

} // namespace EtcdRegistry
