// SPDX-License-Identifier: MIT
#include "gui/problems/titleline.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"

#include <QHBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

TitleLine::TitleLine(const QString &title, Level level, QWidget *parent)
    : QFrame(parent)
    , m_summary(new ElidedLabel)
{
    auto *label = new QLabel(title);
    label->setTextFormat(Qt::PlainText);
    QFont font = label->font();
    font.setWeight(QFont::DemiBold);
    label->setFont(level == Level::Page ? Theme::titleFont(font) : font);
    m_summary->setObjectName(u"pageSummary"_s);
    m_summary->setTextFormat(Qt::PlainText);
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QHBoxLayout(this);
    const int side = Measures::dialogMargin();
    layout->setContentsMargins(side, level == Level::Page ? side : Measures::gap(), side,
                               Measures::gap());
    layout->setSpacing(Measures::wideGap());
    layout->addWidget(label);
    // Qt cannot align labels by their baseline.
    auto *summary = new QVBoxLayout;
    summary->setContentsMargins(
        0, label->fontMetrics().ascent() - m_summary->fontMetrics().ascent(), 0, 0);
    summary->addWidget(m_summary, 0, Qt::AlignTop);
    layout->addLayout(summary, 1);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void TitleLine::setSummary(const QString &summary)
{
    m_summary->setText(summary);
}

QLayout *alignedWithTitle(QWidget *table)
{
    auto *layout = new QVBoxLayout;
    layout->setContentsMargins(Measures::dialogMargin() - Measures::cellPadding(), 0, 0, 0);
    layout->addWidget(table);
    return layout;
}

} // namespace EtcdRegistry
