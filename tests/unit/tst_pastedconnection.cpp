// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "base/pastedconnection.h"
#include "base/readonlyspelling.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PastedConnectionTests {

static QString passwordOf(const ConnectionString &connection)
{
    return connection.credentials
               ? *connection.credentials->ask(Credentials::Secret::Password).result()
               : QString();
}

class TestPastedConnection : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void accepts_data();
    void accepts();
    void refuses_data();
    void refuses();
    void everySyntaxMeansTheSame();
    void agreesWithAShell_data();
    void agreesWithAShell();
    void anyTextIsStableOrExplained();
};

void TestPastedConnection::accepts_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("meant");
    QTest::addColumn<QString>("warning");
    const auto rows = [](const char *meant, std::initializer_list<const char *> texts,
                         const char *warning = "") {
        for (const char *text : texts)
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(meant)
                                << QString::fromUtf8(warning);
    };
    rows("a:1,b:2",
         {R"("a:1,b:2")",
          "'http://a:1,http://b:2'",
          "“a:1,b:2”",
          "`a:1,b:2`",
          "\ufeffa:1,b:2\r\n",
          "a:1 b:2",
          "a:1;b:2;",
          "a:1\nb:2",
          "http://a:1/ http://b:2/",
          R"("a:1 b:2")",
          R"("a:1", "b:2")",
          "[a:1, b:2]",
          "[a:1,b:2]",
          R"(["http://a:1","http://b:2"])",
          R"(Endpoints: []string{"a:1", "b:2"},)",
          R"(clientv3.Config{Endpoints: []string{"a:1", "b:2"}})",
          "- a:1\n- b:2",
          "--endpoints=a:1,b:2",
          "--endpoints a:1,b:2",
          "--endpoints=[a:1,b:2]",
          R"(["--endpoints", "a:1,b:2"])",
          R"(- "--endpoints=a:1,b:2")",
          "$ sudo etcdctl --endpoints='a:1,b:2' get / ",
          "docker exec -u root etcd /usr/bin/etcdctl \\\n  --endpoints a:1,b:2 member list",
          "ETCDCTL_ENDPOINTS=a:1,b:2",
          R"(Environment="ETCDCTL_ENDPOINTS=a:1,b:2")",
          "# prod\r\nexport ETCDCTL_ENDPOINTS=\"a:1,b:2\"\r\n",
          "$env:ETCDCTL_ENDPOINTS = 'a:1,b:2'",
          R"(ETCD_HOSTS='["a:1","b:2"]')",
          "MICRO_REGISTRY_ADDRESS=a:1,b:2",
          "etcd:\n  endpoints:\n    - a:1 # first\n    - \"b:2\"\n",
          "Etcd: Hosts: - a:1 - b:2",
          "[etcd]\nendpoints = [\"a:1\", \"b:2\"]",
          R"({"etcd":{"endpoints":["a:1","b:2"]}})",
          "etcd://a:1,b:2",
          "ETCD://a:1, etcd://b:2/",
          "etcd3://a:1?backup=b:2",
          "dubbo.registry.address=etcd3://a:1?backup=b:2"});
    rows("[::1]:1,[::2]:2",
         {"[[::1]:1, [::2]:2]", "--endpoints [::1]:1,[::2]:2", "[::1]:1 [::2]:2"});
    rows("a:1?api=v3", {"a:1?api=V3", "a:1?api=3", "ETCDCTL_API=3 etcdctl --endpoints a:1"});
    rows("a:1?timeout=5000&deadline=60000&ttl=30&heartbeat=0.5",
         {"a:1?timeout=5s&deadline=1m&ttl=30s&heartbeat=500ms"});
    rows("https://a:1", {"etcds://a:1", "host: a\nport: 1\nprotocol: https"});
    rows("srv://example.com", {"--discovery-srv example.com"});
    rows("a:1?deadline=9000", {"--endpoints a:1 --command-timeout=9s"});
    rows("u@a:1/my%20shop?ttl=3",
         {"ETCD_REGISTRY='u@a:1/my shop?ttl=3'", R"("u@a:1/my shop?ttl=3")"});
    rows("https://u:p%40%2F%20%23@a:1?ca=~/c%20a&cert=c&key=k",
         {"--endpoints=a:1 --cacert '~/c a' --cert=c --key k --user u:'p@/ #'",
          "a:1 --user u --password 'p@/ #' --ca-file=\"~/c a\" --cert-file c --key-file k",
          "ETCDCTL_ENDPOINTS=a:1\nETCDCTL_CACERT=\"~/c a\"\nETCDCTL_CERT=c\nETCDCTL_KEY=k\n"
          "ETCDCTL_USER=u\nETCDCTL_PASSWORD='p@/ #'",
          "Environment=ETCDCTL_ENDPOINTS=a:1 \"ETCDCTL_CACERT=~/c a\" ETCDCTL_CERT=c\n"
          "Environment=\"ETCDCTL_KEY=k\" \"ETCDCTL_USER=u\" 'ETCDCTL_PASSWORD=p@/ #'",
          "etcd3:\n hosts: a:1\n cacert: '~/c a'\n cert: c\n key: k\n username: u\n"
          " password: \"p@/ #\""});
    rows("a:1?readonly", {"a:1 --read-only", "ETCD_ENDPOINTS=a:1\nETCD_READONLY=true",
                          "etcdctl --endpoints a:1 readonly"});
    rows("a:1", {"Etcd:\n  Hosts:\n  - a:1\n  Key: user.rpc"}, "ignored: Key.");
    rows("https://a:1", {"--endpoints https://a:1 --insecure-skip-tls-verify"}, "skip-tls-verify");
    rows("a:1", {"DB_HOST=db\nUSER=joe\nPASSWORD=hunter\nETCD_ENDPOINTS=a:1"},
         "DB_HOST, USER, PASSWORD");
    rows("a:1", {"ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:1\nETCD_ADVERTISE_CLIENT_URLS=http://a:1"},
         "LISTEN");
    rows("a:1",
         {"cli, err := clientv3.New(clientv3.Config{\n\tEndpoints:   []string{\"a:1\"},\n"
          "\tDialTimeout: 5 * time.Second,\n})"},
         "ignored: DialTimeout.");
    rows("u:p@a:1",
         {R"(clientv3.Config{Endpoints: []string{"a:1"}, Username: "u", Password: `p`})"});
    rows("a:1/user.rpc", {"etcd://a:1/user.rpc"}, "used as a namespace");

    // What precedes the command
    rows("u:p@a:1",
         {"root@cp1:~# etcdctl --endpoints a:1 --user u:p member list",
          "[me@cp1 ~]$ sudo -E env ETCDCTL_USER=u:p /opt/bin/etcdctl --endpoints a:1",
          "(base) me@mac ~ % etcdctl --endpoints a:1 --user u:p",
          "[10:32:01] me@cp1: ~/etcdctl $ etcdctl --endpoints a:1 --user u:p",
          "cp1:~ # kubectl -n kube-system exec etcd-cp1 -- etcdctl --endpoints a:1 --user u:p",
          "# etcdctl --endpoints a:1 \\\r\n> --user \\\r\n> u:p get x",
          "# etcdctl --endpoints old:1\netcdctl --endpoints a:1 --user u:p # was --user x",
          "➜  ~ git:(main) export ETCDCTL_ENDPOINTS=a:1\n➜  ~ export ETCDCTL_USER=u:p",
          "root@cp1:~# export ETCDCTL_USER=u:p\nroot@cp1:~# etcdctl --endpoints a:1 get x\nx\n1",
          "export ETCDCTL_USER=u:p; export ETCDCTL_ENDPOINTS=a:1 && etcdctl get x",
          ("docker run --name etcdctl --user 1000 -e ETCD_HOSTS=x --env=ETCDCTL_ENDPOINTS=a:1 "
           R"(-e "ETCDCTL_USER=u:p" image etcdctl get x)"),
          R"(kubectl exec etcd-0 -- sh -c "ETCDCTL_USER=u:p etcdctl --endpoints a:1 get x")",
          "alias e='etcdctl --endpoints a:1 --user u:p'", "`etcdctl --endpoints a:1 --user u:p`",
          "value=$(etcdctl get x --endpoints a:1 --user u:p)",
          "etcdctl get key: --user u:p --endpoints a:1; echo done",
          "NOTE='see #1' etcdctl get x --endpoints a:1 --user u:p|cat",
          R"(etcdctl \ --endpoints a:1 \   --user u:p)", "etcdctl –endpoints a:1 –user u:p"});
    rows("a:1?readonly", {"ETCD_READONLY=true etcdctl --endpoints a:1"});
    rows("a:1,b:2", {"etcdctl --endpoints a:1 --endpoints=b:2", "--endpoints=a:1,\\\nb:2",
                     "etcdctl --endpoints old:1 get x\netcdctl --endpoints a:1,b:2 get x"});
    // What follows it
    rows("a:1",
         {"etcdctl --endpoints a:1 get x|curl -u joe:hunter",
          "etcdctl --endpoints a:1 get x\ncurl -u joe:hunter",
          "etcdctl --endpoints a:1 put -- key -u"},
         "ignored: -u.");
    rows("a:1", {"etcdctl --endpoints a:1 put user=joe it\\'s"}, "ignored: user.");
    // Not a command
    rows("etcdctl:a;b@a:1",
         {"hosts: a:1 # as for etcdctl too\nuser: etcdctl\npassword: a;b",
          "# for etcdctl users\nETCD_HOSTS=a:1\nETCD_USER=etcdctl\nETCD_PASSWORD=a;b",
          "a:1 --user etcdctl --password a;b"});
    // Each shell, and each format, has its own escapes.
    rows("u:abc!def@a:1?ca=/My%20Certs/ca.pem",
         {R"(--endpoints a:1 --user u:abc\!def --cacert=/My\ Certs/ca.pem)",
          "set -e\netcdctl --endpoints a:1 --user u:abc\\!def --cacert '/My Certs'/ca.pem"});
    rows(R"(u:a\b'%20&@a:1)",
         {R"(etcdctl --endpoints a:1 --user u:a\\b\'\ \&)",
          R"(PS C:\Users\O'Neil> .\etcdctl.exe --endpoints a:1 --user u:a\b`'' '`&)",
          "& 'C:\\Program Files\\etcdctl.exe' --endpoints a:1 `\r\n>> --user 'u:a\\b'' &'",
          "C:\\etcd>etcdctl.exe --endpoints a:1 ^\r\nMore? --user u:a\\b\"' \"^&",
          R"(["--endpoints=a:1", "--user=u:a\\b' &", "get"])",
          "- etcdctl\n- --endpoints=a:1\n- get\n- --user\n- 'u:a\\b'' &'",
          "hosts: a:1\nuser: u\npassword: 'a\\b'' &'"});
    rows(R"(a:1?ca=C:\My%20Certs\ca.pem&cert=\\files\pki\me.pem&key=pki\me.key)",
         {R"(--endpoints a:1 --cacert "C:\My Certs\ca.pem" --cert \\files\pki\me.pem )"
          R"(--key=pki\me.key)",
          R"(--endpoints a:1 --cacert C:\\My\ Certs\\ca.pem --cert "\\files\pki\me.pem" )"
          R"(--key 'pki\me.key')",
          R"({"hosts":"a:1","ca":"C:\\My Certs\\ca.pem","cert":"\\\\files\\pki\\me.pem",)"
          R"("key":"pki\\me.key"})",
          R"(PS C:\> $env:ETCDCTL_CACERT = "C:\My Certs\ca.pem"; etcdctl --endpoints a:1 )"
          R"(--cert \\files\pki\me.pem --key pki\me.key)",
          "set ETCDCTL_CACERT=C:\\My Certs\\ca.pem\r\nREM set ETCDCTL_USER=old\r\n"
          R"(etcdctl --endpoints a:1 --cert \\files\pki\me.pem --key pki\me.key)"});
}

void TestPastedConnection::accepts()
{
    QFETCH(QString, text);
    QFETCH(QString, meant);
    QFETCH(QString, warning);
    const auto parsed = ConnectionString::parse(text);
    QVERIFY2(parsed, parsed ? "" : qPrintable(parsed.error().detail));
    const ConnectionString expected = ConnectionString::parse(meant).value();
    QCOMPARE(parsed->toString(), expected.toString());
    QCOMPARE(passwordOf(*parsed), passwordOf(expected));
    const QString warnings = parsed->warnings.join(u' ');
    QVERIFY2(warnings.isEmpty() == warning.isEmpty() && warnings.contains(warning)
                 && !warnings.contains("hunter"_L1),
             qPrintable(warnings));
}

void TestPastedConnection::refuses_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *text, const char *words) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(words);
    };
    row("--endpoints a:1 --user 'u:hunter", "closing quote");
    row("--user u:hunter", "names no hosts");
    row("--endpoints=$ENDPOINTS", "--endpoints contains a variable");
    row("--endpoints a:1 --user \"u:$hunter\"", "--user contains a variable");
    for (const char *value : {"`cat hunter`", "$(cat hunter)", "<(cat hunter)", "$'hunter'",
                              "hunter$$", "hunter%SECRET%"}) {
        row(QByteArray("etcdctl --endpoints a:1 --user u --password ").append(value).constData(),
            "--password contains a variable");
    }
    row("ETCDCTL_ENDPOINTS=a:1 etcdctl --endpoints b:2", "--endpoints contradicts");
    row("ETCD_HOSTS=a:1 etcdctl get x", "names no hosts");
    row("hosts: ${ETCD}", "hosts contains a variable");
    row("clientv3.Config{Endpoints: endpoints}", "Endpoints contains a variable");
    row(R"(clientv3.Config{Endpoints: []string{"a:1"}, Username: "u", Password: hunter})",
        "Password contains a variable");
    row("ETCDCTL_ENDPOINTS=a:1\nETCD_HOSTS=b:2", "ETCD_HOSTS contradicts");
    row("--endpoints a:1 --discovery-srv b", "both hosts and a discovery domain");
    row("hosts: a:1\nuser: u\npassword: my hunter", "after the value of password");
    row("etcd:\n hosts: a:1\nredis:\n user: u\n password: hunter", "section redis");
    row("[etcd]\nhosts = 'a:1'\n[redis]\npassword = 'hunter'", "section redis");
    row("hosts: a:1\ntls: true", "tls is not supported");
    row("--endpoints http://a:1 --cacert c", "ca needs https");
    row("--endpoints a:1 --readonly=maybe", "true or false");
    row(R"(["http://a:1", "https://b:2"])", "the same protocol");
    row("a:1?ttl=9000000001", "ttl must be at most 1000000000 seconds");
    row("a:1?ttl=1:30", "ttl is ambiguous");
    QTest::newRow("too long") << QString(maxConnectionLength + 1, u'a') << u"limit of 16384"_s;
}

void TestPastedConnection::refuses()
{
    QFETCH(QString, text);
    QFETCH(QString, words);
    const auto parsed = ConnectionString::parse(text);
    QVERIFY2(!parsed, parsed ? qPrintable(parsed->toString()) : "");
    const QString message = parsed.error().message();
    QVERIFY2(message.contains(words) && !message.contains("hunter"_L1), qPrintable(message));
}

void TestPastedConnection::everySyntaxMeansTheSame()
{
    const QString alphabet = u"ab1 :@/?,&%#=$\"\\-[]{};ä"_s;
    const QStringList syntaxes{
        u"etcdctl --endpoints='%1' --user '%2' --password '%3' --cacert='%4' get x"_s,
        u"export ETCDCTL_ENDPOINTS=%1\r\nETCDCTL_USER='%2'\r\nETCDCTL_PASSWORD='%3'\r\n"
        "ETCDCTL_CACERT='%4'"_s,
        u"etcd:\n  endpoints: [%1]\n  username: '%2'\n  password: '%3'\n  caFile: '%4'\n"_s};
    QRandomGenerator random = seededRandom();
    const auto word = [&] {
        QString text;
        for (int i = random.bounded(1, 8); i > 0; --i)
            text += alphabet[random.bounded(alphabet.size())];
        return text;
    };
    for (int round = 0; round < 500; ++round) {
        QStringList hosts;
        for (int i = random.bounded(1, 4); i > 0; --i) {
            hosts += QStringList{u"etcd-%1.shop:%2"_s, u"10.0.0.%1:%2"_s, u"[fe80::%1]:%2"_s}
                         .at(random.bounded(3))
                         .arg(i)
                         .arg(random.bounded(1, 65536));
        }
        const QString user = word(), password = word(), ca = word();
        for (const QString &syntax : syntaxes) {
            const QString text = syntax.arg(hosts.join(u','), user, password, ca);
            const auto parsed = ConnectionString::parse(text);
            QVERIFY2(parsed, qPrintable(text + (parsed ? QString() : parsed.error().detail)));
            QVERIFY2(parsed->endpoints
                             == ConnectionString::parse("https://"_L1 + hosts.join(u','))->endpoints
                         && parsed->user == user && passwordOf(*parsed) == password
                         && parsed->caFile == ca && parsed->warnings.isEmpty(),
                     qPrintable(text));
        }
    }
}

/// Generates etcdctl commands, with each value in a random mix of a shell's quotes and escapes.
class CommandGenerator
{
public:
    QString command()
    {
        QStringList variables, arguments;
        for (int i = m_random.bounded(1, 4); i > 0; --i) {
            const QString host = oneOf({u"etcd-%1:2379"_s, u"[fe80::%1]:1"_s, u"a%1:1,b%1:2"_s});
            arguments += flag(u"endpoints"_s, host.arg(i));
        }
        for (const auto &[name, value] :
             {std::pair(u"user"_s, text()), std::pair(u"password"_s, text()),
              std::pair(u"cacert"_s, QString(u'/' + text() + ".pem"_L1))}) {
            if (m_random.bounded(4) == 0)
                variables += u"ETCDCTL_%1=%2"_s.arg(name.toUpper(), quoted(value));
            else
                arguments.insert(m_random.bounded(arguments.size() + 1), flag(name, value));
        }
        arguments.insert(m_random.bounded(arguments.size() + 1), "get /"_L1 + quoted(text()));
        const bool exports = m_random.bounded(2) == 0;
        QString line;
        for (const QString &variable : std::as_const(variables)) {
            line += exports ? "export "_L1 + variable + oneOf({u"\n"_s, u"; "_s, u" && "_s})
                            : variable + blank();
        }
        line += "etcdctl"_L1;
        for (const QString &argument : std::as_const(arguments))
            line += blank() + argument;
        return line
               + oneOf({u" -w json"_s, u";"_s, u"|cat"_s, u" 2>&1"_s, u" # --user it's"_s,
                        u"&&true"_s});
    }

    /// The command as it is copied from a terminal.
    QString copied(const QString &command)
    {
        const QString prompt = oneOf({{}, u"$ "_s, u"root@cp1:~# "_s, u"[me@cp1 ~]$ "_s});
        return prompt + QString(command).replace(u'\n', oneOf({u"\n"_s, u"\r\n"_s}));
    }

private:
    QString oneOf(const QStringList &choices) { return choices[m_random.bounded(choices.size())]; }
    QString blank() { return oneOf({u" "_s, u" "_s, u" \t"_s, u" \\\n  "_s}); }

    QString text()
    {
        constexpr QStringView alphabet = uR"(ab1ä  \\''""`$!#%&|;<>()[]{}*?~^=:,./@-)";
        QString text;
        for (int i = m_random.bounded(1, 8); i > 0; --i)
            text += alphabet[m_random.bounded(alphabet.size())];
        return text;
    }

    QString flag(const QString &name, const QString &value)
    {
        return oneOf({u"--%1=%2"_s.arg(name, quoted(value)),
                      u"--%1%2%3"_s.arg(name, blank(), quoted(value)),
                      inQuotes(u"--%1=%2"_s.arg(name, value))});
    }

    static QString escaped(const QString &text, QStringView special)
    {
        QString result;
        for (const QChar c : text)
            result += special.contains(c) ? u"\\"_s + c : QString(c);
        return result;
    }

    QString inQuotes(const QString &text)
    {
        return oneOf({u"'%1'"_s.arg(QString(text).replace(u'\'', uR"('\'')"_s)),
                      u"\"%1\""_s.arg(escaped(text, uR"("\$`)"))});
    }

    /// Leaves the shell nothing to expand or to run.
    QString quoted(const QString &text)
    {
        const qsizetype size = m_random.bounded(text.size()) + 1;
        const QString part = text.first(size);
        const QString first = oneOf({inQuotes(part), escaped(part, uR"( \'"`$!#&|;<>()[]{}*?~)")});
        return size == text.size() ? first
                                   : first + oneOf({{}, {}, u"\\\n"_s}) + quoted(text.sliced(size));
    }

    QRandomGenerator m_random = seededRandom();
};

void TestPastedConnection::agreesWithAShell_data()
{
    QTest::addColumn<QString>("shell");
    QTest::newRow("sh") << u"sh"_s;
    QTest::newRow("bash") << u"bash"_s;
}

void TestPastedConnection::agreesWithAShell()
{
    QFETCH(QString, shell);
    if (QStandardPaths::findExecutable(shell).isEmpty())
        QSKIP("The shell is not installed");
    // This etcdctl only prints its variables and arguments, with tabs between them.
    QString script = uR"(etcdctl() {
        printf '%s\t' "--user=$ETCDCTL_USER" "--password=$ETCDCTL_PASSWORD" \
            "--cacert=$ETCDCTL_CACERT" "$@"
        echo
    }
    )"_s;
    CommandGenerator generator;
    QStringList commands;
    for (int round = 0; round < 400; ++round) {
        commands += generator.command();
        script += commands.last() + "\nunset ETCDCTL_USER ETCDCTL_PASSWORD ETCDCTL_CACERT\n"_L1;
    }
    QProcess process;
    process.setEnvironment({"PATH="_L1 + qEnvironmentVariable("PATH")});
    process.start(shell, {});
    process.write(script.toUtf8());
    process.closeWriteChannel();
    QVERIFY(process.waitForFinished(-1));
    QCOMPARE(process.readAllStandardError(), QByteArray());
    const QStringList lines =
        QString::fromUtf8(process.readAllStandardOutput()).split(u'\n', Qt::SkipEmptyParts);
    QCOMPARE(lines.size(), commands.size());

    for (qsizetype i = 0; i < lines.size(); ++i) {
        QMap<QString, QStringList> flags;
        for (QStringList words = lines[i].split(u'\t'); !words.isEmpty();) {
            const QString word = words.takeFirst();
            if (word.startsWith("--"_L1)) {
                flags[word.section(u'=', 0, 0)] +=
                    word.contains(u'=') ? word.section(u'=', 1) : words.takeFirst();
            }
        }
        const QString text = generator.copied(commands[i]);
        const auto parsed = ConnectionString::parse(text);
        QVERIFY2(parsed, qPrintable(text + u'\n' + (parsed ? QString() : parsed.error().detail)));
        const QString hosts = "https://"_L1 + flags[u"--endpoints"_s].join(u',');
        QVERIFY2(parsed->endpoints == ConnectionString::parse(hosts)->endpoints
                     && parsed->user == flags[u"--user"_s].last()
                     && passwordOf(*parsed) == flags[u"--password"_s].last()
                     && parsed->caFile == flags[u"--cacert"_s].last(),
                 qPrintable(text + u'\n' + lines[i] + u'\n' + parsed->toString()));
    }
}

void TestPastedConnection::anyTextIsStableOrExplained()
{
    const QStringList pieces =
        u"a|b:2|[::1]| | |\n|,|;|:|/|?|&|=|@|\"|'|[|]|{|}|-|#|\\|%41|$|http://|https://|etcd://|"
        "`|^|<|>|(|)|export |PS |"
        "--endpoints|--user|hosts:|password:|ETCD_HOSTS=|etcdctl|ca=|ttl=|30s|readonly"_s.split(
            u'|');
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < 10000; ++round) {
        QString text;
        for (int i = random.bounded(1, 9); i > 0; --i)
            text += pieces[random.bounded(pieces.size())];
        const auto parsed = ConnectionString::parse(text);
        if (!parsed) {
            QVERIFY2(parsed.error().message().endsWith(u'.'), qPrintable(text));
            continue;
        }
        const auto again = ConnectionString::parse(parsed->toString());
        // Without its protocol, a further host that is named like readonly looks like the option:
        // that fails closed, and changes nothing else.
        ConnectionString expected = *parsed;
        if (again && again->readOnly) {
            expected.readOnly |= std::ranges::any_of(parsed->endpoints.mid(1), [](const QUrl &url) {
                return resemblesReadOnly(url.host());
            });
        }
        QVERIFY2(again && again->toString() == expected.toString() && !again->credentials,
                 qPrintable(text));
    }
}

QTEST_GUILESS_MAIN(TestPastedConnection)

} // namespace PastedConnectionTests

#include "tst_pastedconnection.moc"
