// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/shortener.h"
#include "model/facts/instancefacts.h"

#include <QHash>
#include <QWidget>

class QGridLayout;
class QLabel;

namespace EtcdRegistry {

class LinkButton;
class ShortenedLabel;

/// Shows facts on one line each, a dim label and its text or link. FactsView wraps them instead.
class FactLines : public QWidget
{
    Q_OBJECT
public:
    explicit FactLines(QWidget *parent = nullptr);

    LinkButton *addLink(const QString &label); ///< it shows the fact with this label
    void setFacts(const QList<Fact> &facts);
    void setOthers(const Shortener &others); ///< texts that a shortened one must differ from

private:
    struct Line
    {
        QLabel *label = nullptr;
        ShortenedLabel *text = nullptr;
    };

    const Line &lineAt(int row);

    QGridLayout *m_grid;
    QList<Fact> m_facts;
    QList<Line> m_lines;
    QHash<QString, LinkButton *> m_links; ///< by label
    Shortener m_others;
};

} // namespace EtcdRegistry
