// SPDX-License-Identifier: MIT
#include "model/connections/profiles.h"

#include "base/connectionstring.h"
#include "base/json.h"
#include "base/plaintext.h"
#include "base/sentence.h"
#include "base/userfile.h"
#include "model/base/savefile.h"
#include "platform/files.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct ProfilesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Profiles)
};

/// 2 adds "expect", and 3 "quiet".
constexpr int version = 3;

QJsonObject toJson(const Profile &profile)
{
    QJsonObject object{{u"name"_s, profile.name}, {u"connection"_s, profile.connection}};
    if (!profile.folder.isEmpty())
        object.insert(u"folder"_s, profile.folder);
    if (!profile.color.isEmpty())
        object.insert(u"color"_s, profile.color);
    if (!profile.expectations.isEmpty())
        object.insert(u"expect"_s, profile.expectations);
    if (profile.isQuiet)
        object.insert(u"quiet"_s, true);
    if (profile.environment != Environment::Unset)
        object.insert(u"environment"_s, keywordOf(profile.environment));
    return object;
}

/// Any unknown or repeated field could be meant as a guard, so none is skipped. Returns an empty
/// text, or the first error.
QString checkFieldNames(const Json::Fields &fields, const QStringList &known)
{
    QStringList seen;
    for (const Json::Field &field : fields) {
        if (seen.contains(field.name))
            return ProfilesText::tr("the field \"%1\" appears twice").arg(field.name);
        if (!known.contains(field.name) && field.name != "comment"_L1) {
            return ProfilesText::tr("unknown field \"%1\" (use %2; for read-only, add "
                                    "?readonly=true to the connection)")
                .arg(plainLine(field.name), known.join(", "_L1));
        }
        seen.append(field.name);
    }
    return {};
}

/// The warning about an option that the canonical text would drop silently; empty: none.
QString droppedOption(const QString &text, const ConnectionString &connection)
{
    QStringList warnings = connection.warnings;
    for (const QString &without : {connection.toString(), text.section(u'?', 0, 0)}) {
        if (const auto other = ConnectionString::parse(without))
            warnings.removeIf([&](const QString &each) { return other->warnings.contains(each); });
    }
    return warnings.value(0);
}

/// Up to 1.5.0, a read-only connection could have an option such as tls=true, which was ignored.
/// It is read as https, so that it keeps its guards and can be edited.
Result<ConnectionString> parseSaved(const QString &text)
{
    Result<ConnectionString> connection = ConnectionString::parse(text);
    if (connection)
        return connection;
    const auto secure = ConnectionString::parse(
        "https://"_L1 + text.sliced(text.startsWith("http://"_L1) ? "http://"_L1.size() : 0));
    return secure && secure->readOnly && !secure->requiresTls() ? secure : connection;
}

/// Returns an empty text, or why the JSON is not a valid profile.
QString readProfile(const QByteArray &json, Profile &profile)
{
    const auto fields = Json::fields(json);
    if (!fields)
        return ProfilesText::tr("it is not a JSON object");
    if (QString error =
            checkFieldNames(*fields, {u"name"_s, u"connection"_s, u"environment"_s, u"folder"_s,
                                      u"color"_s, u"expect"_s, u"quiet"_s});
        !error.isEmpty())
        return error;
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    profile = {.name = object["name"_L1].toString(),
               .folder = object["folder"_L1].toString(),
               .color = object["color"_L1].toString(),
               .connection = object["connection"_L1].toString(),
               .expectations = object["expect"_L1].toString(),
               .isQuiet = object["quiet"_L1].toBool()};
    if (object.contains("quiet"_L1) && !object["quiet"_L1].isBool())
        return ProfilesText::tr("\"quiet\" must be true or false");
    if (object.contains("expect"_L1) && !object["expect"_L1].isString())
        return ProfilesText::tr("\"expect\" must be the path of a file");
    if (profile.name.isEmpty())
        return ProfilesText::tr("it has no name");
    if (const QJsonValue value = object["environment"_L1]; !value.isUndefined()) {
        const auto environment =
            std::ranges::find(allEnvironments(), value.toString().trimmed().toLower(), &keywordOf);
        if (environment == allEnvironments().end())
            return ProfilesText::tr(
                R"("environment" must be "development", "staging" or "production")");
        profile.environment = *environment;
    }
    const auto connection = parseSaved(profile.connection);
    if (!connection)
        return connection.error().message();
    if (QString warning = droppedOption(profile.connection, *connection);
        !warning.isEmpty() && !connection->readOnly)
        return warning;
    profile.connection = connection->toString(); // without the password that somebody wrote there
    return {};
}

/// Applies the differences between `before` and `after` to `stored`. False: one of these fields
/// has a third value there.
bool mergeProfile(Profile &stored, const Profile &before, const Profile &after)
{
    const auto merge = [&](auto field) {
        if (stored.*field == before.*field)
            stored.*field = after.*field;
        return stored.*field == after.*field || after.*field == before.*field;
    };
    return merge(&Profile::name) && merge(&Profile::folder) && merge(&Profile::color)
           && merge(&Profile::environment) && merge(&Profile::connection)
           && merge(&Profile::expectations) && merge(&Profile::isQuiet);
}

/// Reads the profiles of a file into `all`. Returns an empty text, or why that is not possible.
QString parse(const QByteArray &json, QList<Profile> &all)
{
    if (const auto fault = Json::fault(json)) {
        const auto [line, column] = Json::position(json, fault->offset);
        return ProfilesText::tr("%1 at line %2, column %3")
            .arg(fault->reason)
            .arg(line)
            .arg(column);
    }
    const QJsonDocument document = QJsonDocument::fromJson(json);
    if (!document.isObject())
        return ProfilesText::tr("it has no saved connections");
    if (document["version"_L1].toInt() > version)
        return ProfilesText::tr("it was written by a newer version of this program");
    const QJsonValue profiles = document["profiles"_L1];
    if (!profiles.isArray())
        return ProfilesText::tr("it has no saved connections");
    const auto fields = Json::fields(json); // QJsonObject hides repeated fields
    if (!fields)
        return fields.error().message();
    QString error = checkFieldNames(*fields, {u"version"_s, u"profiles"_s});
    if (!error.isEmpty())
        return error;
    const auto array = std::ranges::find(*fields, u"profiles"_s, &Json::Field::name);
    Json::forEachElement(array->value, [&](QByteArrayView element) {
        if (error.isEmpty())
            error = readProfile(element.toByteArray(), all.emplace_back());
    });
    error = withoutFullStop(error);
    return error.isEmpty()
               ? error
               : ProfilesText::tr("connection %1 is not valid: %2").arg(all.size()).arg(error);
}

} // namespace

QString nameOf(Environment environment)
{
    switch (environment) {
    case Environment::Development:
        return ProfilesText::tr("Development");
    case Environment::Staging:
        return ProfilesText::tr("Staging");
    case Environment::Production:
        return ProfilesText::tr("Production");
    case Environment::Unset:
        return ProfilesText::tr("Not set");
    }
    Q_UNREACHABLE();
}

QString keywordOf(Environment environment)
{
    switch (environment) {
    case Environment::Unset:
    case Environment::Development:
        return u"development"_s;
    case Environment::Staging:
        return u"staging"_s;
    case Environment::Production:
        return u"production"_s;
    }
    Q_UNREACHABLE();
}

const QList<Environment> &allEnvironments()
{
    static const QList<Environment> all{Environment::Development, Environment::Staging,
                                        Environment::Production, Environment::Unset};
    return all;
}

QString Profile::expectationsPath() const
{
    return expectations.isEmpty()
               ? QString()
               : QFileInfo(Profiles::defaultFile()).dir().filePath(expandedPath(expectations));
}

QString Profiles::defaultFile()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation)
           + "/etcd-registry-browser/connections.json"_L1;
}

Profiles::Profiles(const QString &file)
    : m_file(file)
{}

QString Profiles::load()
{
    m_all.clear();
    if (!QFile::exists(m_file))
        return {};
    const Result<QByteArray> json = readUserFile(m_file, FileKind::Connections);
    if (!json) {
        return ProfilesText::tr("The saved connections can't be used. %1 The file was not changed.")
            .arg(json.error().detail);
    }
    // Earlier releases left an empty file on a full disk.
    const QString fault = json->trimmed().isEmpty() ? QString() : parse(*json, m_all);
    if (fault.isEmpty())
        return {};
    m_all.clear();
    return ProfilesText::tr(
               "The saved connections in %1 can't be used: %2. The file was not changed.")
        .arg(QDir::toNativeSeparators(m_file), fault);
}

std::optional<Profile> Profiles::find(const QString &name) const
{
    const auto found = std::ranges::find(m_all, name, &Profile::name);
    return found == m_all.end() ? std::nullopt : std::optional(*found);
}

QStringList Profiles::folders() const
{
    QStringList folders;
    for (const Profile &each : m_all)
        folders.append(each.folder);
    folders.removeDuplicates();
    folders.sort();
    return folders;
}

QString Profiles::freeName(const QString &wanted) const
{
    QString name = wanted;
    for (int i = 2; find(name); ++i)
        name = ProfilesText::tr("%1 (%2)").arg(wanted).arg(i);
    return name;
}

/// Changes what the file has now: another program may have changed it since load().
QString Profiles::change(const std::function<QString(QList<Profile> &)> &how)
{
    return withFileLock(m_file, [&] {
        if (QString fault = load(); !fault.isEmpty())
            return fault;
        const QList<Profile> stored = m_all;
        QString fault = how(m_all);
        if (fault.isEmpty())
            fault = saveFile(m_file, exported(m_all));
        if (fault.isEmpty())
            Platform::restrictToOwner(m_file);
        else
            m_all = stored;
        return fault;
    });
}

QString Profiles::save(const Profile &profile, const QString &formerName,
                       const std::optional<Profile> &before)
{
    return change([&](QList<Profile> &all) {
        const auto former = std::ranges::find(all, formerName, &Profile::name);
        const auto same = std::ranges::find(all, profile.name, &Profile::name);
        if (same != all.end() && same != former)
            return ProfilesText::tr("A connection named %1 already exists. Choose another name.")
                .arg(profile.name);
        if (former == all.end())
            all.append(profile);
        else if (!mergeProfile(*former, before.value_or(*former), profile))
            return ProfilesText::tr("%1 was changed in another window. Cancel, and edit it again.")
                .arg(formerName);
        return QString();
    });
}

QString Profiles::remove(const QString &name)
{
    return change([&](QList<Profile> &all) {
        all.removeIf([&](const Profile &each) { return each.name == name; });
        return QString();
    });
}

QString Profiles::import(const QByteArray &json)
{
    QList<Profile> imported;
    if (const QString fault = parse(json, imported); !fault.isEmpty())
        return ProfilesText::tr("Nothing was imported: %1.").arg(fault);
    return change([&](QList<Profile> &all) {
        for (Profile &profile : imported) {
            profile.name = freeName(profile.name);
            all.append(profile);
        }
        return QString();
    });
}

QByteArray Profiles::exported(const QList<Profile> &profiles)
{
    QJsonArray array;
    for (const Profile &profile : profiles)
        array.append(toJson(profile));
    return QJsonDocument(QJsonObject{{u"version"_s, version}, {u"profiles"_s, array}}).toJson();
}

Result<Profile> loadProfile(const QString &name)
{
    Profiles profiles;
    QString error = profiles.load();
    if (const auto profile = profiles.find(name); profile && error.isEmpty())
        return *profile;
    if (error.isEmpty())
        error = QCoreApplication::translate(
                    "EtcdRegistry::Profiles",
                    "No saved connection is named \"%1\". It may have been renamed or removed.")
                    .arg(name);
    return Error{.code = Error::Code::InvalidArgument, .detail = error};
}

Result<Profile> saveSignIn(Profile profile, const ConnectionString &connection,
                           const QString &newName)
{
    Profiles profiles;
    QString error = profiles.load();
    const Profile before = profile;
    if (profile.name.isEmpty()) {
        profile.name = profiles.freeName(newName);
        profile.connection = connection.toString();
    } else if (const auto saved = ConnectionString::parse(profile.connection);
               saved && saved->user != connection.user) {
        ConnectionString changed = *saved; // the session may show another of its registries
        changed.user = connection.user;
        profile.connection = changed.toString();
    } else {
        return profile;
    }
    if (error.isEmpty())
        error = before.name.isEmpty() ? profiles.save(profile)
                                      : profiles.save(profile, before.name, before);
    if (!error.isEmpty())
        return Error{.code = Error::Code::InvalidArgument, .detail = error};
    return profile;
}

} // namespace EtcdRegistry
