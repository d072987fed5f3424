// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "model/keys/valuepages.h"

#include <QWidget>

class QLabel;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;
class QStackedLayout;

namespace EtcdRegistry {

class DiffView;
class JsonHighlighter;
class KeyHistory;
class ViewSwitch;

/// The shown revision of a key: its value as JSON, text or hex, or how it differs from the one
/// before. Its buttons step through the revisions.
class ValueView : public QWidget
{
    Q_OBJECT
public:
    explicit ValueView(KeyHistory &history, QWidget *parent = nullptr);

private:
    static constexpr int changesMode = 3; ///< after those of ValuePages::Format

    void follow();
    void showValue(bool choosesFormat = false);
    void showPages(const ValuePages &pages);
    void showPart();

    KeyHistory &m_history;
    ViewSwitch *m_modes;
    QPushButton *m_earlier;
    QPushButton *m_later;
    QPushButton *m_reveal;
    QStackedLayout *m_pages;
    QPlainTextEdit *m_text;
    JsonHighlighter *m_highlighter;
    DiffView *m_changes;
    QLabel *m_note;
    QSpinBox *m_part;
    ValuePages m_value;
    /// The key, the revision, the one that it is compared with, the mode, and whether it is
    /// revealed.
    std::tuple<QString, qint64, qint64, int, bool> m_shown;
    std::unique_ptr<QObject> m_formatting; ///< the context of the worker's result
    Workers m_workers{1};
};

} // namespace EtcdRegistry
