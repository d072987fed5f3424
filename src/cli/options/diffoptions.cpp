// SPDX-License-Identifier: MIT
#include "cli/options/diffoptions.h"

#include "base/userfile.h"
#include "cli/options/environment.h"
#include "layout/layouts.h"
#include "model/compare/comparisontext.h"
#include "model/rows/namefit.h"

#include <QCommandLineParser>
#include <QFileInfo>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

class DiffArguments
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
public:
    explicit DiffArguments(const QCommandLineParser &parser)
        : m_parser(parser)
    {}

    Result<DiffRequest> read(const QStringList &arguments)
    {
        const QStringList nameSpaces = m_parser.values(u"namespace"_s);
        if (nameSpaces.size() > 2)
            return refusal(tr("Give --namespace once for both sides, or once for each."));
        if (arguments.count(u"-"_s) > 1)
            return refusal(tr("Only one side can be standard input."));
        if (given(u"addresses"_s))
            m_request.options.includesAddresses = given(u"addresses"_s) == u"include"_s;
        m_request.options.ignoredFields = m_parser.values(u"ignore"_s);
        for (const size_t side : {0U, 1U}) {
            const Result<DiffSide> read = sideOf(arguments[qsizetype(side)], sideLetter(side));
            if (!read)
                return read.error();
            DiffSide &each = m_request.sides[side] = *read;
            if (const Result<void> applied = applyLayout(each); !applied)
                return applied.error();
            if (!nameSpaces.isEmpty()) {
                const QString &name = side == 0 ? nameSpaces.first() : nameSpaces.last();
                each.scope.nameSpace = name.split(u'/', Qt::SkipEmptyParts).join(u'/');
            }
            m_request.warnings += each.connection.warnings;
        }
        removeSecretsFromEnvironment();
        if (!m_current && (given(u"etcd"_s) || given(u"profile"_s)))
            m_request.warnings += tr("Neither side uses --etcd or --profile. Write now for that "
                                     "connection.");
        m_request.warnings += layoutFileErrors();
        m_request.warnings.removeDuplicates();
        return m_request;
    }

private:
    static Error refusal(const QString &why)
    {
        return {.code = Error::Code::InvalidArgument, .detail = why};
    }

    std::optional<QString> given(const QString &option) const
    {
        return m_parser.isSet(option) ? std::optional(m_parser.value(option)) : std::nullopt;
    }

    /// Only what no file is likely to be called, so that a mistyped name is never looked up in DNS.
    static bool isConnectionString(const QString &word)
    {
        static const QRegularExpression pattern(
            uR"(^[a-z+]+://|^[^/@:]+:[^/@]*@|)"
            R"(^([^/@]+@)?((\d+(\.\d+){3}|\[[\da-f:.]+\]|localhost):\d+|[\w.-]+:(2379|4001))($|[,/?]))"_s,
            QRegularExpression::CaseInsensitiveOption);
        return word.contains(pattern);
    }

    Result<DiffSide> clusterOf(ConnectionOptions options) const
    {
        options.passwordFile = given(u"password-file"_s);
        options.keepsSecrets = true; // for the other side
        const Result<ConnectionString> connection = connectionFrom(options);
        if (!connection)
            return connection.error();
        // Without the options, which are mostly paths of certificates.
        QString address = connection->toString().section(u'?', 0, 0);
        if (connection->layout != "native"_L1)
            address +=
                u" (%1)"_s.arg(u"%1 %2"_s.arg(connection->layout, connection->root).trimmed());
        return DiffSide{.connection = *connection, .title = options.profile.value_or(address)};
    }

    Result<DiffSide> current()
    {
        if (!m_current)
            m_current = clusterOf({.etcd = given(u"etcd"_s), .profile = given(u"profile"_s)});
        return *m_current;
    }

    Result<DiffSide> sideOf(const QString &word, const QString &letter)
    {
        constexpr auto profile = "profile:"_L1;
        if (word == "now"_L1)
            return current();
        if (word.startsWith(profile))
            return clusterOf({.profile = word.sliced(profile.size())});
        if (isConnectionString(word))
            return clusterOf({.etcd = word, .etcdName = letter});
        if (word == "-"_L1 || QFileInfo::exists(expandedPath(word)))
            return DiffSide{.file = word};
        const Result<Moment> moment = Moment::parse(word);
        static const QRegularExpression meantAsMoment(
            uR"(^(rev:|now-|\d+M$|[\d:.T +-]+$)| \d?\d:\d\d)"_s);
        if (!moment && word.contains(meantAsMoment))
            return moment.error();
        if (!moment) {
            return refusal(tr("There is no file %1. For a cluster, write now, profile:NAME or "
                              "http://HOST:PORT; for a moment, rev:N or a time such as 18:02.")
                               .arg(word.section(u'@', -1)));
        }
        const Result<DiffSide> now = current();
        if (!now)
            return now.error();
        return DiffSide{.connection = now->connection, .title = now->title, .moment = *moment};
    }

    /// Without a layout, a cluster is compared with all its registries, as in status.
    Result<void> applyLayout(DiffSide &side) const
    {
        ConnectionString &connection = side.connection;
        const auto layout = given(u"layout"_s);
        const auto root = given(u"root"_s);
        if (layout.value_or(connection.layout) == "all"_L1) {
            side.scope.nameSpace = std::exchange(connection.nameSpace, {});
            connection.layout = ConnectionString().layout;
            connection.root.clear();
            connection.isNativeOnly = false;
        } else if (layout) {
            side.scope.layout = connection.layout = layoutNamed(*layout).value_or(*layout);
            connection.isNativeOnly = *layout == "native"_L1;
        }
        connection.root = root.value_or(connection.root);
        if (!connection.root.isEmpty() && connection.layout == "native"_L1)
            return refusal(tr("--root needs a --layout other than native, whose key prefix is "
                              "always services/."));
        if (root)
            side.scope.root = layoutOf(connection).id(Api::V3).root();
        return checkLayout(connection);
    }

    const QCommandLineParser &m_parser;
    std::optional<Result<DiffSide>> m_current; ///< read once, so that it asks for a password once
    DiffRequest m_request;
};

} // namespace

Result<DiffRequest> diffRequestOf(const QStringList &arguments, const QCommandLineParser &parser)
{
    return DiffArguments(parser).read(arguments);
}

} // namespace EtcdRegistry::Cli
