// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

class QBoxLayout;
class QLabel;
class QTextEdit;

namespace EtcdRegistry {

/// The pane below the list of problems: a title, what to do, the evidence, and a row of buttons.
/// All texts are plain. GUI thread only.
class ProblemDetails : public QWidget
{
    Q_OBJECT
public:
    explicit ProblemDetails(QWidget *parent = nullptr);

    void setTitle(const QString &title, const QString &times);
    void setText(const QString &advice, QStringList evidence);
    /// Each group stays in one row. The second goes below the first where the pane is too narrow.
    void setButtons(const QWidgetList &first, const QWidgetList &second);

protected:
    bool event(QEvent *event) override;

private:
    void showText();

    QLabel *m_title;
    QLabel *m_times;
    QTextEdit *m_text;
    QBoxLayout *m_buttons;
    QString m_advice;
    QString m_evidence;
};

} // namespace EtcdRegistry
