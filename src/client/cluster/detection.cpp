// SPDX-License-Identifier: MIT
#include "cluster/detection.h"

#include "base/audience.h"
#include "base/plaintext.h"
#include "cluster/detectionv3.h"
#include "layout/claims.h"
#include "layout/lockkeys.h"

#include <algorithm>

namespace EtcdRegistry {

void Detection::Found::add(const QList<FoundRegistry> &more)
{
    registries += more;
    std::ranges::stable_sort(registries, std::greater(), &FoundRegistry::instances);
}

void Detection::Found::addUnrecognised(const QList<Entry> &entries, Api api)
{
    constexpr qsizetype maxPrefixes = 100;
    // These also hold leader keys and heartbeats. The native registry lists any key as broken.
    QStringList frameworkRoots{rootedKey(QStringLiteral("services/"), api)};
    QStringList guessedRoots;
    for (const FoundRegistry &each : std::as_const(registries)) {
        const LayoutDescription *about = descriptionOf(each.id());
        if (each.api == api && each.root.size() > 1 && about && about->sharesRoot)
            guessedRoots += each.root + u'/';
        else if (each.api == api && each.root.size() > 1
                 && (!about || each.instances == 0
                     || (about->isBuiltIn && about->written.isEmpty())))
            frameworkRoots += rootedKey(each.root, api) + u'/';
    }
    for (const Entry &entry : entries) {
        const QString key = rootedKey(entry.key, api);
        const bool isAmongGuesses = std::ranges::any_of(
            guessedRoots, [&](const QString &root) { return key.startsWith(root); });
        QString prefix = subtreeOf(key).isEmpty() ? key : subtreeOf(key);
        const auto isBelowPrefix = [&prefix](const QString &root) {
            return root.startsWith(prefix);
        };
        if (isAmongGuesses)
            prefix = directoryOf(key);
        // Its own directory, not one that it shares with a registry
        while (std::ranges::any_of(guessedRoots, isBelowPrefix) && !isAmongGuesses
               && prefix != key) {
            const qsizetype slash = key.indexOf(u'/', prefix.size());
            prefix = slash < 0 ? key : key.first(slash + 1);
        }
        // Among services, a directory named "lock" may be one too.
        const bool mayBeInstance = hasExpiry(entry) && !unrecognised.value(prefix)
                                   && !hasLockWord(isAmongGuesses ? key.sliced(prefix.size()) : key)
                                   && !(isSessionKey(entry) && entry.value.isEmpty());
        if (unrecognised.size() < (mayBeInstance ? 2 : 1) * maxPrefixes
            && std::ranges::none_of(frameworkRoots,
                                    [&](const QString &root) { return key.startsWith(root); }))
            unrecognised[prefix] |= mayBeInstance;
    }
}

QStringList Detection::Found::unrecognisedPrefixes() const
{
    QStringList prefixes = unrecognised.keys(true);
    if (registries.isEmpty())
        prefixes += unrecognised.keys(false);
    return prefixes;
}

QString Detection::Found::unrecognisedText() const
{
    constexpr qsizetype maxNamed = 5;
    QStringList sentences;
    for (const FoundRegistry &each : registries) {
        if (each.instances == 0)
            sentences += forAudience(Detection::tr("%1. Run etcd-registry doctor for details."),
                                     Detection::tr("%1. Look at its keys in the Keys view."))
                             .arg(each.toString());
    }
    const QStringList all = unrecognisedPrefixes();
    QStringList named = all.mid(0, maxNamed);
    for (QString &prefix : named)
        prefix = plainLine(plainText(prefix, 60));
    if (all.size() > maxNamed)
        named += QStringLiteral("...");
    if (!all.isEmpty())
        sentences +=
            forAudience(Detection::tr(
                            "Keys under %1 were not recognised. If they are services, use Show as "
                            "services in the window, or etcd-registry detect PREFIX --save NAME."),
                        Detection::tr("Keys under %1 were not recognised. If they are services, "
                                      "use Show as services in the Keys view."))
                .arg(named.join(Detection::tr(", ")));
    return sentences.join(u' ');
}

std::optional<Error> Detection::refusalIn(const Result<Found> &inV3)
{
    using enum Error::Code;
    if (inV3 || (inV3.error().code != LoginRequired && inV3.error().code != LoginRefused))
        return {};
    return inV3.error();
}

Detection::Detection(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_connection(connection)
    , m_v2(m_connection)
    , m_v3(std::make_unique<DetectionV3>(m_connection))
{}

Detection::~Detection()
{
    m_connection.close();
}

void Detection::start()
{
    m_v3->look() | then(this, [this, v2 = m_v2.look()](const Result<Found> &inV3) {
        v2 | then(this, [this, inV3](const QList<FoundRegistry> &inV2) {
            Found all = inV3 ? *inV3 : Found{.refusal = refusalIn(inV3)};
            all.add(inV2);
            all.addUnrecognised(m_v2.unclaimed(), Api::V2);
            deleteLater();
            if (!inV3 && inV2.isEmpty())
                Q_EMIT failed(inV3.error());
            else
                Q_EMIT found(all);
        });
    });
}

} // namespace EtcdRegistry
