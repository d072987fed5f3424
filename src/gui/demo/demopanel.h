// SPDX-License-Identifier: MIT
#pragma once

#include "demo/demoeffect.h"
#include "model/rows/instancestate.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QWidget>

#include <optional>

class QActionGroup;
class QPushButton;

namespace EtcdRegistry {

class DemoSession;
class Session;
class SignLabel;
class Sightings;

/// The controls of a demo session in one row: buttons for the common effects, a menu of all
/// actions(), and a sentence on what to watch, whose light goes on when this window has observed
/// the effect. It follows a recording's effects in the same way. The sessions must outlive the
/// panel.
class DemoPanel : public QWidget
{
    Q_OBJECT
public:
    enum class Light { Off, Waiting, Seen };

    DemoPanel(DemoSession &demo, Session &session, QWidget *parent = nullptr);

    /// The action of an effect, or of "put-right" for the reset; null: it is not offered.
    QAction *action(const QString &id) const { return m_actions.value(id); }
    /// A button for action(id), which must exist. The caller owns it.
    QPushButton *makeButton(const QString &id) const;
    Light light(const QString &effect) const { return m_lights.value(effect, Light::Off); }

Q_SIGNALS:
    void closeRequested();
    void tourRequested();
    void serviceRequested(const QString &nameSpace, const QString &service); ///< to see it there
    void restored(); ///< the window shows the result of a reset

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void makeActions();
    void makeRow();
    void begin(const QString &effect);
    void setLight(const QString &effect, Light light);
    void note(const QString &text, std::optional<InstanceState> sign = {});
    void setPuttingRight(bool isPuttingRight);
    void showProgress();
    void dismissRemoved();
    void beginAgain(); ///< in the first state

    DemoSession &m_demo;
    Session &m_session;
    Sightings *m_sightings;
    QActionGroup *m_group;
    SignLabel *m_watch;
    QHash<QString, QAction *> m_actions;
    QHash<QString, Light> m_lights;
    QList<QWidget *> m_optional; ///< buttons that a narrow row omits, the most important first
    DemoEffect m_begun;          ///< the latest
    qsizetype m_firstRows = 0;   ///< how many instances there were before the first effect
    bool m_isPuttingRight = false;
    bool m_isRight = false;     ///< that is done, but was not seen here yet
    QDeadlineTimer m_resetEcho; ///< until then the deletions of a reset may still arrive
};

} // namespace EtcdRegistry
