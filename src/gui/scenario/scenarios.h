// SPDX-License-Identifier: MIT
#pragma once

#include "scenario/scenario.h"

#include <QObject>

#include <functional>
#include <memory>

class QWidget;

namespace EtcdRegistry {

class NoticeBar;
class ScenarioDialog;
class ScenarioRunner;
class Session;
enum class Consent;

/// Does what the Scenario menu offers: edits, runs, stops and saves scenarios. At most one is
/// edited, and at most one runs. Its instances are registrations of the session like all others.
class Scenarios : public QObject
{
    Q_OBJECT
public:
    /// `notice` tells of a file that can't be written. In a demo, the editor starts with an
    /// example.
    Scenarios(Session &session, NoticeBar *notice, bool isDemo, QWidget *window);
    ~Scenarios() override; ///< stops playing; the registrations stay held

    void chooseAndOpen();
    void edit();
    void open(const QString &path); ///< in the editor, without running it
    /// Leaves the scenario's instances, and then calls `next`. If this is called again meanwhile,
    /// only the latest `next` is called.
    void stop(const std::function<void()> &next = [] {});
    void saveHeld(); ///< all that the session holds, as a scenario

    bool isRunning() const { return m_runner != nullptr; }
    bool isUnsaved() const;
    /// Calls `next` when the text is saved, at once or after asking the user, who may also discard
    /// the changes. If the user cancels, `next` is not called.
    void whenSaved(const std::function<void()> &next);

Q_SIGNALS:
    void runningChanged();

private:
    void confirmRun(const Scenario &scenario);
    void run(const Scenario &scenario, Consent consent);
    void stopped(const Result<void> &left);
    void halt();
    void showRunning();

    Session &m_session;
    NoticeBar *m_notice;
    QWidget *m_window;
    const bool m_isDemo;
    ScenarioDialog *m_dialog = nullptr; ///< null until edit() is first called
    std::unique_ptr<ScenarioRunner> m_runner;
    QString m_skipped; ///< about the last key that was left to another owner
    QString m_error;   ///< the last error of the scenario that runs
    bool m_stopping = false;
    std::function<void()> m_afterStop;
};

} // namespace EtcdRegistry
