// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

class QPushButton;
class QSpinBox;

namespace EtcdRegistry {

class DocumentView;
class KeyHistory;
class ViewSwitch;

/// Chooses what the document widget shows of a key: which revision, and whether as JSON, text, hex
/// or its changes.
class ValueView : public QWidget
{
    Q_OBJECT
public:
    explicit ValueView(KeyHistory &history, QWidget *parent = nullptr);

    void copyValue(QWidget &button) const; ///< see DocumentView::copy()

private:
    static constexpr int changesMode = 3; ///< after those of DocumentSource::Format

    void follow();
    void showValue();
    void showParts(int count);

    KeyHistory &m_history;
    ViewSwitch *m_modes;
    QPushButton *m_earlier;
    QPushButton *m_later;
    DocumentView *m_document;
    QSpinBox *m_part;
    QString m_key;                            ///< that is shown, like the next
    std::pair<int, int> m_presentation{0, 1}; ///< the mode and the part
};

} // namespace EtcdRegistry
