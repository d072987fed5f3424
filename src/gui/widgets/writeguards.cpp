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

void confirmInProduction(QWidget *parent, const QString &question, const QString &action,
                         const std::function<void()> &confirmed)
{
    auto *box = new QMessageBox(QMessageBox::Warning, WriteGuardsText::tr("Production cluster"), {},
                                QMessageBox::NoButton, parent);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setText(question);
    box->setInformativeText(
        WriteGuardsText::tr("Real clients will be sent to every registered address, whether or not "
                            "a service is listening there."));
    const QPushButton *confirm = box->addButton(action, QMessageBox::DestructiveRole);
    box->setDefaultButton(box->addButton(WriteGuardsText::tr("&Cancel"), QMessageBox::RejectRole));
    QObject::connect(confirm, &QPushButton::clicked, parent, confirmed);
    box->open();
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
