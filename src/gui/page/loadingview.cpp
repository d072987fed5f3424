// SPDX-License-Identifier: MIT
#include "gui/page/loadingview.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/signlabel.h"
#include "gui/widgets/tableview.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

#include <QBoxLayout>
#include <QFrame>
#include <QProgressBar>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

LoadingView::LoadingView(QWidget *parent)
    : QWidget(parent)
    , m_model({{tr("Service"), &Instance::service, serviceFormat},
               {tr("Namespace"),
                [](const InstancePtr &each) {
                    return RegistryTitles().briefPlace(ServiceId::of(*each));
                },
                registryFormat},
               {tr("Address"), [](const InstancePtr &each) { return addressText(*each); }}},
              &Instance::key)
    , m_table(new TableView)
    , m_message(new SignLabel)
    , m_progress(new QProgressBar)
    , m_cancel(new QPushButton(tr("Cancel")))
{
    m_table->setTable(m_model, u"preview"_s, tr("First instances"));
    m_message->setSign(InstanceState::Unchecked);
    m_progress->setAccessibleName(tr("Loading progress"));
    m_progress->setTextVisible(false);
    m_progress->setFixedWidth(Measures::characters(30));
    QPalette colors; // the theme's highlight is too pale for a bar
    colors.setColor(QPalette::Highlight, Theme::color(Theme::Role::Accent, palette()));
    m_progress->setPalette(colors);
    connect(m_cancel, &QPushButton::clicked, this, &LoadingView::cancelRequested);

    auto *bar = new QFrame;
    bar->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    auto *row = new QHBoxLayout(bar);
    row->setContentsMargins(Measures::wideGap(), Measures::gap(), Measures::wideGap(),
                            Measures::gap());
    row->setSpacing(Measures::wideGap());
    row->addWidget(m_message, 1, Qt::AlignVCenter);
    row->addWidget(m_progress);
    row->addWidget(m_cancel);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(bar);
    layout->addWidget(m_table, 1);
    setTabOrder(m_table, m_cancel); // a stray key press must not cancel
}

void LoadingView::setProgress(RegistryId registry, const LoadProgress &progress)
{
    m_registries.insert(registry, progress);
    refresh();
}

void LoadingView::endProgress(RegistryId registry)
{
    m_registries.remove(registry);
    refresh();
}

void LoadingView::refresh()
{
    if (!isLoading())
        return;
    LoadProgress all;
    for (const LoadProgress &each : std::as_const(m_registries)) {
        all.received += each.received;
        all.total += each.total;
        all.preview += each.preview;
    }
    m_model.setRows(all.preview);
    // A full bar would look finished, and the total is a lower bound.
    m_progress->setRange(0, int(std::max(all.total, all.received + 1)));
    m_progress->setValue(int(all.received));
    const QString text =
        m_table->isHidden()
            ? tr("Loading another registry: %L1 of %L2 keys. Its instances are not shown or "
                 "counted yet.")
            : tr("Loading: %L1 of %L2 keys. Only the first instances are shown, without states.");
    m_message->setText(text.arg(all.received).arg(all.total));
}

void LoadingView::setPreviewVisible(bool isVisible)
{
    m_table->setVisible(isVisible);
    refresh();
}

void LoadingView::setCancellable(bool isCancellable)
{
    m_cancel->setVisible(isCancellable);
}

} // namespace EtcdRegistry
