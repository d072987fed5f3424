// SPDX-License-Identifier: MIT
#include "gui/page/closedialog.h"

#include "gui/style/measures.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QStyle>
#include <QVBoxLayout>

namespace EtcdRegistry {

CloseDialog::CloseDialog(int held, const QString &clusterName, bool closing, QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(closing ? tr("Quit") : tr("Disconnect"));

    auto *question = new QLabel(
        held == 0   ? tr("Disconnect from %1?").arg(clusterName)
        : held == 1 ? tr("You have 1 registration on %1.").arg(clusterName)
                    : tr("You have %n registrations on %1.", nullptr, held).arg(clusterName));
    QFont strong = question->font();
    strong.setWeight(QFont::DemiBold);
    question->setFont(strong);
    auto *choice = new QLabel(
        held == 0   ? tr("The connection will be closed. Journal files are kept.")
        : held == 1 ? tr("Deregister it now, or let it expire? If you let it expire, clients see "
                         "it until its TTL runs out, as after a crash.")
                    : tr("Deregister them now, or let them expire? If you let them expire, clients "
                         "see them until their TTL runs out, as after a crash."));
    for (QLabel *label : {question, choice}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }

    auto *buttons = new QDialogButtonBox;
    QPushButton *first = nullptr;
    const auto addAnswer = [&](const QString &label, QDialogButtonBox::ButtonRole role,
                               void (CloseDialog::*answer)()) {
        first = buttons->addButton(label, role);
        connect(first, &QPushButton::clicked, this, [this, answer] {
            accept();
            Q_EMIT(this->*answer)();
        });
    };
    if (held == 0) {
        addAnswer(tr("&Disconnect"), QDialogButtonBox::AcceptRole, &CloseDialog::expireChosen);
    } else {
        addAnswer(held == 1 ? tr("Let it &expire") : tr("Let them &expire"),
                  QDialogButtonBox::DestructiveRole, &CloseDialog::expireChosen);
        const QString label =
            closing ? tr("&Deregister and quit") : tr("&Deregister and disconnect");
        addAnswer(label, QDialogButtonBox::AcceptRole, &CloseDialog::leaveChosen);
    }
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    first->setDefault(true);
    first->setProperty(held == 0 ? "primary" : "destructive", true);
    first->style()->polish(first); // for the style sheet to see the property
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(question);
    layout->addWidget(choice);
    layout->addStretch();
    layout->addWidget(buttons);
    Measures::resizeOnScreen(*this, 76);
    first->setFocus();
}

} // namespace EtcdRegistry
