// SPDX-License-Identifier: MIT
#pragma once

#include <QDialog>

#include <functional>
#include <memory>

namespace EtcdRegistry {

class Actions;
class Settings;

namespace Ui {
class SettingsDialog;
}

/// Shows the settings. Each change but the language applies at once.
class SettingsDialog : public QDialog
{
    Q_OBJECT
public:
    /// `actions`: the main window's, some of which are settings.
    SettingsDialog(const Actions &actions, Settings &settings, QWidget *parent);
    ~SettingsDialog() override;

    QStringList names() const;      ///< the labels of the settings
    void find(const QString &name); ///< gives that setting the focus

Q_SIGNALS:
    void zoomed(); ///< everything has another size

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setUpAppearance(const Actions &actions);
    void setUpJournal();
    void showJournal();
    /// Calls `apply` if `loss` is empty, or the user agrees to it.
    void changeJournal(const QStringList &loss, const std::function<void()> &apply);
    void chooseFolder();
    void fit();
    QList<std::pair<QString, QWidget *>> fields() const; ///< by name

    Settings &m_settings;
    std::unique_ptr<Ui::SettingsDialog> m_ui;
};

} // namespace EtcdRegistry
