// SPDX-License-Identifier: MIT
#include "gui/problems/titleline.h"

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
    if (level == Level::Page && font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * 1.25);
    label->setFont(font);
    m_summary->setObjectName(u"pageSummary"_s);
    m_summary->setTextFormat(Qt::PlainText);
    m_summary->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = new QHBoxLayout(this);
    const int margin = level == Level::Page ? Measures::wideGap() : Measures::gap();
    layout->setContentsMargins(Measures::cellPadding(), margin, Measures::cellPadding(), margin);
    layout->setSpacing(Measures::wideGap());
    layout->addWidget(label);
    layout->addWidget(m_summary, 1);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void TitleLine::setSummary(const QString &summary)
{
    m_summary->setText(summary);
}

} // namespace EtcdRegistry
