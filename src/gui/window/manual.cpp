// SPDX-License-Identifier: MIT
#include "gui/window/manual.h"

#include "gui/document/searchbar.h"
#include "gui/style/colors.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDesktopServices>
#include <QDir>
#include <QImage>
#include <QMainWindow>
#include <QMessageBox>
#include <QRegularExpression>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>
#include <QToolBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

class ManualView : public QTextBrowser
{
public:
    ManualView()
    {
        setAccessibleName(QCoreApplication::translate("Manual", "Manual"));
        setOpenLinks(false);
        connect(this, &QTextBrowser::anchorClicked, this, &ManualView::follow);
    }

    QVariant loadResource(int type, const QUrl &name) override
    {
        if (type != QTextDocument::ImageResource)
            return QTextBrowser::loadResource(type, name);
        QImage image(source().resolved(name).toLocalFile());
        const int width = std::min(image.width(), Measures::units(800));
        if (!image.isNull())
            image = image.scaledToWidth(int(width * devicePixelRatio()), Qt::SmoothTransformation);
        image.setDevicePixelRatio(devicePixelRatio());
        return image;
    }

    /// Qt gives Markdown headings no anchors, and little room.
    void decorate()
    {
        static const QRegularExpression punctuation(uR"([^\w\- ])"_s);
        document()->setDocumentMargin(Measures::dialogMargin());
        for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
            QTextBlockFormat format = block.blockFormat();
            QTextCursor cursor(block);
            if (format.nonBreakableLines()) { // a command that is cut off can look complete
                format.setNonBreakableLines(false);
                cursor.setBlockFormat(format);
            }
            if (format.headingLevel() == 0)
                continue;
            format.setTopMargin(Measures::dialogMargin());
            format.setBottomMargin(Measures::smallGap());
            cursor.setBlockFormat(format);
            QTextCharFormat anchor;
            anchor.setAnchor(true);
            anchor.setAnchorNames({block.text().toLower().remove(punctuation).replace(u' ', u'-')});
            cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
            cursor.mergeCharFormat(anchor);
        }
        ruleTables();
    }

private:
    /// By default, each cell has a border of its own.
    void ruleTables()
    {
        for (const auto frames = document()->rootFrame()->childFrames();
             QTextFrame * frame : frames) {
            auto *table = qobject_cast<QTextTable *>(frame);
            if (!table)
                continue;
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setBorder(1);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorderBrush(Theme::color(Theme::Role::Line, palette()));
            format.setCellSpacing(0);
            format.setCellPadding(Measures::smallGap());
            table->setFormat(format);
        }
    }

    void follow(const QUrl &link)
    {
        const QUrl url = source().resolved(link);
        if (url.isLocalFile() && url.path().endsWith(".md"_L1)
            && QFile::exists(url.toLocalFile())) {
            setSource(url);
            return scrollToAnchor(url.fragment());
        }
        if (url.isLocalFile() ? QFile::exists(url.toLocalFile())
                              : url.scheme().startsWith("http"_L1)) {
            if (QDesktopServices::openUrl(url))
                return;
        }
        auto *box =
            new QMessageBox(QMessageBox::NoIcon, {},
                            QCoreApplication::translate("Manual", "%1 can't be opened from here.")
                                .arg(link.toDisplayString()),
                            QMessageBox::Close, this);
        box->setAttribute(Qt::WA_DeleteOnClose);
        box->setTextFormat(Qt::PlainText);
        box->open();
    }
};

SearchBar *makeManualSearch(ManualView *view)
{
    const auto cursorOver = [view](TextRange range) {
        QTextCursor cursor(view->document());
        cursor.setPosition(range.start);
        cursor.setPosition(range.end, QTextCursor::KeepAnchor);
        return cursor;
    };
    auto *search = new SearchBar(
        {view, [view] { return view->toPlainText(); },
         [view] {
             return TextRange{view->textCursor().selectionStart(),
                              view->textCursor().selectionEnd()};
         },
         [view, cursorOver](TextRange range) { view->setTextCursor(cursorOver(range)); }});
    QObject::connect(search, &SearchBar::matchesChanged, view, [view, search, cursorOver] {
        constexpr qsizetype maxMarks = 500; // Qt paints each of them for each paragraph
        QTextCharFormat mark;
        mark.setBackground(Theme::color(Theme::Role::MatchBase, view->palette()));
        QList<QTextEdit::ExtraSelection> marks;
        for (const TextRange match : search->matches()) {
            if (marks.size() < maxMarks)
                marks.append({cursorOver(match), mark});
        }
        view->setExtraSelections(marks);
    });
    QObject::connect(view, &QTextBrowser::sourceChanged, search, &SearchBar::refresh);
    QObject::connect(view, &QTextEdit::selectionChanged, search, &SearchBar::showCount);
    search->setContentsMargins(Measures::wideGap(), Measures::smallGap(), Measures::wideGap(),
                               Measures::smallGap());
    return search;
}

void showManual(const QString &index, QWidget *parent)
{
    auto *window = new QMainWindow(parent);
    window->setObjectName(u"manual"_s);
    window->setAttribute(Qt::WA_DeleteOnClose);
    window->setWindowTitle(QCoreApplication::translate("Manual", "Manual"));
    window->setContextMenuPolicy(Qt::NoContextMenu);
    auto *view = new ManualView;
    SearchBar *search = makeManualSearch(view);
    search->listenTo(window);
    search->listenTo(view);
    window->setCentralWidget(new QWidget);
    QBoxLayout *column = Measures::withoutGaps(new QVBoxLayout(window->centralWidget()));
    column->addWidget(search);
    column->addWidget(view);
    QToolBar *bar = window->addToolBar(window->windowTitle());
    bar->setMovable(false);
    bar->setIconSize(Theme::iconSize());
    bar->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    QAction *back =
        bar->addAction(Theme::icon("back"_L1), QCoreApplication::translate("Manual", "Back"),
                       QKeySequence::Back, view, &QTextBrowser::backward);
    bar->addAction(Theme::icon("help"_L1), QCoreApplication::translate("Manual", "Contents"), view,
                   &QTextBrowser::home);
    bar->addAction(Theme::icon("search"_L1), QCoreApplication::translate("Manual", "Find"), search,
                   &SearchBar::open);
    window->addAction(QString(), QKeySequence::Cancel, window, &QWidget::close);
    QObject::connect(view, &QTextBrowser::backwardAvailable, back, &QAction::setEnabled);
    QObject::connect(view, &QTextBrowser::sourceChanged, view, [view] { view->decorate(); });
    view->setSource(QUrl::fromLocalFile(index));
    Measures::resizeOnScreen(*window, QSize(Measures::units(880), Measures::units(720)));
    window->show();
}

} // namespace

void openManual(QWidget *parent)
{
    if (auto *open = parent->findChild<QMainWindow *>(u"manual"_s)) {
        open->raise();
        return open->activateWindow();
    }
    // In a Linux package, a Windows package and a checkout
    for (const auto folder : {"/../share/doc/etcd-registry-browser"_L1, "/."_L1, "/../../.."_L1}) {
        const QString path =
            QDir::cleanPath(QCoreApplication::applicationDirPath() + folder + "/docs/README.md"_L1);
        if (QFile::exists(path))
            return showManual(path, parent);
    }
    auto *box = new QMessageBox(
        QMessageBox::NoIcon, {},
        QCoreApplication::translate(
            "Manual", "The manual is not installed. It is in the docs folder of the source code."),
        QMessageBox::Close, parent);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
}

} // namespace EtcdRegistry
