// SPDX-License-Identifier: MIT
#include "demo/democast.h"

#include "base/continuation.h"
#include "cluster/connection.h"
#include "demo/frameworkowner.h"
#include "layout/layouts.h"
#include "registryaccess.h"

#include <QFile>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using State = Registration::State;

namespace {

Scenario scenario(const QString &name)
{
    QFile file(u":/demo/%1.json"_s.arg(name));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("A scenario of the demo session is missing: %s", qPrintable(name));
    const auto parsed = Scenario::parse(file.readAll());
    if (const auto *fault = std::get_if<Scenario::Fault>(&parsed))
        qFatal("%s.json: %s", qPrintable(name), qPrintable(fault->message()));
    Scenario result = std::get<Scenario>(parsed);
    for (Scenario::Group &group : result.groups)
        group.service.ownLease = true; // as if each were a process of its own
    return result;
}

Layout::Record recordOf(const Service &service)
{
    // The scenario's parser has tried this.
    return layoutOf(connectionFor(service, {})).encode(service).value();
}

Layout::Record neverExpiring(const char *version)
{
    return recordOf(
        {.name = u"legacy-billing"_s,
         .document = R"({"version":")" + QByteArray(version) + R"(","owner":"unknown"})",
         .hostname = u"127.0.1.21"_s,
         .port = 8008});
}

/// The service's record with a document that ends too early.
Layout::Record broken(const Service &service)
{
    Layout::Record record = recordOf(service);
    record.value.truncate(record.value.size() * 2 / 3);
    return record;
}

} // namespace

DemoCast::DemoCast(DemoCluster &cluster, QObject *parent)
    : QObject(parent)
    , m_cluster(cluster)
    , m_connection(ConnectionString::parse(cluster.connectionString() + u"?refresh=true"_s).value())
    , m_registry(m_connection)
    , m_guests(m_connection)
{
    QList<Scenario::Group> groups = scenario(u"cast"_s).groups;
    if (cluster.api() == Api::V3)
        groups += scenario(u"frameworks"_s).groups;
    for (Scenario::Group &group : groups) {
        group.service.whenThere = WhenThere::TakeOver; // a reset undoes whatever the user wrote
        (group.service.layout.isEmpty() ? m_services : m_frameworks) +=
            group.services(m_connection);
    }
}

DemoCast::~DemoCast() = default;

void DemoCast::enter()
{
    // All at once, as the window waits for them
    const auto pending = std::make_shared<qsizetype>(m_services.size() + m_frameworks.size());
    const auto done = [this, pending](const QString &error) {
        if (!error.isEmpty() && *pending > 0) {
            *pending = 0;
            Q_EMIT failed(error);
        } else if (--*pending == 0) {
            Q_EMIT entered();
        }
    };
    for (const Service &service : std::as_const(m_services)) {
        m_registry.join(service) | then(this, [done](const Result<Registration> &joined) {
            done(joined ? QString() : joined.error().message());
        });
    }
    for (const Service &service : std::as_const(m_frameworks)) {
        Connection &target = RegistryAccess::connectionTo(
            m_registry, layoutOf(connectionFor(service, {})).id(Api::V3));
        target.withStore<bool>([] { return ready(Result<bool>(true)); })
            | then(this, [this, &target, service, done](const Result<bool> &isOpen) {
                  if (!isOpen)
                      return done(isOpen.error().message());
                  const auto &owner = m_owners.emplace_back(
                      std::make_unique<FrameworkOwner>(target.store(), service, recordOf(service)));
                  connect(
                      owner.get(), &FrameworkOwner::registered, this, [done] { done({}); },
                      Qt::SingleShotConnection);
                  owner->start();
              });
    }
}

// ---- what a presenter lets happen

std::optional<Registration> DemoCast::one(const QString &nameSpace, const QString &name)
{
    const QList<Registration> all = m_registry.registrations();
    const auto found = std::ranges::find_if(all, [&](const Registration &each) {
        return each.state == State::Alive && each.service.name == name
               && each.service.nameSpace == nameSpace;
    });
    if (found != all.cend())
        return *found;
    Q_EMIT noted(tr("No instance of %1 is available. Reset the demo first.").arg(name));
    return {};
}

void DemoCast::crash()
{
    if (const auto service = one(u"shop"_s, u"payments"_s))
        m_registry.pause(service->id);
}

void DemoCast::crashWhere(QString Service::*field, const QString &value)
{
    const QList<Registration> all = m_registry.registrations();
    for (const Registration &each : all) {
        if (each.service.*field == value)
            m_registry.pause(each.id);
    }
    for (const auto &owner : m_owners) {
        if (owner->service().*field == value)
            owner->crash();
    }
}

void DemoCast::crashAll()
{
    crashWhere(&Service::name, u"inventory"_s);
}

void DemoCast::killHost()
{
    if (const auto only = one(u"shop"_s, u"recommendations"_s))
        crashWhere(&Service::hostname, only->service.hostname);
}

void DemoCast::crashLoop()
{
    if (std::exchange(m_isLooping, true))
        return Q_EMIT noted(
            tr("This simulation is already running. Reset the demo to start it again."));
    // No other simulation affects this service, so the loop never hides one of its losses.
    const Service service{.name = u"gateway"_s,
                          .nameSpace = u"platform"_s,
                          .document = R"({"version":"1.28.0","zone":"eu-central-1c"})",
                          .hostname = u"127.0.3.21"_s,
                          .port = 8445,
                          .ttl = 3s,
                          .heartbeat = 1s,
                          .ownLease = true};
    m_added += recordOf(service).key;
    startAndCrash(service);
}

void DemoCast::startAndCrash(const Service &service)
{
    m_guests.join(service)
        | then(m_goingOn.get(), [this, service](const Result<Registration> &joined) {
              const qint64 id = joined ? joined->id : 0;
              m_guests.pause(id);
              QTimer::singleShot(service.ttl + 1500ms, m_goingOn.get(), [this, service, id] {
                  m_guests.leave(id) | then(m_goingOn.get(), [this, service](const auto &) {
                      startAndCrash(service);
                  });
              });
          });
}

void DemoCast::leave()
{
    if (const auto service = one(u"shop"_s, u"cart"_s))
        m_registry.leave(service->id);
}

void DemoCast::rollOut()
{
    const Scenario::Behaviour::FieldChange version{
        .field = u"version"_s, .every = 1s, .values = {R"("2.15.0")"}};
    int before = 0;
    for (const Service &service : std::as_const(m_services)) {
        if (service.name != "orders"_L1 || service.nameSpace != "shop"_L1)
            continue;
        const QString key = recordOf(service).key;
        const QByteArray document = version.applied(service.document, 1);
        QTimer::singleShot(before++ * version.every, m_goingOn.get(), [this, key, document] {
            const QList<Registration> all = m_registry.registrations();
            const auto found = std::ranges::find(all, key, &Registration::key);
            if (found != all.cend())
                m_registry.change(found->id, document);
        });
    }
}

void DemoCast::takeAway()
{
    const auto service = one(u"platform"_s, u"auth"_s);
    if (!service)
        return;
    m_guests.list() | then(this, [this, key = service->key](const Result<Snapshot> &listed) {
        if (!listed) {
            Q_EMIT noted(listed.error().message());
            return;
        }
        for (const Instance &instance : listed->instances) {
            if (instance.key == key)
                remove(instance);
        }
    });
}

void DemoCast::invite(const QString &name)
{
    std::unique_ptr<ScenarioRunner> &runner = m_invited[name];
    if (runner && runner->alive() > 0) {
        Q_EMIT noted(tr("This simulation is already running. Reset the demo to start it again."));
        return;
    }
    if (runner) { // all of them have crashed
        runner->stop() | then(m_goingOn.get(), [this, name](const Result<void> &) {
            m_invited.erase(name);
            invite(name);
        });
        return;
    }
    const Scenario guests = scenario(name);
    for (const Scenario::Group &group : guests.groups) {
        for (const Service &service : group.services(m_connection))
            m_added += recordOf(service).key;
    }
    runner =
        std::make_unique<ScenarioRunner>(m_guests, guests, ScenarioRunner::OwnedKeys::TakeOver);
    runner->start();
}

void DemoCast::writeZombie()
{
    write(recordOf({.name = u"promotions"_s,
                    .nameSpace = u"shop"_s,
                    .document = R"({"version":"0.1","owner":"left the company"})",
                    .hostname = u"127.0.1.21"_s,
                    .port = 8107}));
}

void DemoCast::writeBroken()
{
    write(broken({.name = u"search"_s,
                  .nameSpace = u"shop"_s,
                  .document = R"({"version":"7.17.9","shards":12})",
                  .hostname = u"127.0.3.21"_s,
                  .port = 9200}));
}

void DemoCast::writeBadEntries()
{
    writeZombie();
    writeBroken();
}

/// Retries, because another simulation may just have killed the node or the leader.
void DemoCast::write(const Layout::Record &record, int attempts)
{
    m_added += record.key;
    m_cluster.put(record.key, record.value,
                  [=, this, goingOn = QPointer<QObject>(m_goingOn.get())](bool written) {
                      if (!written && goingOn && attempts > 1)
                          QTimer::singleShot(1s, goingOn.data(),
                                             [=, this] { write(record, attempts - 1); });
                      else if (!written)
                          Q_EMIT noted(tr("etcd rejected the write. Check the Nodes page."));
                  });
}

void DemoCast::changeForgotten(const std::function<void(bool)> &done)
{
    const Layout::Record first = neverExpiring("0.4"), last = neverExpiring("0.5");
    m_added += first.key;
    m_cluster.put(first.key, first.value, [this, last, done](bool written) {
        if (written)
            m_cluster.put(last.key, last.value, done);
        else
            done(false);
    });
}

void DemoCast::remove(const Instance &instance)
{
    m_guests.remove(instance) | then(this, [this](const Result<bool> &removed) {
        if (!removed)
            Q_EMIT noted(removed.error().message());
    });
}

// ---- back to the beginning

void DemoCast::putRight()
{
    m_goingOn = std::make_unique<QObject>();
    m_invited.clear();
    m_isLooping = false;
    m_roundsLeft = 60;
    m_guests.leaveAll() | then(this, [this](const Result<void> &) { compare(); });
}

bool DemoCast::isInitial(QSet<QString> keys) const
{
    const auto takeService = [&](const Service &each) { return keys.remove(recordOf(each).key); };
    const auto takeOwner = [&](const auto &each) { return keys.remove(each->record().key); };
    return std::ranges::all_of(m_services, takeService) && std::ranges::all_of(m_owners, takeOwner)
           && !keys.intersects(m_added);
}

/// Looks at what is there, repairs what differs from the beginning, and looks again until nothing
/// does.
void DemoCast::compare()
{
    QMap<QString, QFuture<Result<Snapshot>>> listings; // by layout
    for (const QList<Service> all = m_services + m_frameworks; const Service &service : all) {
        if (!listings.contains(service.layout))
            listings.insert(service.layout,
                            m_registry.beside(connectionFor(service, m_connection)).list());
    }
    whenAll(listings.values(), this) | then(this, [this](const QList<Result<Snapshot>> &all) {
        Result<void> listed;
        QList<Instance> instances;
        for (const Result<Snapshot> &each : all) {
            if (each)
                instances += each->instances;
            else
                listed = each.error();
        }
        if (listed && repair(instances)) {
            Q_EMIT righted();
        } else if (--m_roundsLeft > 0) {
            QTimer::singleShot(500ms, this, &DemoCast::compare);
        } else {
            Q_EMIT failed(listed ? tr("Some services could not be restored. Try again.")
                                 : listed.error().message());
        }
    });
}

/// Returns whether nothing had to be done.
bool DemoCast::repair(const QList<Instance> &listed)
{
    QHash<QString, QByteArray> there;
    for (const Instance &instance : listed)
        there.insert(instance.key, instance.document);
    bool isRight = true;
    QSet<QString> first;
    for (const auto &owner : m_owners) {
        if (!owner->isRunning() || there.value(owner->record().key) != owner->record().value) {
            isRight = false;
            owner->start();
        }
    }
    QHash<QString, Registration> held;
    const QList<Registration> all = m_registry.registrations();
    for (const Registration &registration : all)
        held.insert(registration.key, registration);
    for (const Service &service : std::as_const(m_services)) {
        const Layout::Record record = recordOf(service);
        first += record.key;
        const Registration registration = held.value(record.key);
        if (registration.state == State::Alive && registration.document == record.value
            && there.value(record.key) == record.value)
            continue;
        isRight = false;
        if (registration.id == 0)
            m_registry.join(service);
        else if (registration.state == State::Paused)
            m_registry.resume(registration.id);
        else if (registration.document != record.value)
            m_registry.change(registration.id, service.document);
        else if (registration.state == State::Alive) // until it notices that its key is not there
            m_registry.leave(registration.id);
    }
    for (const Instance &instance : listed) {
        if (m_added.contains(instance.key) && !first.contains(instance.key)) {
            isRight = false;
            remove(instance);
        }
    }
    return isRight;
}

} // namespace EtcdRegistry
