// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#pragma once

#include "cli.h"
#include "keysfixture.h"
#include "layout/layouts.h"
#include "model/edit/deregistration.h"
#include "model/session/batch.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

/// A session that edits as the window does, and commands that share its files.
class EditsTest : public KeysTest
{
protected:
    using Status = EditStep::Status;

    [[nodiscard]] bool openStored(Api api, const QString &options = {})
    {
        close();
        m_api = api;
        m_connection = m_etcd->connectionString(
            QStringLiteral("?api=v%1%2").arg(api == Api::V2 ? 2 : 3).arg(options));
        m_session = std::make_unique<Session>(ConnectionString::parse(m_connection).value());
        m_session->storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::ReadWrite);
        m_session->start();
        m_keys = std::make_unique<ClusterKeys>(*m_session);
        return eventually([this] { return m_session->isComplete(); });
    }

    SessionEdits &edits() const { return m_session->edits(); }
    Consent consent() const { return m_session->writeGuard().requiredConsent(); }
    std::optional<Instance> current(const Instance &instance) const
    {
        return await(currentInstance(m_session->registry(), instance)).value();
    }
    QByteArray valueOf(const Instance &instance) const ///< empty: the key is absent
    {
        return current(instance).value_or(Instance()).document;
    }

    EditPlan planned(const EditRequest &request) const
    {
        return await(edits().editor().plan(edits().completed(request))).value();
    }
    EditStep applied(const EditPlan &plan) const
    {
        return await(edits().editor().apply(plan, consent())).steps.value(0);
    }
    EditStep undoLast() const
    {
        if (!await(edits().editor().reload()) || !edits().lastEdit())
            return {.status = Status::Failed};
        return applied(planned(edits().undoRequest(*edits().lastEdit())));
    }
    int ownChangesOf(const QString &service) const ///< the number that the journal has
    {
        return int(std::ranges::count_if(m_session->journal().entries(), [&](const auto &entry) {
            return entry.service == service && entry.ownChange != OwnChange::None;
        }));
    }
    static std::optional<Error> errorOf(const Batch *batch)
    {
        bool hasEnded = false;
        std::optional<Error> error;
        const QObject context;
        connect(batch, &Batch::failed, &context, [&](const Error &cause) { error = cause; });
        connect(batch, &QObject::destroyed, &context, [&] { hasEnded = true; });
        return eventually([&] { return hasEnded; }) ? error : Error{.code = Error::Code::Timeout};
    }

    std::unique_ptr<Cli> command(const QString &line) const
    {
        return std::make_unique<Cli>(QStringList{QStringLiteral("-e"), m_connection}
                                     + line.split(u' '));
    }
    int run(const QString &line) ///< returns the exit status
    {
        const auto cli = command(line);
        cli->runAside();
        m_output = cli->output;
        m_error = cli->error;
        return cli->status();
    }

    Api m_api = Api::V3;
    QString m_connection;
    QByteArray m_output;
    QByteArray m_error;
};

} // namespace EtcdRegistry
