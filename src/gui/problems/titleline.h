// SPDX-License-Identifier: MIT
#pragma once

#include <QFrame>

class QLabel;
class QLayout;

namespace EtcdRegistry {

/// The first line of a page or section: its title and a dim summary.
class TitleLine : public QFrame
{
    Q_OBJECT
public:
    enum class Level { Page, Section };

    explicit TitleLine(const QString &title, Level level = Level::Page, QWidget *parent = nullptr);

    void setSummary(const QString &summary);

private:
    QLabel *m_summary;
};

/// A layout that indents a table, so that the text of its first column lines up with the title.
QLayout *alignedWithTitle(QWidget *table);

} // namespace EtcdRegistry
