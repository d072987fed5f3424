// SPDX-License-Identifier: MIT
#include "gui/widgets/factlines.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/linkbutton.h"
#include "gui/widgets/shortenedlabel.h"

#include <QGridLayout>

#include <algorithm>

namespace EtcdRegistry {

FactLines::FactLines(QWidget *parent)
    : QWidget(parent)
    , m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins({});
    m_grid->setHorizontalSpacing(Measures::smallGap());
    m_grid->setVerticalSpacing(Measures::narrowGap());
    m_grid->setColumnStretch(1, 1);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

LinkButton *FactLines::addLink(const QString &label)
{
    auto *link = new LinkButton(this);
    link->setAccessibleDescription(label);
    link->hide();
    m_links.insert(label, link);
    return link;
}

const FactLines::Line &FactLines::lineAt(int row)
{
    if (row == m_lines.size()) {
        const Line line{new QLabel(this), new ShortenedLabel(this)};
        line.label->setTextFormat(Qt::PlainText);
        line.label->setForegroundRole(QPalette::PlaceholderText);
        const int above = Measures::smallGap() / 2; // as high as a link
        line.text->setContentsMargins(LinkButton::padding(), above, 0, above);
        line.text->setOthers(m_others);
        m_grid->addWidget(line.label, row, 0);
        m_grid->addWidget(line.text, row, 1);
        m_lines.append(line);
    }
    return m_lines.at(row);
}

void FactLines::setFacts(const QList<Fact> &facts)
{
    if (std::exchange(m_facts, facts) == facts)
        return;
    for (int row = 0; row < std::max(facts.size(), m_lines.size()); ++row) {
        const Line &line = lineAt(row);
        const auto [label, text] = facts.value(row);
        LinkButton *link = m_links.value(label);
        line.label->setText(label);
        line.label->setToolTip(plainTip(meaningOfLabel(label)));
        line.label->setVisible(row < facts.size());
        line.text->setText(link ? QString() : plainLine(text));
        line.text->setVisible(row < facts.size() && !link);
        if (link) {
            link->setPlainText(plainLine(text));
            m_grid->removeWidget(link);
            m_grid->addWidget(link, row, 1, Qt::AlignLeft);
        }
    }
    for (auto link = m_links.cbegin(); link != m_links.cend(); ++link)
        link.value()->setVisible(std::ranges::count(facts, link.key(), &Fact::first) > 0);
}

void FactLines::setOthers(const Shortener &others)
{
    m_others = others;
    for (const Line &line : std::as_const(m_lines))
        line.text->setOthers(others);
}

} // namespace EtcdRegistry
