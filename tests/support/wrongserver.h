// SPDX-License-Identifier: MIT
#pragma once

#include "etcdcluster.h"
#include "fakeserver.h"
#include "recordingrelay.h"

#include <QTest>

namespace EtcdRegistry {

/// What a mistyped address or a forgotten https:// may lead to. None of them may get a password.
class WrongServer
{
public:
    static constexpr char user[] = "ops", password[] = "Tr0ub4dor-and-3";
    static QString login()
    {
        return QStringLiteral("%1:%2@").arg(QLatin1StringView(user), QLatin1StringView(password));
    }
    static QByteArrayList kinds()
    {
        return {"TLS-only etcd",          "silence", "200",
                "200 with JSON",          "404",     "401 without a challenge",
                "401 for a bearer token", "redirect"};
    }

    /// Whether the password is in these bytes, also as base64 at any offset.
    static bool hasPassword(const QByteArray &bytes)
    {
        const QByteArray plain(password);
        for (qsizetype skipped = 0; skipped < 3; ++skipped) {
            if (bytes.contains(plain.sliced(skipped, 12).toBase64()))
                return true;
        }
        return bytes.contains(plain);
    }

    /// Its port; 0: it did not start.
    int start(const QByteArray &kind)
    {
        if (kind == "TLS-only etcd")
            return m_etcd.start() ? m_etcd.endpoints().constFirst().port() : 0;
        const auto page = [](int status, const QByteArray &header = {}) {
            return FakeServer::reply(status, "<html>", "text/html", header);
        };
        const QHash<QByteArray, FakeServer::Answer> answers{
            {"silence", FakeServer::hang()},
            {"200", page(200)},
            {"200 with JSON",
             FakeServer::reply(200, R"({"header":{},"members":[],"action":"get"})")},
            {"404", FakeServer::reply(404, "404 page not found\n", "text/plain")},
            {"401 without a challenge", page(401)},
            {"401 for a bearer token",
             page(401, "WWW-Authenticate: Bearer realm=\"a, Basic b\", basic = no\r\n")},
            {"redirect", page(307, "Location: /login\r\n")}};
        m_web.on("", answers.value(kind));
        return answers.contains(kind) ? m_web.url().port() : 0;
    }

private:
    EtcdCluster m_etcd{{.tls = true}};
    FakeServer m_web;
};

} // namespace EtcdRegistry
