// SPDX-License-Identifier: MIT
#include "layout/savedlayout.h"

#include "base/jsonpath.h"
#include "layout/addresssearch.h"
#include "layout/entryreader.h"
#include "layout/inference.h"
#include "layout/inferredlayout.h"
#include "layout/layout.h"
#include "layout/lockkeys.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

class SavedKeyJudge
{
public:
    SavedKeyJudge(const LayoutDescription &about, QStringView key, const Entry &entry)
        : m_about(about)
        , m_entry(entry)
        , m_reader(about, key, entry.value)
        , m_api(about.api.value_or(Api::V3))
        , m_root(rootedKey(entry.key, m_api))
    {
        m_root.chop(key.size());
    }

    SavedKey run() const
    {
        if (!m_reader.hasKeyShape())
            return SavedKey::Other;
        Instance read;
        if (!m_reader.describe(read))
            return unreadable();
        // A session has its user's address, but no port.
        const bool isSession =
            m_about.lacksExpectedPort(read.url, read.port) && namesOtherData(m_reader.service());
        return m_reader.isRegistration(m_entry) && !isSession && hasSavedShape(read.url)
                   ? SavedKey::Instance
                   : SavedKey::Other;
    }

private:
    SavedKey unreadable() const
    {
        const QString service = m_reader.service();
        const bool isDocument = m_entry.value.startsWith('{');
        const bool mayBeInstance =
            hasExpiry(m_entry)
            || (m_about.mayBePermanent && isDocument && Json::fault(m_entry.value));
        const bool hasOwnPrefix = QString(m_root + m_about.key.make({})).size() > 1;
        const FoundAddress inKey = addressInKey(m_entry.key);
        if (!mayBeInstance || isSessionKey(m_entry) || isElectionKey(m_entry.key)
            || isCoordinationKey(m_entry.key)
            || (!hasOwnPrefix && directoryOf(m_entry.key).size() < 2)
            || !hasSavedShape(inKey.port.isEmpty() ? u"192.0.2.1:80"_s : inKey.text))
            return SavedKey::Other;
        const bool isOtherFormat =
            !isDocument
            && (m_entry.value.isEmpty() || !findAddress({}, m_entry.value).host.isEmpty());
        return hasOwnPrefix && !isOtherFormat && !namesOtherData(service)
                   ? SavedKey::Broken
                   : SavedKey::BrokenAmongInstances;
    }

    /// A pattern such as {service*}-{instance} also matches the keys of other registries. Inference
    /// tells them apart, but sees only what the layout has read from the value.
    bool hasSavedShape(const QString &address) const
    {
        const LayoutDescription *inferred = inferredLayout(m_about.savedFrom);
        if (!inferred)
            return true;
        const auto fits = [&](const QByteArray &value) {
            Entry entry = m_entry;
            entry.value = value;
            return isInferredInstance(entry, m_api, *inferred, m_root);
        };
        // Only its value shows whether such a key is a lock.
        if (isCoordinationKey(m_entry.key) || (isSessionKey(m_entry) && !declaresService()))
            return fits(m_entry.value);
        if (m_about.value != LayoutDescription::Value::Json && !m_entry.value.startsWith('{')
            && !findAddress(m_entry.key, m_entry.value).text.isEmpty())
            return fits(m_entry.value);
        const Json::Field given{u"address"_s, Json::quoted(address)};
        const QString service = m_reader.service();
        const Json::Field name{nameField(*inferred),
                               Json::quoted(service.isEmpty() ? KeyRoles::ordinaryName : service)};
        return fits(Json::object({given, name})) || fits(Json::object({given}))
               || fits(m_entry.value);
    }

    /// Inference accepts a host without a port only beside a field called "service".
    QString nameField(const LayoutDescription &inferred) const
    {
        if (inferred.servicesField >= 0)
            return inferred.fields[inferred.servicesField].dottedPath();
        const bool isHostKnown = m_about.host.isSet() || m_about.url.isSet();
        return isHostKnown || declaresService() ? u"service"_s : u"name"_s;
    }

    bool declaresService() const
    {
        return KeyRoles::guess(m_entry.key, m_entry.value, {}).declaredName == m_reader.service();
    }

    const LayoutDescription &m_about;
    const Entry &m_entry;
    const EntryReader m_reader;
    const Api m_api;
    QString m_root; ///< with a final slash, or empty
};

} // namespace

SavedKey savedKeyOf(const LayoutDescription &about, QStringView key, const Entry &entry)
{
    return SavedKeyJudge(about, key, entry).run();
}

bool hasAddressField(const LayoutDescription &about, const QByteArray &value)
{
    const qsizetype field = std::max(about.url.field, about.host.field);
    return about.isSaved() && field >= 0
           && !Json::valueAt(value, about.fields[field].dottedPath()).isNull();
}

} // namespace EtcdRegistry
