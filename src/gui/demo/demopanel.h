// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QDeadlineTimer>
#include <QHash>
#include <QWidget>

#include <optional>

class QPushButton;

namespace EtcdRegistry {

class DemoSession;
class EffectButton;
class ElidedLabel;
class Session;
class SignLabel;
class Sightings;

/// The controls of a demo session: a button for each thing that can be let happen, with a light
/// that goes on when it was seen in this window, and what to watch for. An effect that somebody
/// else has begun is followed in the same way. The sessions must outlive the panel.
class DemoPanel : public QWidget
{
    Q_OBJECT
public:
    DemoPanel(DemoSession &demo, Session &session, QWidget *parent = nullptr);

Q_SIGNALS:
    void closeRequested();
    void tourRequested();
    void serviceRequested(const QString &nameSpace, const QString &service); ///< to see it there

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    QWidget *makeHeading();
    QWidget *makeEffects();
    QWidget *makeFoot();
    void begin(const QString &effect);
    /// Chooses the button, or none. `note`: what is told about it instead of its sentence.
    void note(const EffectButton *button, const QString &note,
              std::optional<InstanceState> sign = {});
    void tell(const EffectButton *button); ///< what to watch; null: how the panel is used
    void putRight();
    void setPuttingRight(bool isPuttingRight);
    void showProgress();
    void dismissRemoved();
    void beginAgain(); ///< in the first state

    DemoSession &m_demo;
    Session &m_session;
    Sightings *m_sightings;
    QHash<QString, EffectButton *> m_buttons; ///< by the id of their effects
    QWidget *m_effects;
    EffectButton *m_begun = nullptr;        ///< whose effect was begun last
    const EffectButton *m_chosen = nullptr; ///< that is told about while the pointer is elsewhere
    QString m_note;
    std::optional<InstanceState> m_noteSign;
    ElidedLabel *m_title;
    SignLabel *m_watch;
    QPushButton *m_putRight;
    qsizetype m_firstRows = 0; ///< how many instances there were before the first effect
    bool m_isTouched = false;  ///< an effect was begun since the first state
    bool m_isPuttingRight = false;
    QDeadlineTimer m_resetEcho; ///< until then the deletions of a reset may still arrive
    bool m_isRight = false;     ///< that is done, but was not seen here yet
};

} // namespace EtcdRegistry
