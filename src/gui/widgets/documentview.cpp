// SPDX-License-Identifier: MIT
#include "gui/widgets/documentview.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/widgets/jsonhighlighter.h"

#include <QBoxLayout>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

// Limits that keep a document of a megabyte from freezing the window: Qt colours a text and counts
// its lines at once, and lays out a line in a time that grows with the square of its length.
constexpr qsizetype longestColored = 100'000; ///< a longer text has no colours
constexpr qsizetype mostLines = 100'000;      ///< JSON of more lines is not indented
constexpr qsizetype longestRow = 10'000;      ///< a longer line is broken into several
constexpr qsizetype mostShown = 2'000'000;    ///< characters; a longer text is cut

/// Returns any bytes as readable text: what is not UTF-8 becomes replacement characters, and
/// control characters are written as \x01.
QString printable(const QByteArray &bytes)
{
    const QString text = QString::fromUtf8(bytes);
    QString result;
    for (const QChar c : text) {
        if (c.category() == QChar::Other_Control && c != u'\n' && c != u'\t')
            result += u"\\x"_s + QString::number(c.unicode(), 16).rightJustified(2, u'0');
        else
            result += c;
    }
    return result;
}

/// Returns the document as text, indented if it is JSON (an object or any other value).
QString readable(const QByteArray &document)
{
    const auto wrapped = Json::fields("{\"value\":" + document + '}');
    if (!wrapped || wrapped->size() != 1)
        return plainLines(printable(document), wholeText, Secrets::Shown);
    const QByteArray indented = Json::indented(document);
    return QString::fromUtf8(plainJson(indented.count('\n') > mostLines ? document : indented));
}

QString withoutLongLines(const QString &text)
{
    QString result;
    result.reserve(text.size() + text.size() / longestRow);
    qsizetype lineStart = 0;
    for (const QChar c : text) {
        if (c == u'\n') {
            lineStart = result.size() + 1;
        } else if (result.size() - lineStart >= longestRow && !c.isLowSurrogate()) {
            result += u'\n';
            lineStart = result.size();
        }
        result += c;
    }
    return result;
}

} // namespace

DocumentView::DocumentView(QWidget *parent)
    : QPlainTextEdit(parent)
    , m_highlighter(new JsonHighlighter(this))
    , m_reveal(makeRevealButton())
{
    (new QVBoxLayout(this))->addWidget(m_reveal, 0, Qt::AlignTop | Qt::AlignLeft);
    connect(m_reveal, &QPushButton::clicked, this, &DocumentView::showText);
    setReadOnly(true);
    setFont(Theme::documentFont());
    setFrameShape(NoFrame);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
}

void DocumentView::setPlaceholder(const QString &text)
{
    if (text == placeholderText())
        return;
    setPlaceholderText(text);
    viewport()->update();
}

void DocumentView::setDocument(const QByteArray &json, Secrets secrets)
{
    if (json == m_json)
        return;
    m_json = json;
    const bool isMasked = secrets == Secrets::Masked && maskValue(json) != json;
    m_reveal->setChecked(!isMasked);
    m_reveal->setVisible(isMasked);
    setViewportMargins(
        0, isMasked ? layout()->contentsMargins().top() + m_reveal->sizeHint().height() : 0, 0, 0);
    showText();
}

void DocumentView::showText()
{
    QString text = readable(m_reveal->isChecked() ? m_json : maskValue(m_json));
    if (text.size() > mostShown) {
        const QString note = tr("Truncated. Copy the document to get all %1 characters.")
                                 .arg(QLocale().toString(text.size()));
        text = text.first(mostShown) + u"\n\u2026\n"_s + note;
    }
    m_highlighter->setDocument(text.size() > longestColored ? nullptr : document());
    setPlainText(withoutLongLines(text));
}

QPushButton *makeRevealButton()
{
    auto *button = new QPushButton(DocumentView::tr("Show secrets"));
    button->setObjectName(u"revealButton"_s);
    button->setProperty("small", true);
    button->setCheckable(true);
    button->setAutoDefault(false);
    button->hide();
    QObject::connect(button, &QPushButton::toggled, button, [button](bool isShown) {
        button->setText(isShown ? DocumentView::tr("Hide secrets")
                                : DocumentView::tr("Show secrets"));
    });
    return button;
}

} // namespace EtcdRegistry
