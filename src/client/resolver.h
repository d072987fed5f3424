// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/instance.h"

#include <QAnyStringView>
#include <QObject>

#include <concepts>
#include <memory>

namespace EtcdRegistry {

/// Follows the instances of one service with a watch, and picks among them from memory.
///
///     Resolver orders("10.0.0.1:2379/shop", "orders");
///     ...
///     if (const InstancePtr instance = orders.pick())
///         connectTo(instance->url);
///
/// It starts from the event loop, and reconnects until it is destroyed. During an outage it keeps
/// the last list, and isStale() is true. Just after etcd has stalled for longer than the TTL, the
/// list can be empty and current until the instances have registered again.
///
/// Resolvers in one thread with the same hosts, options and credentials share one connection and
/// login. While nothing changes, a lone one sends etcd one request in 6 s.
///
/// It lives in the thread that created it, which needs an event loop; moveToThread() is not
/// supported. Any thread may call its const functions for as long as it exists. It may be static,
/// or never destroyed: it stops when a Registry in its thread would close. Since 1.4.0.
class Resolver : public QObject
{
    Q_OBJECT
public:
    /// `service` means what it does for Registry::lookup(), in the connection's namespace and
    /// layout.
    Resolver(const ConnectionString &connection, QAnyStringView service, QObject *parent = nullptr);
    /// Parses a connection string, and logs its warnings. If it is invalid, error() has the reason.
    template <std::convertible_to<QAnyStringView> Text>
    Resolver(const Text &connection, QAnyStringView service, QObject *parent = nullptr)
        : Resolver(parent, ConnectionString::parse(QAnyStringView(connection).toString()), service)
    {}
    ~Resolver() override;

    /// The instances among which Registry::lookup() would choose, sorted by key. Their TTLs and
    /// expiry times are not kept up to date.
    QList<Instance> instances() const;
    /// One of instances() at random, or null if there is none. Where the layout has weights, the
    /// chance is proportional to the weight, unless all are 0. It takes no lock, and never waits.
    InstancePtr pick() const;

    /// Whether instances() may be out of date: before the first listing, and during an outage.
    bool isStale() const;
    /// Why the list is stale. No value: it is current, or the first attempt is still under way.
    std::optional<Error> error() const;

Q_SIGNALS:
    /// After the first listing, even an empty one, and whenever instances() has changed.
    void changed();
    /// After isStale() or the code of error() has changed.
    void statusChanged();

private:
    Resolver(QObject *parent, const Result<ConnectionString> &parsed, QAnyStringView service);

    class Private;
    std::unique_ptr<Private> d;
};

} // namespace EtcdRegistry
