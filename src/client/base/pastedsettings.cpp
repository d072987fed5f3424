// SPDX-License-Identifier: MIT
#include "base/pastedsettings.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

constexpr QStringView openingQuotes = u"\"'`“‘";
constexpr QStringView closingQuotes = u"\"'`”’";

/// A word that is a host beyond doubt, because it has a protocol or a port.
QString endpointPattern()
{
    return uR"((?>\w+://[\w.\[\]:-]+|[\w.\[\]:-]+:\d+)/?)"_s;
}

/// What precedes the fields in `cli, err := clientv3.New(clientv3.Config{...})`.
const QRegularExpression &goConfig()
{
    static const QRegularExpression pattern(uR"(^[\w\h,.:=(&]*\.Config\{)"_s);
    return pattern;
}

PastedSetting::Role roleOfSetting(const QString &name)
{
    using enum PastedSetting::Role;
    static const QRegularExpression punctuation(u"[^a-z0-9]"_s);
    static const QRegularExpression prefix(
        u"^(.*etcd(ctl|v?3)?)?((dubbo|micro)?registry)?(tls|ssl)?(client(?!url))?"_s);
    static const std::pair<PastedSetting::Role, QString> names[]{
        {Hosts, u" endpoint endpoints host hosts addr addrs address addresses server servers url "
                "urls uri peers nodes machines clienturls advertiseclienturls listenclienturls "_s},
        {Srv, u" discoverysrv srv "_s},
        {Port, u" port "_s},
        {Protocol, u" protocol scheme "_s},
        {User, u" user username u "_s},
        {Password, u" password pass "_s},
        {Ca, u" ca cacert cafile cacertfile trustedca trustedcafile rootca "_s},
        {Cert, u" cert certfile certificate "_s},
        {Key, u" key keyfile certkeyfile privatekey "_s},
        {ServerName, u" servername "_s},
        {Api, u" api "_s},
        {Deadline, u" commandtimeout "_s}};
    const QString letters = name.toLower().remove(punctuation);
    if (letters.endsWith("etcd"_L1) || letters == "etcdregistry"_L1)
        return Hosts;
    const QString word = u' ' + QString(letters).remove(prefix) + u' ';
    for (const auto &[role, words] : names) {
        if (words.contains(word))
            return role;
    }
    return Unknown;
}

/// One lenient scanner serves shell, YAML, TOML, JSON and Go, because a pasted fragment is rarely
/// a valid document and may have lost its line breaks.
class SettingsScanner
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ConnectionString)
public:
    explicit SettingsScanner(QString text)
        : m_rest(std::move(text))
        , m_isCommand(m_rest.contains("etcdctl "_L1))
        , m_isGo(m_rest.contains(goConfig()))
    {
        static const QRegularExpression section(uR"((?m)^\h*\[([A-Za-z][\w.-]*)\]\h*(?=\r?\n))"_s);
        m_rest.replace(section, uR"(\1:)"_s); // as in YAML
        // systemd quotes whole assignments, where a shell quotes their values.
        static const QRegularExpression systemd(
            uR"re((?m)(?:^\h*Environment=|\G(?!\A)\h+)(?|(")(\w+=)([^"\n]*")|(')(\w+=)([^'\n]*'))re"
            uR"re(|()(\w+=)(\S*)))re"_s);
        m_rest.replace(systemd, uR"( \2\1\3)"_s);
        m_rest.remove(goConfig());
    }

    Result<QList<PastedSetting>> scan()
    {
        static const QRegularExpression gap(
            uR"(^(?:[\s,;\]{}()]|\[\]string|\[(?![\da-fA-F]*:[\da-fA-F]*:))"
            uR"(|[-\\$](?=\s|$)|#.*|(?:export|set|sudo|env)(?=\s+\w))*+)"_s);
        static const QRegularExpression program(uR"(^[\w./-]*etcdctl(\.exe)?(?=\s|$))"_s);
        static const QRegularExpression separator(u"[,;-]"_s);
        while (m_error.isEmpty()) {
            m_continuesList |= take(gap).captured().contains(separator);
            if (m_rest.isEmpty())
                return m_settings;
            if (take(program).hasMatch()) {
                m_settings.removeIf([](const PastedSetting &each) { // such as "docker exec -u root"
                    return each.syntax != Syntax::Assignment;
                });
                m_settings.append({.role = Role::Unknown});
                m_isCommand = true;
            } else if (!readSetting()) {
                readListItem();
            }
        }
        return Error{.code = Error::Code::InvalidArgument, .detail = m_error};
    }

private:
    using Role = PastedSetting::Role;
    using Syntax = PastedSetting::Syntax;

    struct Word
    {
        QString text;
        bool isQuoted = false;
        bool hasVariable = false;
    };

    QRegularExpressionMatch take(const QRegularExpression &pattern)
    {
        QRegularExpressionMatch match = pattern.match(m_rest);
        m_rest = m_rest.sliced(match.capturedLength());
        return match;
    }

    bool readSetting()
    {
        static const QRegularExpression flag(uR"(^(--?[A-Za-z][\w.-]*)(?:=|[\s,]+|$))"_s);
        static const QRegularExpression assignment(
            uR"(^(?:\$env:)?([A-Za-z_][\w.-]*)(?:=|\h+=\h*))"_s);
        static const QRegularExpression field(
            uR"re(^(?|"([\w.-]+)"\h*:|([A-Za-z_][\w.-]*):(?=[\s"'\[]|$))\h*)re"_s);
        for (const auto &[pattern, syntax] :
             {std::pair(&flag, Syntax::Flag), std::pair(&assignment, Syntax::Assignment),
              std::pair(&field, Syntax::Field)}) {
            const QRegularExpressionMatch match = take(*pattern);
            if (!match.hasMatch())
                continue;
            const Role role = roleOfSetting(match.captured(1));
            m_settings.append({match.captured(1), role, syntax});
            m_isCommand |= syntax == Syntax::Flag;
            const bool isEmpty = syntax == Syntax::Field && m_rest.contains(field);
            // Read at once, because a password may look like punctuation or a name.
            if (role != Role::Hosts && role != Role::Unknown && !isEmpty)
                add(readWord());
            return true;
        }
        return false;
    }

    void readListItem()
    {
        static const QRegularExpression endpoint(u'^' + endpointPattern());
        const PastedSetting &setting = m_settings.last();
        const bool continuesList = std::exchange(m_continuesList, false);
        const Word word = readWord();
        const bool isHost =
            setting.role == Role::Hosts
            && (setting.values.isEmpty() || continuesList || word.text.contains(endpoint));
        if (word.isQuoted && (isHost || word.text.startsWith("--"_L1))
            && isPasted(word.text.trimmed())) {
            m_rest.prepend(word.text + u' ');
        } else if (isHost || setting.role == Role::Unknown) {
            add(word);
        } else if (m_isCommand) { // a subcommand and its arguments
            m_settings.append({.role = Role::Unknown, .values = {word.text}});
        } else if (m_error.isEmpty()) {
            m_error = setting.name.isEmpty()
                          ? tr("Unexpected text after the hosts. Separate hosts with commas.")
                          : tr("Unexpected text after the value of %1. Quote a value that "
                               "contains spaces.")
                                .arg(setting.name);
        }
    }

    void add(Word word)
    {
        PastedSetting &setting = m_settings.last();
        const auto endsWithPunctuation = [&text = word.text] {
            return !text.isEmpty()
                   && (u",;})"_s.contains(text.back())
                       || (text.back() == u']' && text.count(u']') > text.count(u'[')));
        };
        const bool isExact =
            word.isQuoted || setting.role == Role::User || setting.role == Role::Password;
        m_continuesList = word.text.endsWith(u',');
        while (!isExact && endsWithPunctuation())
            word.text.chop(1);
        setting.values.append(word.text);
        setting.hasVariable |= word.hasVariable;
    }

    /// Reads up to the next blank outside quotes, as a shell does.
    Word readWord()
    {
        static const QRegularExpression variable(uR"((?<!\\)\$[A-Za-z_{(])"_s);
        static const QRegularExpression bare(uR"(^(?:(?!,["'])[^\s"'`“‘])+)"_s);
        static const QRegularExpression doubleQuoted(uR"re(^"((?:[^"\\]|\\.)*+)")re"_s);
        static const QRegularExpression escaped(uR"(\\(["\\$/]))"_s);
        const bool mayExpand = m_settings.last().syntax != Syntax::Field;
        Word word;
        while (!m_rest.isEmpty() && !(word.isQuoted && u",;]})"_s.contains(m_rest.front()))) {
            QString part;
            if (const auto quoted = take(doubleQuoted); quoted.hasMatch()) {
                part = quoted.captured(1);
                word.text += QString(part).replace(escaped, uR"(\1)"_s);
                word.isQuoted = true;
            } else if (const qsizetype quote = openingQuotes.indexOf(m_rest.front()); quote >= 0) {
                const qsizetype end = m_rest.indexOf(closingQuotes[quote], 1);
                if (end < 0) {
                    m_error = tr("A closing quote is missing.");
                    break;
                }
                word.text += m_rest.sliced(1, end - 1);
                word.isQuoted = true;
                m_rest = m_rest.sliced(end + 1);
            } else if (part = take(bare).captured(); !part.isEmpty()) {
                word.text += part;
                word.hasVariable |= m_isGo;
            } else {
                break;
            }
            word.hasVariable |= part.contains(variable) && (mayExpand || part.contains("${"_L1));
        }
        return word;
    }

    QString m_rest;
    QList<PastedSetting> m_settings{PastedSetting()};
    bool m_isCommand;
    bool m_isGo;                  ///< only a quoted word is a value
    bool m_continuesList = false; ///< a comma, semicolon or dash followed the last word
    QString m_error;
};

} // namespace

bool isPasted(const QString &text)
{
    static const QRegularExpression start(
        uR"(^(?:["'`“‘{(#]|-[-\s]|-\w\s|\$(?:\s|env:)|(?:export|set)\s+\w+=)"
        uR"(|\[(?:\]string|[\s"'“‘\[]|[^\]]*(?:,|://)|[\w.-]+:\d+[\]\s]))"
        uR"(|(?:[\w./=-]+\s+)*[\w./-]*etcdctl(?:\.exe)?\s))"_s);
    static const QRegularExpression list(
        uR"(^%1(?:\s*,\s*%1)*+[\s;]+(?:%1|--|$))"_s.arg(endpointPattern()));
    static const QRegularExpression laterLine(
        uR"(\n\s*(?:export\s+)?"?[\w.-]+"?\h*(?:=|:\s|:$))"_s);
    // "etcd: 2379" is a host and its port, and "user=x@host" and "user: x@host" are logins.
    static const QRegularExpression setting(
        uR"(^([\w.-]+)(\h*=|:(?=\s|["'\[])(?!\s*\d+(?![.\w]))))"_s);
    if (const auto match = setting.match(text); match.hasMatch()) {
        const PastedSetting::Role role = roleOfSetting(match.captured(1));
        if (!text.contains(u'@') || role == PastedSetting::Role::Hosts
            || match.captured(1).contains("etcd"_L1, Qt::CaseInsensitive))
            return true;
    }
    return text.contains(start) || text.contains(list) || text.contains(laterLine)
           || text.contains(goConfig());
}

Result<QList<PastedSetting>> pastedSettings(const QString &text)
{
    return SettingsScanner(text).scan();
}

} // namespace EtcdRegistry
