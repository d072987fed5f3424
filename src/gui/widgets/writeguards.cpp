// SPDX-License-Identifier: MIT
#include "gui/widgets/writeguards.h"

#include <QAction>
#include <QCoreApplication>
#include <QMessageBox>
#include <QPushButton>

namespace EtcdRegistry {

namespace {

struct WriteGuardsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::WriteGuards)
};

} // namespace

const QAction *undoActionOf(const QWidget *widget)
{
    while (widget && widget->parentWidget())
        widget = widget->parentWidget();
    return widget ? widget->findChild<QAction *>(QStringLiteral("undoAction")) : nullptr;
}

/// The user can change the shortcut, so it is read from the window's action.
QString undoHintFor(const QWidget *widget)
{
    const QAction *undo = undoActionOf(widget);
    return !undo || undo->shortcut().isEmpty()
               ? WriteGuardsText::tr("You can undo this in the Edit menu.")
               : WriteGuardsText::tr("You can undo this with %1.")
                     .arg(undo->shortcut().toString(QKeySequence::NativeText));
}

void confirmDiscard(QWidget *dialog, const std::function<void()> &discard)
{
    auto *box =
        new QMessageBox(QMessageBox::NoIcon, dialog->windowTitle(),
                        WriteGuardsText::tr("Discard your input?"), QMessageBox::NoButton, dialog);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    const QPushButton *confirm =
        box->addButton(WriteGuardsText::tr("&Discard"), QMessageBox::DestructiveRole);
    box->setDefaultButton(
        box->addButton(WriteGuardsText::tr("&Keep editing"), QMessageBox::RejectRole));
    QObject::connect(confirm, &QPushButton::clicked, dialog, discard);
    box->open();
}

} // namespace EtcdRegistry
