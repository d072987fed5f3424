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

} // namespace EtcdRegistry
