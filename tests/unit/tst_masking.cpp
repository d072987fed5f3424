// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "base/plaintext.h"
#include "model/base/documentdifference.h"
#include "model/base/linediff.h"
#include "model/document/documentsource.h"
#include "model/history/report.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace MaskingTests {

/// Secrets in other programs' documents.
class TestMasking : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void masks_data();
    void masks();
    void masksBeforeCutting();
    void keepsAByteOrderMark();
    void findsACopiedMask();
    void showsThatASecretChanged();
    void exportsSecretsOnRequest();
    void hidesAnyValueOfASecretField();
};

/// Each ^ stands for a secret, and ` for a double quote.
void TestMasking::masks_data()
{
    QTest::addColumn<QString>("text");
    for (const char *text :
         {"postgres://me:^@h:5432/db",
          "redis://:^@h",
          "a://u:^@h,b://u:^@h/x",
          "a:\\/\\/u:^@h",
          "u:^@10.0.0.1:5432 joined",
          "root:^@tcp(h:3306)/db",
          "http://h/?access_token=^&a=1",
          "host=h password='^' port=1",
          "Server=h;Pwd=^;a=b",
          "{`token`:`^`,`a`:1}",
          "{`dbPassword` : `^`}",
          "{`X-API-KEY`:`^`}",
          "{`secrets`:{`a`:[`^`,true],`b`:`^`},`c`:`d`}",
          "{`a`:`{\\`token\\`:\\`^\\`,\\`b\\`:1}`}",
          "{`token`:`^",
          "{`a`:`token=^`,`b`:`token=`,`c`:1}",
          "{`env`:[{`name`:`DB_PASSWORD`,`value`:`^`},{`name`:`PORT`,`value`:`80`}]}",
          "[{`Value`: `^`, `Key`: `api-key`},{`value`:`a`},{`name`:`token`}]",
          "{`a`:`{\\`name\\`:\\`TOKEN\\`,\\`value\\`:\\`^\\`}`}",
          "{`a`:`run --db-password ^ --no-token --port 1 --token-file f`}",
          "{`a`:[`--token`, `^`,`-v`],`b`:`--token`,`c`:1}",
          "sent Authorization: Bearer ^ twice",
          "{`a`:`with Authorization: Basic ^ and password: ^`}",
          "password = ^",
          "{`a`:`{'password': '^'} <token>^</token>`}",
          "{`max_tokens`:4096,`tokenLimit`:`10`,`a`:`maxTokens=5`,`password_min_length`:8}",
          "{`admin_password`:`^`,`secret_account`:`^`,`tokens`:[`^`]}",
          "pg%3A%2F%2Fme%3A^%40h%3A5432%2Fdb",
          "{`a`:`http://h/?next=pg%3a//me%3a^%40h&b=1`}",
          "pg://me%3A^%40h/db",
          "dubbo%3A%2F%2Fh%3A1%2Fa%3Fpassword%3D^%26side%3Dprovider",
          "http%3A%2F%2Fh%3A80%2Fa%3Ab%40c",
          "{`a`:`-----BEGIN PRIVATE KEY-----^-----END PRIVATE KEY-----\\n`,`b`:1}",
          "{`a`:`-----BEGIN RSA PRIVATE KEY-----^`,`b`:`-----BEGIN CERTIFICATE-----x`}",
          "{`traefik.http.middlewares.a.basicauth.users`:`^`}",
          "[`traefik.http.middlewares.a.digestauth.users=^`,`traefik.frontend.auth.basic=^`]",
          "{`basicAuth`:{`users`:[`^`,`^`]},`users`:`a`}",
          "Wrong password: https://root@h",
          "http://h:80/a@b",
          "http://[::1]:80/a:b@c",
          "tcp@h:1,tcp@h:2",
          "app:1@sha256:12ab",
          "ssh://git@h:22",
          "token-service: 3 lost",
          "{`tokenizer`:`a`,`token_url`:`b`,`bypass`:1,`token`:null,`secret`:``}"})
        QTest::newRow(text) << QString::fromUtf8(text).replace(u'`', u'"');
}

void TestMasking::masks()
{
    QFETCH(QString, text);
    for (const QString &secret : {u"hunter2"_s, u"p@ss:1"_s, u"12"_s, u"***"_s})
        QCOMPARE(plainText(QString(text).replace(u'^', secret)),
                 QString(text).replace(u'^', u"***"_s));
}

void TestMasking::keepsAByteOrderMark()
{
    const QByteArray mark = "\xef\xbb\xbf";
    QCOMPARE(maskValue(mark + "password: caf\xc3\xa9\r\n"), QByteArray(mark + "password: ***\r\n"));
}

void TestMasking::findsACopiedMask()
{
    for (const QByteArray &value :
         {"a: 1\r\nPassword: hunter2\r\n"_ba, R"({"db":{"token":"x1"}})"_ba, "pg://u:pw@h/db"_ba,
          "a=1&secret=x1"_ba, "\xff\x01 password=x1"_ba, "Authorization: Bearer abc123"_ba}) {
        const QByteArray masked = maskValue(value);
        QVERIFY2(gainsMask(value, masked) && gainsMask({}, masked), masked);
        QVERIFY2(!gainsMask(masked, value) && !gainsMask(masked, masked + "\nb: 2"), masked);
    }
    QVERIFY(gainsMask("hunter2", "***", u"password"_s));
    QVERIFY(gainsMask({}, "***")); // of another key
    QVERIFY(gainsMask("password: ***\ntoken: b", "password: a\ntoken: ***"));
    QVERIFY(!gainsMask({}, "/*** header ***/\nsome ***bold*** text\n* * * * *"));
}

void TestMasking::masksBeforeCutting()
{
    QCOMPARE(plainLine(u"a://u:%1@h"_s.arg(QString(500, u'x'))), u"a://u:***@h"_s);
    QCOMPARE(plainLine(u"a://u:b/c#d?@h/x"_s), u"a://u:***@h/x"_s);
    QCOMPARE(withoutLogin(u"a://u:b/c#d?@h/x"_s), u"a://h/x"_s);
    QCOMPARE(maskValue("db:\n  password: a b\n  port: 1"), "db:\n  password: ***\n  port: 1"_ba);
    QCOMPARE(maskValue("a b", u"password"_s), "***"_ba);
    QCOMPARE(
        maskValue("secret: -----BEGIN EC PRIVATE KEY-----\n  MH-c\r\n  AB==\n  -----END EC\na: 1"),
        "secret: ***\n  ***\r\n  ***\n  -----END EC\na: 1"_ba);
    QCOMPARE(maskValue("a:$apr1$H6us$IgXL,b:$$2y$$05$$x,c:{SHA}W6p="), "a:***,b:***,c:***"_ba);
    QCOMPARE(maskValue("a:realm:0f", secretNameOf(u"traefik/a/digestAuth/users/0"_s)), "***"_ba);
    QCOMPARE(maskValue("https://t@h https://t:x-oauth-basic@h"),
             "https://***@h https://***:x-oauth-basic@h"_ba);
    QCOMPARE(maskField(u"llm.max_tokens"_s, u"4096"_s), u"4096"_s);
    QCOMPARE(maskField(u"llm.tokens"_s, u"4096abc"_s), u"***"_s);
    QCOMPARE(clipboardValue(u"a://u:p@h"_s), u"a://u:p@h"_s);
}

void TestMasking::showsThatASecretChanged()
{
    const QByteArray before = "{\"m\":{\"token\":1},\"url\":\"a://u:old@h\"}";
    const QByteArray after = "{\"m\":{\"token\":2},\"url\":\"a://u:new@h\"}";
    QCOMPARE(differenceText(documentDifference(before, after)),
             u"m.token changed (secret), url changed (secret)"_s);
    for (const QByteArray &url : {"old@g"_ba, "new@g"_ba}) {
        const Difference moved =
            documentDifference(before, QByteArray(before).replace("old@h", url));
        QCOMPARE(differenceText(moved).endsWith("(secret)"_L1), url.startsWith("new"));
    }
    QCOMPARE(differenceText(documentDifference(R"({"e":{"name":"TOKEN","value":"a"}})",
                                               R"({"e":{"name":"TOKEN","value":"b"}})")),
             u"e changed (secret)"_s);
    QString changes;
    for (const auto lines = lineDiff(before, after); const DiffLine &line : lines) {
        if (line.kind != DiffLine::Kind::Same)
            changes += line.marked().remove(u' ').remove(u'"');
    }
    QCOMPARE(changes, u"-token:***+token:***-url:a://u:***@h+url:a://u:***@h"_s);
}

void TestMasking::exportsSecretsOnRequest()
{
    const JournalEntry entry{
        .time = QDateTime::currentDateTimeUtc(),
        .kind = JournalEntry::Kind::Changed,
        .difference = documentDifference(R"({"token":"MARK1"})", R"({"token":"MARK2"})")};
    // Release 1.0.0 stored the exact form.
    for (const auto form : {JournalEntry::Form::Stored, JournalEntry::Form::Exact}) {
        const QList<JournalEntry> loaded{JournalEntry::fromJson(entry.toJson(form)).value()};
        QCOMPARE(journalAs(u"jsonl"_s, loaded).count("MARK"), 0);
        QCOMPARE(journalAs(u"jsonl"_s, loaded, Secrets::Shown).count("MARK"), 2);
    }
}

void TestMasking::hidesAnyValueOfASecretField()
{
    QRandomGenerator random = seededRandom();
    const QStringList parts =
        u"token|--token|Bearer |<token>|https://|=|:|\"|\\|@|://|{|}|[| |,|'|h:1|/|\n"_s.split(
            u'|');
    const auto noise = [&] {
        QString text;
        for (int i = random.bounded(8); i > 0; --i)
            text += parts[random.bounded(parts.size())];
        return text;
    };
    for (int i = 0; i < 20'000; ++i) {
        const QByteArray json =
            Json::object({{u"a"_s, Json::quoted(noise())},
                          {u"token"_s, Json::quoted(noise() + "MARK"_L1 + noise())}});
        const QByteArray masked = maskValue(json);
        QVERIFY2(!masked.contains("MARK") && !Json::fault(masked), QByteArray(json + ' ' + masked));
    }
}

QTEST_GUILESS_MAIN(TestMasking)

} // namespace MaskingTests

#include "tst_masking.moc"
