// SPDX-License-Identifier: MIT
#pragma once

#include <QFrame>

class QLabel;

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

} // namespace EtcdRegistry
