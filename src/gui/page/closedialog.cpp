// SPDX-License-Identifier: MIT
#include "gui/page/closedialog.h"

#include "gui/style/measures.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace EtcdRegistry {

CloseDialog::CloseDialog(int held, const QString &clusterName, bool closing, QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(closing ? tr("Quit") : tr("Disconnect"));

    auto *question = new QLabel(
        held == 1 ? tr("You have 1 registration on %1.").arg(clusterName)
                  : tr("You have %n registrations on %1.", nullptr, held).arg(clusterName));
    question->setObjectName("question");
    auto *choice = new QLabel(tr("Leave deletes the keys now. Otherwise clients see them until "
                                 "their TTL runs out, as after a crash."));
    for (QLabel *label : {question, choice}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }

    auto *buttons = new QDialogButtonBox;
    const QPushButton *expire = buttons->addButton(
        held == 1 ? tr("Let it &expire") : tr("Let them &expire"), QDialogButtonBox::AcceptRole);
    QPushButton *leave =
        buttons->addButton(closing ? tr("&Leave and quit") : tr("&Leave and disconnect"),
                           QDialogButtonBox::AcceptRole);
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    connect(expire, &QPushButton::clicked, this, &CloseDialog::expireChosen);
    connect(leave, &QPushButton::clicked, this, &CloseDialog::leaveChosen);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(question);
    layout->addWidget(choice);
    layout->addStretch();
    layout->addWidget(buttons);
    Measures::resizeOnScreen(*this, 76);
    leave->setDefault(true);
    leave->setFocus();
}

} // namespace EtcdRegistry
