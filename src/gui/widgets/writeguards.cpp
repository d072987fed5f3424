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

QDialog *confirmLoss(QWidget *dialog, const LossQuestion &question,
                     const std::function<void()> &proceed)
{
    auto *box = new QMessageBox(QMessageBox::NoIcon, dialog->windowTitle(), question.text,
                                QMessageBox::NoButton, dialog);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    const QPushButton *confirm = box->addButton(question.confirm, QMessageBox::AcceptRole);
    box->setDefaultButton(box->addButton(question.cancel, QMessageBox::RejectRole));
    QObject::connect(confirm, &QPushButton::clicked, dialog, proceed);
    box->open();
    return box;
}

void confirmDiscard(QWidget *dialog, const std::function<void()> &discard)
{
    confirmLoss(dialog,
                {WriteGuardsText::tr("Discard your input?"), WriteGuardsText::tr("&Discard"),
                 WriteGuardsText::tr("&Keep editing")},
                discard);
}

void confirmMask(QWidget *dialog, const std::function<void()> &store)
{
    confirmLoss(dialog,
                {WriteGuardsText::tr(
                     "Store *** in place of a secret?\n\nThe text seems to have been copied while "
                     "its secrets were hidden. etcd would get the asterisks, not the secret. To "
                     "copy the real value, press Show secrets first."),
                 WriteGuardsText::tr("Store the &asterisks"), WriteGuardsText::tr("&Keep editing")},
                store);
}

} // namespace EtcdRegistry
