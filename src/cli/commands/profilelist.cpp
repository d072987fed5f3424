// SPDX-License-Identifier: MIT
#include "cli/commands/profilelist.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "model/base/translation.h"
#include "model/connections/profiles.h"

#include <QCoreApplication>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

namespace {

struct ProfileListText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ProfileList)
};

} // namespace

Message listProfiles(const Options &options)
{
    Profiles profiles;
    if (const QString fault = profiles.load(); !fault.isEmpty()) {
        const bool isBadInput = QFileInfo(Profiles::defaultFile()).isReadable()
                                && !readUserFile(Profiles::defaultFile(), FileKind::Connections);
        return {isBadInput ? WrongUsage : Failed, fault};
    }
    if (profiles.all().isEmpty())
        return {NothingFound,
                ProfileListText::tr(
                    "No saved connections. Save one on the start page of etcd-registry-browser.")};
    const InEnglish english;
    ResultTable table(options, {u"NAME"_s, u"FOLDER"_s, u"ENVIRONMENT"_s, u"CONNECTION"_s});

    for (const Profile &profile : profiles.all()) {
        table.add(profile.name,
                  {profile.name, profile.folder, nameOf(profile.environment), profile.connection},
                  [&profile] {
                      return Json::object(
                          {{u"name"_s, Json::quoted(profile.name)},
                           {u"folder"_s, Json::quoted(profile.folder)},
                           {u"environment"_s, Json::quoted(keywordOf(profile.environment))},
                           {u"connection"_s, Json::quoted(profile.connection)}});
                  });
    }
    return {Done, QString::fromUtf8(table.text())};
}

} // namespace EtcdRegistry::Cli
