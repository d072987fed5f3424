// SPDX-License-Identifier: MIT
#include "layout/layouts.h"
#include "model/compare/instancecomparison.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace InstanceComparisonTests {

/// Instances on 10.0.0.1, 10.0.0.2 and so on. Documents are written with apostrophes.
static Rows rowsWith(const QByteArrayList &documents, const QString &layoutName = u"native"_s)
{
    const Layout &layout = layoutOf(RegistryId(Api::V3, layoutName));
    Rows rows;
    for (QByteArray document : documents) {
        const Layout::Record record = layout
                                          .encode({.name = u"web"_s,
                                                   .document = document.replace('\'', '"'),
                                                   .hostname = u"10.0.0.%1"_s.arg(rows.size() + 1),
                                                   .port = 80})
                                          .value();
        rows += Row{LiveInstance{std::make_shared<const Instance>(
            layout.decode({.key = record.key, .value = record.value}, Api::V3, {}))}};
    }
    return rows;
}

/// "version: 1 on 1 2; 2 on 3", with the last digits of the hosts.
static QStringList linesOf(const InstanceComparison &comparison)
{
    QStringList lines;
    for (const InstanceComparison::Field &field : comparison.fields) {
        QStringList values;
        for (const InstanceComparison::Value &value : field.values) {
            values += value.text + " on"_L1;
            const Rows holders = comparison.instancesWith(field, value);
            for (const Row &row : holders)
                values.last() += u' ' + row.instance->hostname().section(u'.', -1);
            if (holders.size() != value.count)
                values.last() += " (miscounted)"_L1;
        }
        lines += field.path + ": "_L1 + values.join("; "_L1);
    }
    return lines;
}

class TestInstanceComparison : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void listsWhoHasWhichValue()
    {
        const InstanceComparison comparison = compareInstances(
            rowsWith({"{'started':1,'version':'2','cache':{'size':9,'policy':'lru'},'zone':'a'}",
                      "{'started':2,'version':'1','cache':{'policy':'lru','size':9},'zone':'a'}",
                      "{'started':3,'version':'1','cache':{'size':1,'policy':'lru'}}"}));
        QCOMPARE(
            linesOf(comparison),
            (QStringList{u"version: 1 on 2 3; 2 on 1"_s, u"cache.size: 9 on 1 2; 1 on 3"_s,
                         u"zone: a on 1 2; not set on 3"_s, u"started: 1 on 1; 2 on 2; 3 on 3"_s}));
        QCOMPARE(comparison.differingCount, 4);
        QCOMPARE(comparison.shared, R"({"cache":{"policy":"lru"},"port":80,"name":"web"})");
        QCOMPARE(comparison.addresses, (QStringList{u"hostname"_s, u"host"_s, u"url"_s}));
    }

    void aStateIsNoField()
    {
        Rows rows = rowsWith({"{'zone':'a'}", "{'zone':'a'}", "{'zone':'b'}"});
        Instance drained = *rows[1].instance;
        drained.isDrained = true;
        rows[1].instance = PackedInstancePtr(drained);
        const InstanceComparison comparison = compareInstances(rows);
        QCOMPARE(linesOf(comparison),
                 (QStringList{u"(state): drained on 2; not drained or broken on 1 3"_s,
                              u"zone: a on 1 2; b on 3"_s}));
        QCOMPARE(comparison.differingCount, 1);
    }

    void addressesAndIdsDoNotCount()
    {
        const Rows kratos = rowsWith({"{}", "{}", "{}"}, u"kratos"_s);
        QCOMPARE(linesOf(compareInstances(kratos)), QStringList());
        QCOMPARE(linesOf(compareInstances(rowsWith(
                     {"{'pid':7,'admin':{'url':'http://10.0.0.1:9/x'},'m':'10.0.0.1:9'}",
                      "{'pid':8,'admin':{'url':'http://10.0.0.2:9/x'},'m':'10.0.0.2:9'}"}))),
                 QStringList());
    }

    void anotherHostsAddressIsASetting()
    {
        QCOMPARE(
            linesOf(compareInstances(rowsWith({"{'db':{'host':'a'}}", "{'db':{'host':'b'}}"}))),
            QStringList{u"db.host: a on 1; b on 2"_s});
        QCOMPARE(linesOf(compareInstances(rowsWith(
                     {"{'leader':'10.0.0.1'}", "{'leader':'10.0.0.1'}", "{'leader':'x'}"}))),
                 QStringList{u"leader: 10.0.0.1 on 1 2; x on 3"_s});
    }

    void differentValuesNeverReadTheSame()
    {
        QCOMPARE(linesOf(compareInstances(rowsWith({"{'w':10}", "{'w':'10'}", "{'w':''}"}))),
                 QStringList{uR"(w: 10 on 1; "10" on 2; "" on 3)"_s});
        QByteArrayList documents;
        for (int i = 0; i < 9; ++i)
            documents += "{'n':" + QByteArray::number(i) + '}';
        QVERIFY(linesOf(compareInstances(rowsWith(documents)))
                    .value(0)
                    .endsWith(u"4 on 5; 4 other values on 6 7 8 9"_s));
    }

    void secretsStayMasked_data()
    {
        QTest::addColumn<QByteArray>("document");
        for (const char *document :
             {"{'token':'MARK'}", "{'credentials':{'user':'MARK'}}", "{'pass':{'word':'MARK'}}",
              "{'db':{'url':'pg://me:MARK@db/x'}}", "{'args':['--password','MARK',{}]}",
              "{'env':[{'name':'DB_PASSWORD','value':'MARK'}]}", "{'dsn':'a=1&password=MARK'}",
              "{'name':'x','peers':{'pg://me:MARK@db':1}}"})
            QTest::newRow(document) << QByteArray(document);
    }
    void secretsStayMasked()
    {
        QFETCH(QByteArray, document);
        const InstanceComparison same = compareInstances(rowsWith({document, document}));
        QVERIFY2(!same.shared.contains("MARK"), same.shared);
        const QString lines =
            linesOf(compareInstances(rowsWith(
                        {document, document, QByteArray(document).replace("MARK", "MARK2")})))
                .join(u'\n');
        QVERIFY2(lines.contains("***"_L1) && lines.contains("on 3"_L1)
                     && !lines.contains("MARK"_L1),
                 qPrintable(lines));
    }

    void comparesAcrossRegistries()
    {
        const Rows rows =
            rowsWith({"{'version':'1'}"}) + rowsWith({"{'version':'2'}"}, u"kratos"_s);
        QVERIFY(linesOf(compareInstances(rows)).contains(u"version: 1 on 1; 2 on 1"_s));
    }
};

QTEST_APPLESS_MAIN(TestInstanceComparison)

} // namespace InstanceComparisonTests

#include "tst_instancecomparison.moc"
