// SPDX-License-Identifier: MIT
#include "cli.h"
#include "gui/browser/browser.h"
#include "isolatedtest.h"
#include "rawkeys.h"
#include "seededrandom.h"
#include "testmain.h"
#include "testwindow.h"

#include <QJsonDocument>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace FilterAgreementTests {

/// An instance, with what the generator has put into each of its fields.
struct Planted
{
    QString service;
    QString key;
    QMap<QString, QStringList> values;
};

struct Selection
{
    QString filter;
    QStringList keys; ///< sorted
};

/// The window and each command select the instances that the generator knows to match.
class TestFilterAgreement : public IsolatedTest
{
    Q_OBJECT

    /// The spellings of each host. Most begin like another host.
    const QList<QStringList> m_hosts{{u"127.0.4.1"_s},
                                     {u"127.0.4.10"_s},
                                     {u"fd00::1"_s, u"FD00:0::01"_s, u"fd00:0:0:0:0:0:0:1"_s},
                                     {u"fd00::1:2"_s, u"fd00::0.1.0.2"_s},
                                     {u"fd00::10"_s, u"fd00::0010"_s}};
    const QStringList m_fields{u"host"_s,  u"port"_s,   u"url"_s,       u"endpoints"_s,
                               u"roles"_s, u"shards"_s, u"site.zone"_s, u"nodes.rack"_s};

    QRandomGenerator m_random = seededRandom();
    EtcdCluster m_etcd;
    QList<Planted> m_planted;
    std::unique_ptr<TestWindow> m_window;

    template <typename T>
    T oneOf(const QList<T> &all)
    {
        return all[m_random.bounded(all.size())];
    }
    static QString inBrackets(const QString &host)
    {
        return host.contains(u':') ? u"[%1]"_s.arg(host) : host;
    }

    /// A list of up to three of the JSON values, in which some are in further lists.
    QString randomList(const QStringList &choices, const QString &form, QStringList &chosen)
    {
        QStringList elements;
        for (int count = m_random.bounded(4); count > 0; --count) {
            chosen += oneOf(choices);
            elements += (m_random.bounded(4) == 0 ? u"[%1]"_s.arg(form) : form).arg(chosen.last());
        }
        return u"[%1]"_s.arg(elements.join(u", "_s));
    }

    /// The drains of both layouts empty the address.
    [[nodiscard]] bool plant(bool isKratos, int number)
    {
        Planted planted{
            isKratos ? u"cart"_s : u"web.test"_s,
            (isKratos ? u"/microservices/cart/x%1"_s : u"/skydns/test/web/x%1"_s).arg(number)};
        auto &values = planted.values;
        QStringList fields;
        for (int count = isKratos ? m_random.bounded(1, 4) : 1; count > 0; --count) {
            const QStringList host = oneOf(m_hosts);
            const QString port = oneOf<QString>({u"80"_s, u"81"_s, u"8080"_s, u"8081"_s});
            values[u"host"_s] += host.first();
            values[u"port"_s] += port;
            if (isKratos)
                values[u"url"_s] += u"%1://%2:%3"_s.arg(oneOf<QString>({u"grpc"_s, u"http"_s}),
                                                        inBrackets(oneOf(host)), port);
            else
                fields += uR"("host":"%1","port":%2)"_s.arg(oneOf(host), port);
        }
        if (isKratos) {
            values[u"endpoints"_s] = values.value(u"url"_s);
            fields += uR"("id":"x%1","name":"cart","endpoints":["%2"])"_s.arg(
                QString::number(number), values.value(u"url"_s).join(uR"(",")"_s));
        }
        const QStringList words{u"read"_s, u"ready"_s, u"backup"_s, u"up"_s};
        fields += uR"("roles":)"_s + randomList(words, uR"("%1")"_s, values[u"roles"_s]);
        fields += uR"("shards":)"_s
                  + randomList({u"1"_s, u"12"_s, u"21"_s, u"3"_s}, u"%1"_s, values[u"shards"_s]);
        fields += uR"("nodes":)"_s
                  + randomList(words, uR"({"role":"up","rack":"%1"})"_s, values[u"nodes.rack"_s]);
        if (m_random.bounded(4) > 0) {
            values[u"site.zone"_s] += oneOf(words);
            fields += uR"("site":{"zone":"%1"})"_s.arg(values.value(u"site.zone"_s).constFirst());
        }
        m_planted += planted;
        return RawKeys::put(m_etcd, planted.key.toUtf8(), '{' + fields.join(u',').toUtf8() + '}');
    }

    QString randomHost(const QString &host)
    {
        const QString spelling = oneOf(*std::ranges::find_if(
            m_hosts, [&host](const QStringList &each) { return each.first() == host; }));
        return m_random.bounded(2) == 0 ? spelling : inBrackets(spelling);
    }

    /// A term about the field and its negation.
    std::array<Selection, 2> randomTerm(const QString &field)
    {
        QStringList candidates;
        for (const Planted &each : std::as_const(m_planted))
            candidates += each.values.value(field);
        const QString value = oneOf(candidates);
        const QString name = m_random.bounded(2) == 0 ? field : field.section(u'.', -1);
        const QString typed = field == "host"_L1 ? randomHost(value) : value;
        enum Form { Equals, Quoted, Pattern, Contains };
        const int form = m_random.bounded(field == "host"_L1 ? 2 : field == "port"_L1 ? 3 : 4);
        const QString term =
            QStringList{u"%1=%2"_s, uR"(%1:"%2")"_s, u"%1:/^%2$/"_s, u"%1:%2"_s}.at(form).arg(
                name, form == Pattern ? QRegularExpression::escape(typed) : typed);
        std::array<Selection, 2> both{
            {{term}, {form == Equals ? u"%1!=%2"_s.arg(name, typed) : QString(u'!' + term)}}};
        for (const Planted &each : std::as_const(m_planted)) {
            const QStringList values = each.values.value(field);
            const bool matches = form == Contains
                                     ? !values.filter(value, Qt::CaseInsensitive).isEmpty()
                                     : values.contains(value, Qt::CaseInsensitive);
            both.at(matches ? 0 : 1).keys += each.key;
        }
        for (Selection &each : both)
            each.keys.sort();
        return both;
    }

    QStringList keysOf(const QString &service, QStringList keys) const
    {
        for (const Planted &each : m_planted) {
            if (each.service != service)
                keys.removeAll(each.key);
        }
        return keys;
    }

    QStringList inWindow(const QString &filter) const
    {
        auto *field = child<QLineEdit>(*(*m_window)->window(), u"filter"_s);
        field->setText(filter);
        QTest::keyClick(field, Qt::Key_Enter);
        const InstanceModel &model = m_window->page().browser()->instances()->model();
        if (!eventually([&] { return model.source().filter() == *InstanceFilter::parse(filter); }))
            return {u"the filter was not applied"_s};
        drainEvents();
        QStringList keys;
        for (int row = 0; row < model.rowCount(); ++row)
            keys += model.row(row).instance->key();
        keys.sort();
        return keys;
    }
    [[nodiscard]] bool showsDrained(qsizetype count) const
    {
        return eventually([&] {
            return std::ranges::count((*m_window)->session()->rows(), InstanceState::Drained,
                                      &Row::state)
                   == count;
        });
    }

    QJsonArray run(const QString &words, const QString &filter) const
    {
        Cli cli(QStringList{u"-e"_s, m_etcd.connectionString(u"?api=v3"_s), u"--json"_s,
                            u"--where"_s, filter}
                + words.split(u' '));
        const QJsonDocument output = QJsonDocument::fromJson(cli.runAside().output);
        if (!output.isArray() || cli.status() == 2)
            qWarning() << cli.arguments() << cli.error;
        return output.array();
    }
    /// The keys that the command prints; of steps, only those with this result.
    QStringList printed(const QString &words, const QString &filter,
                        const QString &result = {}) const
    {
        QStringList keys;
        for (const QJsonArray all = run(words, filter); const auto &each : all) {
            if (each["result"_L1].toString() == result)
                keys += each["key"_L1].toString();
        }
        keys.sort();
        return keys;
    }
    qsizetype awaited(const QString &service, const QString &filter) const
    {
        return run(u"wait --gone --for 0 "_s + service, filter).at(0)["matching"_L1].toInt(-1);
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init()
    {
        IsolatedTest::init();
        m_planted.clear();
        for (int i = 0; i < 24; ++i)
            QVERIFY(plant(i < 16, i));
        m_window = std::make_unique<TestWindow>();
        QVERIFY(m_window->open(m_etcd.connectionString(u"?api=v3"_s)));
        m_window->page().browser()->instances()->setMode(InstancePanel::Mode::Instances);
        QTRY_COMPARE(inWindow({}).size(), m_planted.size());
    }
    void cleanup() { m_window.reset(); }

    void inTheWindow()
    {
        for (int round = 0; round < 100; ++round) {
            const auto first = randomTerm(oneOf(m_fields));
            const Selection second = randomTerm(oneOf(m_fields)).at(size_t(round % 2));
            for (const Selection &each : first) {
                QVERIFY2(inWindow(each.filter) == each.keys, qPrintable(each.filter));
                const QString filter = each.filter + u' ' + second.filter;
                QStringList keys = each.keys;
                keys.removeIf([&](const QString &key) { return !second.keys.contains(key); });
                QVERIFY2(inWindow(filter) == keys, qPrintable(filter));
            }
        }
    }

    void inOneService()
    {
        for (const QString &field : m_fields) {
            const bool isOfEndpoints = m_fields.indexOf(field) < 4;
            const QString service = isOfEndpoints ? u"cart"_s : oneOf(m_planted).service;
            const auto both = randomTerm(field);
            qInfo() << service << both[0].filter << both[1].filter;
            for (const auto &[filter, all] : both) {
                const QStringList keys = keysOf(service, all);
                QCOMPARE(printed(u"list --layout all"_s, filter), all);
                if (!keys.isEmpty()) // else it may rightly doubt the filter
                    QCOMPARE(awaited(service, filter), keys.size());
                QCOMPARE(printed(u"leave --dry-run "_s + service, filter, u"planned"_s), keys);
                QCOMPARE(printed(u"drain --yes "_s + service, filter, u"done"_s), keys);
            }
            QVERIFY(showsDrained(std::ranges::count(m_planted, service, &Planted::service)));
            for (const auto &[filter, all] : both) {
                const QStringList keys = keysOf(service, all);
                QCOMPARE(inWindow(filter), all);
                QCOMPARE(printed(u"list --layout all"_s, filter), all);
                if (!keys.isEmpty())
                    QCOMPARE(awaited(service, filter), keys.size());
                QCOMPARE(printed(u"undrain --yes "_s + service, filter, u"done"_s), keys);
            }
            QVERIFY(showsDrained(0));
        }
    }

    void onOneHost()
    {
        const auto both = randomTerm(u"host"_s);
        const auto &[filter, keys] = both[0];
        qInfo() << filter;
        QCOMPARE(printed(u"drain --yes"_s, filter, u"done"_s), keys);
        QCOMPARE(printed(u"undrain --yes"_s, filter, u"done"_s), keys);
        QCOMPARE(printed(u"leave --yes"_s, filter, u"done"_s), keys);
        for (const Planted &each : std::as_const(m_planted))
            QCOMPARE(RawKeys::get(m_etcd, each.key.toUtf8()).has_value(), !keys.contains(each.key));
    }
};

QTEST_MAIN(TestFilterAgreement)

} // namespace FilterAgreementTests

#include "tst_filteragreement.moc"
