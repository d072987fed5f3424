// SPDX-License-Identifier: MIT
#include "layout/layouts.h"

#include "base/databasefile.h"
#include "base/keyvalues.h"
#include "base/sentence.h"
#include "base/userfile.h"
#include "layout/claims.h"
#include "layout/inferredlayout.h"
#include "layout/lockkeys.h"
#include "layout/nativelayout.h"
#include "layout/succession.h"
#include "layout/titledlayout.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QDir>
#include <QMutex>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>
#include <atomic>
#include <list>

using namespace Qt::StringLiterals;

/// A static library's resources are there only for who asks; that has to be outside a namespace.
static void initResources()
{
    Q_INIT_RESOURCE(layouts);
}

namespace EtcdRegistry {

struct LayoutsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Layouts)
};

static const auto nativeName = "native"_L1;
static const auto layoutFolder = "etcd-registry-browser/layouts"_L1;

namespace {

/// By the file's name, and by what looks like the fields "name", "root" and "key" in it.
LayoutFault faultOf(const QFileInfo &info)
{
    static const QRegularExpression field(uR"((?<![\w/])name["']?\s*[:=]?\s*["']?([\w.-]+))"_s,
                                          QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression root(uR"re("root"\s*:\s*"/?([^"\\]*))re"_s);
    static const QRegularExpression key(uR"re("key"\s*:\s*"/?([^"\\{]*))re"_s);
    LayoutFault fault{{info.completeBaseName()}, {}};
    QFile file(info.filePath()); // read raw, because its encoding or size may be the fault
    if (!info.isFile() || isDatabaseFile(info.filePath()) || !file.open(QIODevice::ReadOnly))
        return fault;
    const QString content =
        QString::fromUtf8(file.read(maxFileSize(FileKind::Layout)).replace('\0', ""));
    for (const QRegularExpressionMatch &match : field.globalMatch(content))
        fault.names += match.captured(1);
    const QRegularExpressionMatch hasRoot = root.match(content);
    fault.prefix = (hasRoot.hasMatch() ? hasRoot : key.match(content)).captured(1);
    return fault;
}

/// Differs after any of the user's layout files was saved, edited or removed.
size_t userLayoutsStamp()
{
    size_t stamp = 0;
    const QFileInfoList files = QDir(userLayoutFolder()).entryInfoList({u"*.json"_s}, QDir::Files);
    for (const QFileInfo &file : files)
        stamp = qHashMulti(stamp, file.filePath(), file.lastModified(), file.size());
    return stamp;
}

struct Descriptions
{
    QList<LayoutDescription> all;
    QHash<QString, QString> faults; ///< by LayoutFault::names
    QStringList errors;             ///< the same messages, each once
    QList<LayoutFault> faultyFiles;
    size_t stamp = userLayoutsStamp();

    Descriptions()
    {
        initResources();
        QStringList folders = QStandardPaths::locateAll(
            QStandardPaths::GenericDataLocation, layoutFolder, QStandardPaths::LocateDirectory);
        std::ranges::reverse(folders); // the user's own comes last, and counts
        readFolder(u":/etcd-registry/layouts"_s);
        for (LayoutDescription &each : all)
            each.isBuiltIn = true;
        for (const QString &folder : std::as_const(folders))
            readFolder(folder);
        std::ranges::sort(all, {}, &LayoutDescription::name);
    }

    void readFolder(const QDir &folder)
    {
        QStringList unusable;
        // QDir::System includes dangling links
        const QFileInfoList files = folder.entryInfoList({u"*.json"_s}, QDir::Files | QDir::System);
        for (const QFileInfo &info : files) {
            const QString fault = addFile(info);
            if (fault.isEmpty())
                continue;
            errors +=
                LayoutsText::tr("%1. Fix or remove this layout file.").arg(withoutFullStop(fault));
            const QStringList names = faultyFiles.emplaceBack(faultOf(info)).names;
            for (const QString &name : names)
                faults.insert(name, errors.constLast());
            unusable += names;
        }
        all.removeIf([&](const LayoutDescription &each) { return unusable.contains(each.name); });
    }

    /// Returns the path and why the file is not usable; empty: it was added.
    QString addFile(const QFileInfo &info)
    {
        if (!info.isFile())
            return LayoutsText::tr("%1: not a regular file").arg(info.filePath());
        const Result<QByteArray> text = readUserFile(info.filePath(), FileKind::Layout);
        if (!text)
            return text.error().detail;
        const QString reason = add(*text);
        return reason.isEmpty() ? reason : info.filePath() + u": "_s + reason;
    }

    /// Returns why the text is not a usable layout; empty: it was added.
    QString add(const QByteArray &text)
    {
        const Result<LayoutDescription> description = LayoutDescription::parse(text);
        if (!description)
            return description.error().detail;
        if (description->name == nativeName)
            return LayoutsText::tr("the native layout cannot be replaced");
        all.removeIf([&](const LayoutDescription &each) { return each.name == description->name; });
        all.append(*description);
        return {};
    }
};

/// Earlier readings are kept, because other threads may still use them.
const Descriptions *readDescriptions()
{
    static QBasicMutex mutex;
    static std::list<Descriptions> readings;
    const QMutexLocker lock(&mutex);
    return &readings.emplace_back();
}

std::atomic<const Descriptions *> &currentDescriptions()
{
    static std::atomic<const Descriptions *> current = readDescriptions();
    return current;
}

/// The latest reading, if that is not in use because it has more faults.
std::atomic<const Descriptions *> rejectedDescriptions = nullptr;

const Descriptions &descriptions()
{
    return *currentDescriptions();
}

const LayoutDescription *find(const QString &name)
{
    // Before the others are read, which takes longer than a short command.
    if (name == nativeName || name.isEmpty())
        return nullptr;
    const auto &all = descriptions().all;
    const auto found = std::ranges::find(all, name, &LayoutDescription::name);
    return found == all.cend() ? inferredLayout(name) : &*found;
}

} // namespace

const QList<LayoutDescription> &describedLayouts()
{
    return descriptions().all;
}

void reloadLayouts()
{
    currentDescriptions() = readDescriptions();
    rejectedDescriptions = nullptr;
}

void reloadChangedLayouts()
{
    const Descriptions *rejected = rejectedDescriptions;
    if (userLayoutsStamp() == (rejected ? *rejected : descriptions()).stamp)
        return;
    // A file that is being edited must not end the monitoring of its registry.
    const Descriptions *read = readDescriptions();
    const bool isWorse = read->errors.size() > descriptions().errors.size();
    if (!isWorse)
        currentDescriptions() = read;
    rejectedDescriptions = isWorse ? read : nullptr;
}

QString userLayoutFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u'/'
           + layoutFolder;
}

bool isInferred(RegistryId registry)
{
    const LayoutDescription *about = find(registry.layout());
    return about && about->isInferred;
}

QStringList layoutFileErrors()
{
    return descriptions().errors;
}

const QList<LayoutFault> &layoutFaults()
{
    const Descriptions *rejected = rejectedDescriptions;
    return (rejected ? *rejected : descriptions()).faultyFiles;
}

bool LayoutFault::mayHave(QStringView keyPrefix) const
{
    if (keyPrefix.startsWith(u'/'))
        keyPrefix = keyPrefix.sliced(1);
    return keyPrefix.startsWith(prefix) || prefix.startsWith(keyPrefix);
}

const LayoutDescription *descriptionOf(const ConnectionString &connection)
{
    return find(connection.layout);
}

static const Layout &plainLayoutOf(const ConnectionString &connection)
{
    const LayoutDescription *description = find(connection.layout);
    if (!description)
        return nativeLayout();
    QString root = connection.root.isEmpty() ? description->root : connection.root;
    if (connection.api == Api::V2 && root.startsWith(u'/')) // as all keys there do
        root.remove(0, 1);
    static QMutex mutex;
    static std::map<std::pair<const LayoutDescription *, QString>, DescribedLayout> made;
    const QMutexLocker lock(&mutex);
    return made.try_emplace({description, root}, *description, root).first->second;
}

static const Layout &exclusiveLayoutOf(const ConnectionString &connection)
{
    const Layout &layout = plainLayoutOf(connection);
    const LayoutDescription *description = find(connection.layout);
    const QString root =
        description && connection.root.isEmpty() ? description->root : connection.root;
    const Api api = connection.api.value_or(Api::V3);
    static QMutex mutex;
    static std::map<std::pair<const Layout *, Api>, ExclusiveLayout> made;
    const QMutexLocker lock(&mutex);
    return made.try_emplace({&layout, api}, layout, api, root).first->second;
}

const Layout &layoutOf(const ConnectionString &connection)
{
    const LayoutDescription *about = connection.isExclusive ? nullptr : find(connection.layout);
    // Even if it is named, such a layout must not list or delete the keys of frameworks.
    const bool fitsAnyKey = about && about->sharesRoot && about->root.size() < 2;
    const Layout &layout = connection.isExclusive || fitsAnyKey ? exclusiveLayoutOf(connection)
                                                                : plainLayoutOf(connection);
    if (connection.title.isEmpty())
        return layout;
    static QMutex mutex;
    static std::map<std::pair<const Layout *, QString>, TitledLayout> made;
    const QMutexLocker lock(&mutex);
    return made.try_emplace({&layout, connection.title}, layout, connection.title).first->second;
}

Result<void> checkLayout(const ConnectionString &connection)
{
    const LayoutDescription *description = find(connection.layout);
    if (description && !connection.nameSpace.isEmpty()
        && description->key.indexOf(u"namespace") < 0) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = LayoutsText::tr(
                                   "%1 has no namespaces: remove /%2 from the connection string.")
                                   .arg(description->title, connection.nameSpace)};
    }
    if (description || connection.layout == nativeName)
        return {};
    if (const QString fault = descriptions().faults.value(connection.layout); !fault.isEmpty())
        return Error{.code = Error::Code::InvalidArgument, .detail = fault};
    QStringList names{nativeName};
    for (const LayoutDescription &each : descriptions().all)
        names.append(each.name);
    QStringList sentences = layoutFileErrors(); // one of these files may be the layout
    sentences.prepend(LayoutsText::tr("Unknown layout %1. Available layouts: %2.")
                          .arg(connection.layout, names.join(u", "_s)));
    return Error{.code = Error::Code::InvalidArgument, .detail = sentences.join(u' ')};
}

Result<void> checkWritable(const ConnectionString &connection)
{
    if (connection.readOnly)
        return Error{.code = Error::Code::ReadOnly};
    const LayoutDescription *description = find(connection.layout);
    if (description && description->written.isEmpty())
        return Error{.code = Error::Code::ReadOnly, .detail = description->readOnlyReason()};
    return {};
}

ConnectionString withLayout(ConnectionString connection)
{
    const LayoutDescription *description = find(connection.layout);
    if (!description)
        return connection;
    if (!connection.api)
        connection.api = description->api.value_or(Api::V3);
    if (description->isInferred && !connection.isExclusive && !connection.root.isEmpty()) {
        const RegistryId named = layoutOf(connection).id(connection.api.value_or(Api::V3));
        if (const RegistryId saved = successorOf(named); saved != named) {
            connection.layout = saved.layout();
            connection.root.clear();
        }
    }
    const ConnectionString defaults;
    if (!connection.hasOwnTtl && connection.ttl == defaults.ttl
        && connection.heartbeat == defaults.heartbeat) {
        connection.ttl = description->ttl;
        connection.heartbeat = connection.ttl / 2;
        if (const int percent = description->heartbeatPercent; percent > 0 && percent < 50)
            connection.heartbeat = connection.ttl * percent / 100;
    }
    return connection;
}

ConnectionString connectionFor(const Service &service, const ConnectionString &connection)
{
    if ((service.layout.isEmpty() || service.layout == connection.layout)
        && (service.root.isEmpty() || service.root == connection.root)
        && (!service.api || service.api == connection.api))
        return connection;
    ConnectionString other = connection;
    if (!service.layout.isEmpty())
        other.layout = service.layout;
    other.root = service.root;
    other.nameSpace.clear();
    // What the connection has from its own layout says nothing of another one.
    const ConnectionString usual = withLayout({.layout = connection.layout});
    const ConnectionString defaults;
    if (other.api == usual.api)
        other.api.reset();
    if (!other.hasOwnTtl && other.ttl == usual.ttl && other.heartbeat == usual.heartbeat) {
        other.ttl = defaults.ttl;
        other.heartbeat = defaults.heartbeat;
    }
    if (service.api)
        other.api = service.api;
    if (const LayoutDescription *description = find(other.layout); description && description->api)
        other.api = description->api;
    return withLayout(other);
}

ConnectionString connectionFor(RegistryId registry, const ConnectionString &connection)
{
    ConnectionString other = connection;
    if (registry.isNull())
        return other;
    other.api = registry.api();
    other.isExclusive |= connection.layout == nativeName && !connection.isNativeOnly;
    if (layoutOf(other).id(registry.api()) == registry)
        return withLayout(other);
    other = connectionFor(Service{.layout = registry.layout(), .api = registry.api()}, connection);
    other.root = registry.root();
    other.isExclusive = true;
    other.nameSpace.clear();
    other.title.clear();
    return other;
}

const Layout &layoutOf(RegistryId registry)
{
    return layoutOf(ConnectionString{.api = registry.api(),
                                     .layout = registry.layout(),
                                     .root = registry.root(),
                                     .isExclusive = true});
}

const LayoutDescription *descriptionOf(RegistryId registry)
{
    return find(registry.layout());
}

const QMap<QString, QString> &knownPrefixes()
{
    static const QMap<QString, QString> prefixes = [] {
        initResources();
        QMap<QString, QString> prefixes;
        QFile file(u":/etcd-registry/labels.json"_s);
        if (file.open(QIODevice::ReadOnly)) {
            const Json::Fields labels = Json::fields(file.readAll()).value();
            for (const Json::Field &field : labels)
                prefixes.insert(field.name, Json::text(field.value));
        }
        return prefixes;
    }();
    return prefixes;
}

QString programOf(const QString &key)
{
    for (const auto &[program, prefix] : keyValues(knownPrefixes())) {
        if (key.startsWith(prefix))
            return program;
    }
    return {};
}

QString programOf(const Entry &entry)
{
    // Kubernetes gives leases only to events and to the records of its API servers.
    static const QRegularExpression homeMade(u"^/registry/(?!(?:events|[a-z]*leases)/)"_s);
    const QString program = programOf(entry.key);
    return !program.isEmpty() && hasExpiry(entry) && entry.key.contains(homeMade) ? QString()
                                                                                  : program;
}

} // namespace EtcdRegistry
