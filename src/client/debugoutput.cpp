// SPDX-License-Identifier: MIT
// The qDebug() output of the public types.
#include "base/plaintext.h"
#include "base/secrets.h"
#include "holding/registration.h"
#include "live/livestatus.h"

namespace EtcdRegistry::DebugOutputPrivate {

// Each switch has no default, so that the compiler reports a value without a name.
#define NAME_OF(value)                                                                             \
    case value:                                                                                    \
        return debug << #value

QDebug print(QDebug debug, Error::Code code)
{
    using enum Error::Code;
    switch (code) {
        NAME_OF(InvalidArgument);
        NAME_OF(NotFound);
        NAME_OF(Conflict);
        NAME_OF(Taken);
        NAME_OF(LoginRequired);
        NAME_OF(LoginRefused);
        NAME_OF(PermissionDenied);
        NAME_OF(Unreachable);
        NAME_OF(Timeout);
        NAME_OF(Unavailable);
        NAME_OF(NoLeader);
        NAME_OF(Tls);
        NAME_OF(OutOfSpace);
        NAME_OF(TooLarge);
        NAME_OF(NotServed);
        NAME_OF(OtherCluster);
        NAME_OF(Unidentified);
        NAME_OF(Protocol);
        NAME_OF(ReadOnly);
    }
    return debug << int(code);
}

QDebug print(QDebug debug, Registration::State state)
{
    using enum Registration::State;
    switch (state) {
        NAME_OF(Joining);
        NAME_OF(Alive);
        NAME_OF(Late);
        NAME_OF(Lost);
        NAME_OF(Rejoining);
        NAME_OF(Paused);
        NAME_OF(Leaving);
        NAME_OF(Left);
        NAME_OF(Failed);
    }
    return debug << int(state);
}

QDebug print(QDebug debug, LiveStatus::Freshness freshness)
{
    using enum LiveStatus::Freshness;
    switch (freshness) {
        NAME_OF(Connecting);
        NAME_OF(CatchingUp);
        NAME_OF(Live);
        NAME_OF(Stale);
    }
    return debug << int(freshness);
}

QDebug print(QDebug debug, Change::Kind kind)
{
    using enum Change::Kind;
    switch (kind) {
        NAME_OF(Joined);
        NAME_OF(Changed);
        NAME_OF(Renewed);
        NAME_OF(DeadlineRead);
        NAME_OF(Left);
        NAME_OF(Expired);
        NAME_OF(Gone);
        NAME_OF(Forgotten);
    }
    return debug << int(kind);
}

#undef NAME_OF

QDebug print(QDebug debug, const Error &error)
{
    const QDebugStateSaver saver(debug);
    debug.nospace() << "Error(";
    return print(debug, error.code) << ", " << error.message() << ')';
}

QDebug print(QDebug debug, const Instance &instance)
{
    const QDebugStateSaver saver(debug);
    const QString path = instance.nameSpace.isEmpty()
                             ? instance.service
                             : QString(instance.nameSpace + u'/' + instance.service);
    const QString address = instance.url.isEmpty() ? instance.key : instance.url;
    return debug.nospace() << "Instance(" << quotable(path) << ", "
                           << quotable(maskSecrets(address))
                           << (instance.isDrained ? ", drained)" : ")");
}

QDebug print(QDebug debug, const InstancePtr &instance)
{
    return instance ? print(debug, *instance) : debug << "Instance(null)";
}

QDebug print(QDebug debug, const Registration &registration)
{
    const QDebugStateSaver saver(debug);
    debug.nospace() << "Registration(" << quotable(registration.service.name) << ", ";
    print(debug, registration.state);
    if (registration.lastError)
        print(debug << ", ", *registration.lastError);
    return debug << ')';
}

QDebug print(QDebug debug, const LiveStatus &status)
{
    const QDebugStateSaver saver(debug);
    debug.nospace() << "LiveStatus(";
    print(debug, status.freshness) << ", " << status.endpoint;
    if (status.error)
        print(debug << ", ", *status.error);
    return debug << ')';
}

} // namespace EtcdRegistry::DebugOutputPrivate
