// SPDX-License-Identifier: MIT
#include "gui/widgets/writeguards.h"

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
