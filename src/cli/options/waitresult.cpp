// SPDX-License-Identifier: MIT
#include "cli/options/waitresult.h"

#include "base/json.h"
#include "base/plaintext.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

QByteArray waitResultJson(const QString &name, const QString &message, bool isMet,
                          qsizetype matching, qsizetype others)
{
    return Json::object({{u"name"_s, Json::quoted(name)},
                         {u"met"_s, isMet ? "true" : "false"},
                         {u"matching"_s, QByteArray::number(matching)},
                         {u"others"_s, QByteArray::number(others)},
                         {u"message"_s, Json::quoted(message)}});
}

QByteArray failedWaitOutput(const Options &options, const QString &name, const QString &reason)
{
    if (!options.printsFailure || !options.isJson())
        return {};
    const QByteArray result = plainJson(waitResultJson(name, reason));
    if (options.output == Options::Output::Json)
        return '[' + result + "]\n";
    return result + '\n';
}

} // namespace EtcdRegistry::Cli
