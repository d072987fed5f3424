// SPDX-License-Identifier: MIT
#pragma once

#include "demo/democast.h"
#include "demo/demoeffect.h"
#include "demo/demofaults.h"

namespace EtcdRegistry {

/// A registry for trying out the program and for showing it: a private cluster of real etcd nodes,
/// with sample services that clients of their own keep alive as any other program would. What
/// can happen to services and nodes happens at a word. All of it ends with this object, or with the
/// program, and leaves nothing behind.
class DemoSession : public QObject
{
    Q_OBJECT
public:
    explicit DemoSession(const DemoOptions &options = {}, QObject *parent = nullptr);

    void start(); ///< ready() or failed() follows
    /// After failed(): there is no etcd that could be run, so another path of it may help.
    bool etcdIsMissing() const { return m_cluster.etcdIsMissing(); }

    // From ready() on
    QList<DemoEffect> effects() const;   ///< those that this session can do
    void perform(const QString &effect); ///< by its id
    void putRight();                     ///< restores the first state; righted() or noted() follows
    void noteEffect(const QString &message); ///< emits noted(), unless a reset has begun since
    bool isInitial(const QSet<QString> &keys) const { return m_cast->isInitial(keys); }

Q_SIGNALS:
    void waiting(const QString &what);           ///< in the user's language, until ready()
    void ready(const QString &connectionString); ///< once
    /// The session can't begin, or can't go on. At most once; in the user's language: what, where,
    /// what to do.
    void failed(const QString &message);
    void performed(const QString &effect); ///< it was begun, whoever asked for it
    void noted(const QString &message);    ///< an effect could not be done, and why
    void righting();                       ///< putRight() has begun
    void righted();                        ///< the first state is back

private:
    void populate();
    void fail(const QString &message);
    void giveUp(const QString &message);
    void judgeLoss();

    DemoCluster m_cluster;
    DemoFaults m_faults;
    std::unique_ptr<DemoCast> m_cast; ///< null until the nodes run
    QTimer m_lossTimer;               ///< nodes that end together are told of once
    bool m_isReady = false;
    bool m_hasEffects = false; ///< since the start or the last reset
    bool m_isRighting = false;
    bool m_hasFailed = false;
};

} // namespace EtcdRegistry
