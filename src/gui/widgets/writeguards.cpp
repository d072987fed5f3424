// SPDX-License-Identifier: MIT
#include "gui/widgets/writeguards.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>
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

QLineEdit *addNameField(QBoxLayout &column, const QString &name)
{
    auto *field = new QLineEdit;
    field->setObjectName(QStringLiteral("nameField"));
    auto *question = new QLabel(WriteGuardsText::tr("&Type \"%1\" to confirm:")
                                    .arg(QString(name).replace(u'&', QStringLiteral("&&"))));
    question->setTextFormat(Qt::PlainText);
    question->setBuddy(field);
    column.insertWidget(column.count() - 1, question);
    column.insertWidget(column.count() - 1, field);
    return field;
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
