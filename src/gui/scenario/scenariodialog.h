// SPDX-License-Identifier: MIT
#pragma once

#include "scenario/scenario.h"

#include <QDialog>
#include <QTimer>

#include <functional>
#include <memory>

namespace EtcdRegistry {

namespace Ui {
class ScenarioDialog;
}

/// Edits a scenario and its file, has buttons to run and to stop it, and shows its progress. Not
/// modal: the dialog may be closed while the scenario runs, and shown again.
class ScenarioDialog : public QDialog
{
    Q_OBJECT
public:
    explicit ScenarioDialog(const ConnectionString &connection = {}, QWidget *parent = nullptr);
    ~ScenarioDialog() override;

    void loadExample(); ///< the sample shop, as a new scenario
    /// Returns false if the file can't be read: the dialog then says so, and keeps its text.
    bool load(const QString &path);
    /// Emits runRequested() or, if the text has a fault, goes to that.
    void run();

    bool isUnsaved() const;
    /// Calls `next` when the text is saved, at once or after asking the user, who may also discard
    /// the changes. If the user cancels, `next` is not called.
    void whenSaved(const std::function<void()> &next);

    enum class State { Idle, Running, Stopping };
    void showState(State state, const QString &text);

    void reject() override;

Q_SIGNALS:
    void runRequested(const EtcdRegistry::Scenario &scenario);
    void stopRequested();

private:
    bool isBlank() const; ///< nothing has been entered
    std::optional<Scenario> check(bool goesToFault = false);
    void showRunButton();
    void setText(const QString &text, const QString &path);
    void setSaved(const QString &path);
    void openFile();
    void save(const std::function<void()> &next = [] {});
    void saveAs(const std::function<void()> &next = [] {});
    bool write(const QString &path);

    std::unique_ptr<Ui::ScenarioDialog> m_ui;
    const ConnectionString m_connection;
    const QString m_cluster;  ///< as its name stands in a button
    QString m_path;           ///< empty: the text has no file yet
    QString m_savedText;      ///< the text as it was loaded or saved last
    QByteArray m_fileContent; ///< the same, as read from the file
    State m_state = State::Idle;
    QTimer m_checkTimer;
};

} // namespace EtcdRegistry
