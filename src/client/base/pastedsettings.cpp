// SPDX-License-Identifier: MIT
#include "base/pastedsettings.h"

#include "base/readonlyspelling.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

using Pattern = QRegularExpression;
using Role = PastedSetting::Role;
using Syntax = PastedSetting::Syntax;

/// A word that is a host beyond doubt, because it has a protocol or a port.
constexpr QStringView endpointPattern = uR"((?>\w+://[\w.\[\]:-]+|[\w.\[\]:-]+:\d+)/?)";

Role roleOfSetting(const QString &name)
{
    using enum PastedSetting::Role;
    static const Pattern punctuation(u"[^a-z0-9]"_s);
    static const Pattern prefix(
        u"^(.*etcd(ctl|v?3)?)?((dubbo|micro)?registry)?(tls|ssl)?(client(?!url))?"_s);
    static const std::pair<Role, QString> names[]{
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

bool isPasted(const QString &text)
{
    static const Pattern start(
        uR"(^(["'`“‘{(#]|-[-\s]|-\w\s|\$(\s|env:)|(export|set)\s+\w+=|[\w\h,.:=(&]*\.Config\{)"
        uR"(|\[(?:\]string|[\s"'“‘\[]|[^\]]*(?:,|://)|[\w.-]+:\d+[\]\s])))"_s);
    static const Pattern list(uR"(^%1(?:\s*,\s*%1)*+[\s;]+(?:%1|--|$))"_s.arg(endpointPattern));
    static const Pattern anywhere(uR"(etcdctl(?:\.exe)?["']?\s|[\s:">]ETCDCTL_\w+\h*=)"
                                  uR"(|\n\s*(?:export\s+)?"?[\w.-]+"?\h*(?:=|:\s|:$))"_s);
    // "etcd: 2379" is a host and its port, and "user=x@host" and "user: x@host" are logins.
    static const Pattern setting(uR"(^([\w.-]+)(\h*=|:(?=\s|["'\[])(?!\s*\d+(?![.\w]))))"_s);
    const QString name = setting.match(text).captured(1);
    return text.contains(start) || text.contains(list) || text.contains(anywhere)
           || name.contains("etcd"_L1, Qt::CaseInsensitive)
           || (!name.isEmpty() && (!text.contains(u'@') || roleOfSetting(name) == Role::Hosts));
}

/// One lenient scanner serves shell, YAML, TOML, JSON and Go, because a pasted fragment is rarely
/// a valid document and may have lost its line breaks.
class SettingsScanner
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ConnectionString)
public:
    explicit SettingsScanner(const QString &text)
    {
        static const Pattern uncommented(uR"((?m)(?<!\\\n)^\h*[^#\s])"_s), hash(u"(?m)^#"_s);
        static const Pattern otherShell( // PowerShell, cmd, or none: a YAML or JSON list of flags
            uR"((?m)(?<!\\\n|\\)(?:(^PS |\$env:| `\n|\.\\etcdctl)|(^[A-Z]:\\.*>| \^\n|^set \S+=))"
            uR"(|^\h*-\h+["']?--\w|("--\w{3}([^"\\]|\\.)*+"|'--\w{3}[^']*')(,\s*["']|\s*\])))"_s);
        static const Pattern cmdVariable(uR"(\bset \K(ETCD\w+=[^"&\n]*[^"&\s])(?=\h*(&|\n|$)))"_s);
        static const Pattern prompt( // of a continued line, or up to the command or a variable
            uR"((?m)(?<=[\\`^]\n)(?:>+|More\?)\h|^(?i:rem)\h.*)"
            uR"(|(?<![\\`^]\n)^\h*+(?![-#"'`]|\S+ --)(?:(?!:\s)[^\n=])*?)"
            uR"((?=(export |")?\bETCDCTL_\w+\h*=| ["'`].*etcdctl|etcdctl(\.exe)?\s))"_s);
        static const Pattern section(uR"((?m)^\h*\[([A-Za-z][\w.-]*)\]\h*(?=\n))"_s);
        static const Pattern goConfig(uR"(^[\w\h,.:=(&]*\.Config\{)"_s);
        static const Pattern shell(uR"((^|\s)#.*(*SKIP)(*F)|export |(?<!user )etcdctl[.ex"']* )"_s);
        m_rest = QString(text).replace("\r\n"_L1, "\n"_L1);
        if (!m_rest.contains(uncommented)) // then # is the prompt of root
            m_rest.remove(hash);
        if (const auto hint = otherShell.match(m_rest); hint.hasMatch())
            m_escape = hint.hasCaptured(1) ? u'`' : hint.hasCaptured(2) ? u'^' : noShell;
        m_isGo = m_rest.contains(goConfig);
        m_rest.replace(cmdVariable, uR"("\1")"_s).remove(prompt).remove(goConfig);
        m_isScript = m_rest.replace(section, uR"(\1:)"_s).contains(shell); // a section as in YAML
    }

    Result<QList<PastedSetting>> scan()
    {
        static const Pattern gap(
            uR"(^(?:[\s,;&|>\]{}()]|\[\]string|\[(?![\da-fA-F]*:[\da-fA-F]*:)|(--?|[\\$^`])(?!\S))"
            uR"(|#.*|(?:export|set|sudo|env)\s+(?=["'\w])|Environment=(?=\S+=))*+)"_s);
        static const Pattern program(
            uR"(^(?|(["'])[^"'=]*|()[^\s"'`=]*)etcdctl(\.exe)?\1(?!\S|\s+\w+[=:]))"_s);
        static const Pattern commandEnd(uR"([;&|]|--\s|(?<![\\`^])\n(?!\s*-))"_s);
        static const Pattern separator(u"[,;-]"_s), comma(u","_s);
        while (m_error.isEmpty()) {
            const QString skipped = take(gap).captured();
            if (m_rest.isEmpty())
                return m_settings;
            if (m_escape != noShell || m_settings.last().syntax != Syntax::Flag)
                m_continuesList |= skipped.contains(m_isScript ? comma : separator);
            if (m_place == Place::InCommand && QString(skipped + m_rest[0]).contains(commandEnd))
                m_place = Place::AfterCommand;
            if (take(program).hasMatch()) {
                m_settings.removeIf([](const PastedSetting &each) { // such as "docker exec -u root"
                    return !each.name.startsWith("ETCDCTL_"_L1) && !resemblesReadOnly(each.name);
                });
                m_settings.append({.role = Role::Unknown, .syntax = Syntax::Flag});
                m_isScript = m_isShell = m_escape != noShell;
                m_place = m_isShell ? Place::InCommand : Place::BeforeCommand;
            } else if (!readSetting()) {
                readListItem();
            }
        }
        return Error{.code = Error::Code::InvalidArgument, .detail = m_error};
    }

private:
    enum class Place { BeforeCommand, InCommand, AfterCommand };
    static constexpr char16_t noShell = u' '; ///< as the escape: a YAML or JSON list of flags

    QRegularExpressionMatch take(const Pattern &pattern)
    {
        QRegularExpressionMatch match = pattern.match(m_rest);
        m_rest = m_rest.sliced(match.capturedLength());
        return match;
    }

    bool readSetting()
    {
        static const Pattern flag(
            uR"(^(["']?)((?:--?|[–—])[A-Za-z][\w.-]*)(=|\1(,?(\n\h*-\h|[\\`^]?\n|\h)+|,|$)))"_s);
        static const Pattern assignment(
            uR"(^(["'](?=[A-Z_]+=)(?![^"']*etcdctl )|)(?:\$env:)?([A-Za-z_][\w.-]*)(=|\h+=\h*))"_s);
        static const Pattern field(
            uR"re(^()(?|"([\w.-]+)"\h*:|([A-Za-z_][\w.-]*):(?=[\s"'\[]|$))\h*)re"_s);
        for (const auto &[pattern, syntax] :
             {std::pair(&flag, Syntax::Flag), std::pair(&assignment, Syntax::Assignment),
              std::pair(&field, Syntax::Field)}) {
            if (syntax == Syntax::Field && m_place == Place::InCommand) // as in "get key:"
                break;
            const QRegularExpressionMatch match = take(*pattern);
            if (!match.hasMatch())
                continue;
            const QString name = match.captured(2);
            const bool isFlag = syntax == Syntax::Flag, hasEquals = match.captured(3) == u'=';
            const bool isOurs = m_place == Place::BeforeCommand || name.startsWith("ETCDCTL_"_L1)
                                || (m_place == Place::InCommand && isFlag);
            const Role role = isOurs ? roleOfSetting(name) : Role::Unknown;
            m_settings.append({name, role, syntax});
            if (m_place != Place::InCommand)
                m_isShell = m_escape != noShell && (isFlag || (hasEquals && name.isUpper()));
            if (hasEquals) // "NAME=a b" is read as NAME="a b"
                m_rest.prepend(match.captured(1));
            const bool isEmpty = syntax == Syntax::Field && m_rest.contains(field);
            // Read at once, because a password may look like punctuation or a name.
            if (role != Role::Hosts && role != Role::Unknown && !isEmpty)
                readValue();
            return true;
        }
        return false;
    }

    void readListItem()
    {
        static const Pattern endpoint(uR"(^["'`“‘]?)"_s.append(endpointPattern));
        const PastedSetting &setting = m_settings.last();
        const bool mayBeHost = std::exchange(m_continuesList, false) || setting.values.isEmpty()
                               || (m_place != Place::AfterCommand && m_rest.contains(endpoint));
        if (setting.role == Role::Unknown || (setting.role == Role::Hosts && mayBeHost))
            readValue();
        else if (setting.syntax == Syntax::Flag || (m_isScript && m_rest.contains("etcdctl"_L1)))
            m_settings.append({.role = Role::Unknown, .syntax = Syntax::Flag}); // a subcommand
        else if (setting.name.isEmpty())
            m_error = tr("Unexpected text after the hosts. Separate hosts with commas.");
        else
            m_error =
                tr("Unexpected text after the value of %1. Quote a value that contains spaces.")
                    .arg(setting.name);
    }

    /// Adds the next word to the last setting. It ends at a blank outside quotes, as in a shell.
    void readValue()
    {
        static const Pattern windowsPath(uR"(^(?!"?~?/)(?:"[^"]*|[^\s"']*)(?<!\\)\\[\pL\d])"_s);
        static const Pattern piece(uR"re((?s)^(?|(")((?:[^"\\]|\\.)*+)"|(['`])(.*?)\1|(“)(.*?)”)re"
                                   uR"(|(‘)(.*?)’|()([^"'`“‘][\w.:/]*)))"_s);
        static const Pattern escaped(uR"((?s)^.(?:\n|(.)|$))"_s), nextItem(uR"(^,["'])"_s);
        static const Pattern inShell(uR"(\\(?:\n|(["\\$`])))"_s), inJson(uR"(\\(["\\$/]))"_s);
        static const Pattern variable(uR"(\\.(*SKIP)(*F)|\$[A-Za-z_{(])"_s), braced(uR"(\$\{)"_s);
        static const Pattern expansion(uR"(\\.(*SKIP)(*F)|\$[\w{($?!#*@']|`|%[A-Z_]{3,}%|^<?\()"_s);
        static const Pattern punctuation(uR"(\[[^\[\]]*\](*SKIP)(*F)|[,;})\]]+$)"_s);
        static const Pattern command(uR"(^--|etcdctl\s.*--|ETCDCTL_.*\setcdctl\s)"_s);
        PastedSetting &setting = m_settings.last();
        const bool isLogin = setting.role == Role::User || setting.role == Role::Password;
        const bool escapes = isLogin || !m_rest.contains(windowsPath);
        QString ends = m_isShell && m_isScript ? u" \t\n;&|>)"_s : u" \t\n"_s;
        QString text, quote, active; // `active` lacks what is escaped or in single quotes
        while (m_error.isEmpty() && !m_rest.isEmpty() && !ends.contains(m_rest.front())
               && (m_isShell || !m_rest.contains(nextItem))) {
            if (m_isShell && escapes && m_rest.front() == m_escape) {
                text += take(escaped).captured(1);
                continue;
            }
            const QRegularExpressionMatch match = take(piece);
            if (!match.hasMatch())
                m_error = tr("A closing quote is missing.");
            quote = match.captured(1);
            const bool unescapes = quote == u'"' && escapes && (!m_isShell || m_escape == u'\\');
            text += unescapes ? match.captured(2).replace(m_isShell ? inShell : inJson, uR"(\1)"_s)
                              : match.captured(2);
            if (quote == u'\'' && m_rest.startsWith(quote) && (!m_isShell || m_escape != u'\\'))
                text += quote; // YAML and PowerShell double it
            active += u"\"`"_s.contains(quote) ? match.captured() : quote;
            setting.hasVariable |= m_isGo && quote.isEmpty();
            if (!quote.isEmpty())
                ends += m_isShell ? ";"_L1 : ",;]})"_L1;
        }
        const bool isField = setting.syntax == Syntax::Field;
        setting.hasVariable |= active.contains(m_isShell ? expansion : isField ? braced : variable);
        m_continuesList = text.endsWith(u',');
        const bool wraps = setting.role == Role::Unknown && m_place == Place::BeforeCommand;
        const bool mayNest = setting.role == Role::Hosts || (wraps && text.contains(command));
        if (!quote.isEmpty() && mayNest && isPasted(text.trimmed())) // as in sh -c "etcdctl ..."
            m_rest.prepend(text + u' ');
        else
            setting.values += isLogin || !quote.isEmpty() ? text : text.remove(punctuation);
    }

    QString m_rest;
    QList<PastedSetting> m_settings{PastedSetting()};
    Place m_place = Place::BeforeCommand;
    QChar m_escape = u'\\';
    bool m_isScript = false;      ///< operators such as ; and | end a word
    bool m_isGo = false;          ///< only a quoted word is a value
    bool m_isShell = false;       ///< the last setting is a shell's flag or variable
    bool m_continuesList = false; ///< a comma, semicolon or dash followed the last word
    QString m_error;
};

} // namespace

Result<QList<PastedSetting>> pastedSettings(const QString &text)
{
    return isPasted(text) ? SettingsScanner(text).scan() : QList<PastedSetting>();
}

} // namespace EtcdRegistry
