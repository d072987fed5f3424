// SPDX-License-Identifier: MIT
#include "gui/style/measures.h"

#include <QApplication>
#include <QBoxLayout>
#include <QFontInfo>
#include <QFormLayout>
#include <QGridLayout>
#include <QHeaderView>
#include <QLabel>
#include <QPlainTextEdit>
#include <QScreen>
#include <QStatusBar>
#include <QTreeView>

namespace EtcdRegistry::Measures {

namespace {

bool isCompact = false;

/// Converts lengths from one unit to another, both in pixels. They are whole numbers of units.
struct Scale
{
    double from, to;

    int operator()(int length) const { return qRound(qRound(length / from) * to); }
    QSize operator()(const QSize &size) const
    {
        return {(*this)(size.width()), (*this)(size.height())};
    }
    QMargins operator()(const QMargins &margins) const
    {
        return {(*this)(margins.left()), (*this)(margins.top()), (*this)(margins.right()),
                (*this)(margins.bottom())};
    }
};

void fitSpacing(QLayout &layout, const Scale &scale)
{
    const auto fitBoth = [&scale](auto *table) {
        table->setHorizontalSpacing(scale(table->horizontalSpacing()));
        table->setVerticalSpacing(scale(table->verticalSpacing()));
    };
    if (auto *form = qobject_cast<QFormLayout *>(&layout))
        fitBoth(form);
    else if (auto *grid = qobject_cast<QGridLayout *>(&layout); grid && grid->spacing() < 0)
        fitBoth(grid);
    else
        layout.setSpacing(scale(layout.spacing()));
}

void fitLimits(QWidget &widget, const Scale &scale)
{
    widget.setMinimumSize(scale(widget.minimumSize()));
    const QSize most = widget.maximumSize();
    if (most.width() < QWIDGETSIZE_MAX)
        widget.setMaximumWidth(scale(most.width()));
    if (most.height() < QWIDGETSIZE_MAX)
        widget.setMaximumHeight(scale(most.height()));
}

/// `fitWidget` is called for the widgets in the layout.
template <typename FitWidget>
void fitLayout(QLayout &layout, const Scale &scale, FitWidget fitWidget)
{
    layout.setContentsMargins(scale(layout.contentsMargins()));
    fitSpacing(layout, scale);
    for (int i = 0; i < layout.count(); ++i) {
        QLayoutItem *item = layout.itemAt(i);
        if (QLayout *inner = item->layout()) {
            fitLayout(*inner, scale, fitWidget);
        } else if (QSpacerItem *spacer = item->spacerItem()) {
            const QSize size = scale(spacer->sizeHint());
            const QSizePolicy policy = spacer->sizePolicy();
            spacer->changeSize(size.width(), size.height(), policy.horizontalPolicy(),
                               policy.verticalPolicy());
        } else if (QWidget *widget = item->widget()) {
            fitWidget(*widget);
        }
    }
}

void fitForm(QLayout &layout, const Scale &scale)
{
    fitLayout(layout, scale, [&scale](QWidget &widget) {
        fitLimits(widget, scale);
        if (widget.layout() && widget.metaObject() == &QWidget::staticMetaObject)
            fitForm(*widget.layout(), scale);
    });
}

} // namespace

double unit()
{
    return QFontInfo(QApplication::font()).pixelSize() / 12.0;
}

double scaleOf(const QFont &font)
{
    return double(QFontInfo(font).pixelSize()) / QFontInfo(QApplication::font()).pixelSize();
}

int units(double count)
{
    return qRound(count * unit());
}

int characters(int count)
{
    return units(count * 6.08); // the average of DejaVu Sans, which is wider than most fonts
}

void setCompact(bool compact)
{
    isCompact = compact;
}

int rowHeight()
{
    return units(isCompact ? 21 : 26);
}

int headerHeight()
{
    return units(30);
}

int headingHeight()
{
    return units(56);
}

int statusHeight()
{
    return units(28);
}

int chipHeight()
{
    return units(22);
}

int lifeBarHeight()
{
    return units(4);
}

int hairGap()
{
    return units(2);
}

int narrowGap()
{
    return units(4);
}

int smallGap()
{
    return units(6);
}

int gap()
{
    return units(8);
}

int wideGap()
{
    return units(12);
}

int cellPadding()
{
    return units(8);
}

int chipPadding()
{
    return units(9);
}

int dialogMargin()
{
    return units(16);
}

int indentation()
{
    return units(16);
}

int signWidth()
{
    return units(12);
}

int signColumn()
{
    return units(18);
}

int cornerRadius()
{
    return units(4);
}

void fit(QWidget &form)
{
    const Scale scale{1, unit()};
    fitLimits(form, scale);
    if (form.layout())
        fitForm(*form.layout(), scale);
    if (form.isWindow())
        resizeOnScreen(form, scale(form.size()));
}

static void refitColumns(QHeaderView &header, double before)
{
    const Scale scale{before, unit()};
    QList<int> hidden; // a hidden section has no size
    for (int i = 0; i < header.count(); ++i) {
        if (header.isSectionHidden(i)) {
            hidden.append(i);
            header.showSection(i);
        }
    }
    const int stretched =
        header.stretchLastSection() ? header.logicalIndex(header.count() - 1) : -1;
    for (int i = 0; i < header.count(); ++i) {
        if (i != stretched)
            header.resizeSection(i, scale(header.sectionSize(i)));
    }
    for (const int i : std::as_const(hidden))
        header.hideSection(i);
}

void refit(QWidget &widget, double before)
{
    const Scale scale{before, unit()};
    fitLimits(widget, scale);
    if (widget.isWindow())
        widget.setMinimumSize(
            widget.minimumSize().boundedTo(widget.screen()->availableGeometry().size()));
    if (auto *label = qobject_cast<QLabel *>(&widget)) {
        label->setContentsMargins(scale(label->contentsMargins()));
    } else if (auto *tree = qobject_cast<QTreeView *>(&widget)) {
        tree->setIndentation(scale(tree->indentation()));
    } else if (auto *text = qobject_cast<QPlainTextEdit *>(&widget)) {
        const bool wasModified = text->document()->isModified(); // a margin counts as an edit
        text->document()->setDocumentMargin(scale(int(text->document()->documentMargin())));
        text->document()->setModified(wasModified);
    } else if (auto *header = qobject_cast<QHeaderView *>(&widget)) {
        refitColumns(*header, before);
    }
    // Tool bars and status bars have layouts of their own, which follow the style.
    QLayout *layout = widget.layout();
    if ((qobject_cast<QBoxLayout *>(layout) || qobject_cast<QGridLayout *>(layout)
         || qobject_cast<QFormLayout *>(layout))
        && !qobject_cast<QStatusBar *>(&widget))
        fitLayout(*layout, scale, [](QWidget &) {});
}

QBoxLayout *withoutGaps(QBoxLayout *layout)
{
    layout->setContentsMargins({});
    layout->setSpacing(0);
    return layout;
}

void fitDialog(QLayout &layout)
{
    const int margin = dialogMargin();
    layout.setContentsMargins(margin, margin, margin, margin);
    layout.setSpacing(wideGap());
}

/// Qt puts a high dialog at the screen's very top, where its title bar is out of reach.
static void keepDialogInSight(QWidget &dialog)
{
    const QRect room = dialog.screen()->availableGeometry();
    QRect place = dialog.geometry();
    place.moveBottom(std::min(place.bottom(), room.bottom()));
    place.moveTop(std::max(place.top(), room.top() + titleBarHeight));
    if (dialog.isVisible() && place != dialog.geometry())
        dialog.setGeometry(place);
}

void resizeOnScreen(QWidget &window, const QSize &size)
{
    const bool isDialog = window.inherits("QDialog");
    const QSize titleBar(0, isDialog ? titleBarHeight : 0);
    window.resize(size.boundedTo(window.screen()->availableGeometry().size() - titleBar));
    if (isDialog) // later, as a dialog that is being shown has no place yet
        QMetaObject::invokeMethod(
            &window, [&window] { keepDialogInSight(window); }, Qt::QueuedConnection);
}

void resizeOnScreen(QWidget &window, int charactersWide)
{
    const int room = window.screen()->availableGeometry().width();
    const int width = std::min(characters(charactersWide), room);
    resizeOnScreen(window, {width, window.layout()->totalHeightForWidth(width)});
}

} // namespace EtcdRegistry::Measures
