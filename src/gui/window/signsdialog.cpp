// SPDX-License-Identifier: MIT
#include "gui/window/signsdialog.h"

#include "gui/style/measures.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/signlabel.h"
#include "model/facts/instancefacts.h"
#include "model/rows/instancecolumn.h"
#include "model/rows/servicestate.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SignsDialog::SignsDialog(QWidget *parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Legend"));

    auto *page = new QWidget;
    auto *rows = new QGridLayout(page);
    rows->setContentsMargins({});
    rows->setHorizontalSpacing(Measures::wideGap());
    rows->setVerticalSpacing(Measures::gap());
    rows->setColumnStretch(1, 1);
    const auto add = [rows](const QString &word, const QString &meaning,
                            std::optional<InstanceState> sign = {}) {
        auto *label = new SignLabel;
        label->setText(word);
        label->setSign(sign);
        label->setWordWrap(false);
        QFont strong = label->font();
        strong.setWeight(QFont::DemiBold);
        label->setFont(strong);
        auto *sentence = new SignLabel;
        sentence->setText(meaning);
        const int row = rows->rowCount();
        rows->addWidget(label, row, 0, Qt::AlignTop);
        rows->addWidget(sentence, row, 1);
    };
    add(tr("Alarm"), tr("A service is down or degraded, or etcd has a failure, and there is "
                        "evidence of that."));
    add(tr("Incident"), tr("An alarm with its cause, open or over. Problems lists the open ones, "
                           "and History all. A dead host is one incident."));
    add(tr("Question"), tr("A service is gone or much smaller, with no evidence of a failure. It "
                           "stays in Problems until you answer, or the service recovers."));
    add(tr("Note"), tr("A small or usual change. It needs no answer, and is never counted."));
    add(tr("Warning"), tr("Any other finding, such as a key without a TTL or a certificate that "
                          "expires soon."));
    add(tr("Not observed"), tr("Part of the past is missing, or has no times. The timeline's tool "
                               "tip says why."));
    for (const InstanceState state : statesBySeverity)
        add(stateName(state), stateMeaning(state), state);
    add(stateName(InstanceState::Unreachable), stateMeaning(InstanceState::Unreachable),
        InstanceState::Unreachable);
    add(tr("Degraded"),
        tr("A service with late, broken, unreachable or recently expired instances, or with fewer "
           "than its minimum."),
        InstanceState::Late);
    add(tr("Restarting"), tr("A degraded service with a process that keeps ending and starting."),
        InstanceState::Late);
    add(tr("Deregistered"), tr("A service that has left and is not expected to run."),
        signOf(ServiceState::Finished));
    add(stateName(InstanceState::Question), stateMeaning(InstanceState::Question),
        InstanceState::Question);
    add(tr("yours"), tr("The instance is registered and kept alive by this app. The filter %1 "
                        "shows only these instances.")
                         .arg("held:yes"_L1));
    add(tr("test"), tr("A test registration of another program. Its end raises no alarm, and it "
                       "makes up for no lost instance."));
    add(tr("Pale row"), tr("Last known value: the instance is no longer registered, or the cluster "
                           "is not responding."));
    for (int column = 0; column < InstanceColumn::count(); ++column) {
        if (const QString meaning = InstanceColumn::meaningOf(column); !meaning.isEmpty())
            add(InstanceColumn::titleOf(column), meaning);
    }
    add(tr("Instance"), tr("One running copy of a service: a key in etcd, with its address."));
    add(tr("Join, leave"), tr("An instance joins when its key is written (registered) and leaves "
                              "when its key is deleted (deregistered)."));
    for (const auto &[word, meaning] : explainedWords())
        add(word, meaning);

    auto *view = new ScrollView(page, 88);
    view->setAccessibleName(windowTitle());
    view->setFocusPolicy(Qt::StrongFocus);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    buttons->button(QDialogButtonBox::Close)->setText(tr("&Close"));
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(view);
    layout->addWidget(buttons);
    Measures::resizeOnScreen(*this, layout->totalSizeHint());
}

} // namespace EtcdRegistry
