// SPDX-License-Identifier: MIT
#include "cluster/deniedkeys.h"

#include "base/plaintext.h"
#include "cluster/keyscope.h"
#include "layout/layouts.h"

#include <QCoreApplication>

namespace EtcdRegistry {

bool isDenial(const Error &error)
{
    constexpr int unauthorizedInV2 = 110;
    return error.code == Error::Code::PermissionDenied || error.etcdCode == unauthorizedInV2;
}

bool needsSignIn(const std::optional<Error> &error)
{
    return error
           && (error->code == Error::Code::LoginRequired
               || (error->code == Error::Code::LoginRefused && !error->isTokenRejected()));
}

Error withDeniedKeys(Error error, const ConnectionString &registry, const QString &nameSpace,
                     const QString &service)
{
    if (!isDenial(error) || error.code == Error::Code::LoginRequired)
        return error;
    const Layout &layout = layoutOf(registry);
    QString prefix = layout.prefix(nameSpace);
    if (KeyScope::isRootless(prefix))
        prefix = layout.prefix(nameSpace, service);
    if (prefix.isEmpty())
        return error;
    if (!error.detail.isEmpty())
        error.detail += QLatin1StringView("; ");
    error.detail += QCoreApplication::translate("Error", "key prefix %1").arg(quotable(prefix));
    return error;
}

} // namespace EtcdRegistry
