// SPDX-License-Identifier: MIT
// The address of every public function that has no overload. A new overload would break programs
// that pass such a function to connect() or std::bind(). It is linked, not run. Only add to it.
#include <EtcdRegistry/live/liveregistry.h>
#include <EtcdRegistry/registry.h>
#include <EtcdRegistry/resolver.h>

using namespace EtcdRegistry;

template <typename... Functions>
void take(Functions...)
{}

void takeAddresses()
{
    using R = Registry;
    take(&R::connection, &R::makeService, &R::open, &R::beside, &R::change, &R::leaveAll,
         &R::shutDown, &R::shutDownFully, &R::leaveOnQuit, &R::remove, &R::replace, &R::write,
         &R::pause, &R::resume, &R::list, &R::listWithTtls, &R::lookup, &R::otherStore,
         &R::elsewhere, &R::registrations, &R::nodes, &R::members, &R::explained,
         &R::setNodesInterval, &R::registrationsChanged, &R::registrationRemoved, &R::leftAgain,
         &R::nodesChanged, &R::clusterReplaced, &R::strangerFound, &R::noLeader, &R::leasesQueried,
         &R::listedPartially);
    take(qOverload<const Service &>(&R::join)); // the remedy in the upgrade notes
    using L = LiveRegistry;
    take(&L::setCheckInterval, &L::start, &L::refresh, &L::setOnScreen, &L::began, &L::changed,
         &L::deadlinesRead, &L::statusChanged, &L::happened);
    take(&Resolver::instances, &Resolver::pick, &Resolver::isStale, &Resolver::error,
         &Resolver::changed, &Resolver::statusChanged);
    using C = ConnectionString;
    take(&C::usesKubernetes, &C::kubeName, &C::lacksPort, &C::possibleEndpoints, &C::isPlain,
         &C::requiresTls, &C::parse, &C::toString, &isPkcs12, &isUnixSocket, &usesTls, &originOf);
    take(&Error::retryable, &Error::isTokenRejected, &Error::reason, &Error::message, &quotable);
    take(&Result<int>::has_value, &Result<int>::error, &Result<void>::has_value,
         &Result<void>::error, &ready<int>, &then<int>, &whenAll<int>);
    take(&BootClock::now, &since, &Credentials::ask, &KnownSecrets::ask);
    take(&tellsNoLeader, &tellsNoSpace, &conditionOf, &wireOf, &whyUnseen);
    take(&Registration::isHeld, &causeText, &takenLeaseText, &skippedText);
    take(&Instance::isObject, &Instance::id, &compareShared, &instanceLess);
    take(&RegistryId::isNull, &RegistryId::api, &RegistryId::layout, &RegistryId::root,
         &RegistryId::toString, &RegistryId::fromString);
    take(&grantedTtl, &lastBeat, &hasCadence, &beatInterval, &beatDue, &lookedAt, &continued,
         &isNews, &isGone, &newsIn);
    take(&LiveStatus::time, &LiveStatus::isSilent, &freshnessAfter);
}
