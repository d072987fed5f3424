// SPDX-License-Identifier: MIT
#pragma once

#include <QRandomGenerator>
#include <QSet>
#include <QString>
#include <QTimer>

class QAbstractItemView;
class QHeaderView;
class QWidget;

namespace EtcdRegistry {

class StepLog;

/// Uses a main window with random clicks and keys, within the Allowlist. Its events enter as those
/// of the window system do, so hovering, shortcuts and modal dialogs behave as they do for a user.
class Monkey
{
public:
    /// All three must outlive it.
    Monkey(QWidget &mainWindow, QRandomGenerator &random, StepLog &log);

    void step();
    const QSet<QByteArray> &usedWindows() const { return m_usedWindows; } ///< their classes
    int wheelTurns() const { return m_wheelTurns; }

private:
    void takeStep();
    QWidget &chooseWindow();
    void usePopup(QWidget &popup);
    void useDialog(QWidget &dialog);
    void useMainWindow();

    void useAnyView(const QWidget &window);
    void useView(QAbstractItemView &view);
    void useHeader(QHeaderView &header);
    void useAnyDocument(QWidget &window);
    void useAnyControl(const QWidget &window);
    void turnWheel(const QWidget &window);
    void typeInto(QWidget &field);
    void pressAnyKey(QWidget &window);
    void triggerAnyAction();

    bool pointAt(const QWidget &widget, QPoint position, const QString &step);
    void click(const QWidget &widget, QPoint position, const QString &what,
               Qt::MouseButton button = Qt::LeftButton, Qt::KeyboardModifiers modifiers = {});
    void press(QWidget &window, QKeyCombination keys);
    QPoint anyPointIn(const QWidget &widget);
    bool chance(int percent) { return m_random.bounded(100) < percent; }
    auto pick(const auto &list) { return list.at(m_random.bounded(int(list.size()))); }

    QWidget &m_mainWindow;
    QRandomGenerator &m_random;
    StepLog &m_log;
    QSet<QByteArray> m_usedWindows;
    int m_wheelTurns = 0;
    QTimer m_blockedTimer;
};

} // namespace EtcdRegistry
