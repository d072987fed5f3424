// SPDX-License-Identifier: MIT
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/entriesv3.h"
#include "etcd/protobuf.h"
#include "http/grpc.h"
#include "testmain.h"

#include <QJsonDocument>
#include <QTest>

#include <limits>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace MessagesTests {

/// The messages of the v3 API, in both of their forms, and the frames that gRPC puts them in.
class TestMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void hasBothForms_data();
    void hasBothForms();
    void readsBothForms();
    void readsAnyInteger_data();
    void readsAnyInteger();
    void tellsWhatIsNoMessage_data();
    void tellsWhatIsNoMessage();
    void passesOverWhatItDoesNotKnow();
    void splitsFrames();
    void tellsBrokenFrames();
};

/// The bytes are what protoc encodes from etcd's own rpc.proto.
void TestMessages::hasBothForms_data()
{
    namespace V3 = ApiV3;
    QTest::addColumn<Message>("message");
    QTest::addColumn<QByteArray>("protobuf"); // as hexadecimal digits
    QTest::addColumn<QByteArray>("json");
    const auto row = [](const char *name, const Message &message, const char *protobuf,
                        const char *json) {
        QTest::newRow(name) << message << QByteArray(protobuf) << QByteArray(json);
    };
    row("nothing", {}, "", "{}");
    row("fields", {{V3::Range::key, "a"_ba}, {V3::Range::limit, 300}, {V3::Range::keysOnly, true}},
        "0a016118ac024001", R"({"key":"YQ==","limit":300,"keys_only":true})");
    row("bytes of any kind", {{V3::Put::key, QByteArray("\0\xff", 2)}}, "0a0200ff",
        R"({"key":"AP8="})");
    row("text", {{V3::Authenticate::name, u"Zoë \""_s}}, "0a065a6fc3ab2022",
        R"({"name":"Zoë \""})");
    row("64 bits", {{V3::Put::lease, std::numeric_limits<qint64>::max()}}, "18ffffffffffffffff7f",
        R"({"lease":"9223372036854775807"})");
    row("a negative number", {{V3::Put::lease, qint64(-1)}}, "18ffffffffffffffffff01",
        R"({"lease":"-1"})");
    row("messages",
        {{V3::Txn::compare,
          QList<Message>{{{V3::Compare::key, "a"_ba}}, {{V3::Compare::key, "b"_ba}}}},
         {V3::Txn::success,
          Message{{V3::Txn::deleteRange, Message{{V3::DeleteRange::key, "a"_ba}}}}}},
        "0a031a01610a031a016212051a030a0161",
        R"({"compare":[{"key":"YQ=="},{"key":"Yg=="}],)"
        R"("success":{"request_delete_range":{"key":"YQ=="}}})");
}

void TestMessages::hasBothForms()
{
    QFETCH(Message, message);
    QTEST(message.protobuf().toHex(), "protobuf");
    QTEST(message.json(), "json");
}

/// What was sent by gRPC reads as what the gateway has.
void TestMessages::readsBothForms()
{
    namespace V3 = ApiV3;
    constexpr quint64 highestId = std::numeric_limits<quint64>::max();
    const Message sent{
        {V3::header,
         Message{{V3::Header::memberId, qint64(highestId)}, {V3::Header::revision, 7LL}}},
        {V3::Member::members,
         QList<Message>{{{V3::Member::name, u"one"_s}, {V3::Member::clientUrls, u"http://a"_s}},
                        {{V3::Member::name, u"two"_s}, {V3::Member::isLearner, true}}}}};
    const QByteArray json = QByteArray(sent.json())
                                .replace(R"("http://a")", R"(["http://a"])")
                                .replace(R"("-1")", R"("18446744073709551615")");
    for (const Answer &answer :
         {Answer(sent.protobuf()), Answer(QJsonDocument::fromJson(json).object())}) {
        QCOMPARE(answer.message(V3::header).integer(V3::Header::revision), 7);
        QCOMPARE(answer.message(V3::header).id(V3::Header::memberId), highestId);
        const QList<Answer> members = answer.messages(V3::Member::members);
        QCOMPARE(members.size(), 2);
        QCOMPARE(members[0].text(V3::Member::name), u"one"_s);
        QCOMPARE(members[0].texts(V3::Member::clientUrls), QStringList{u"http://a"_s});
        QCOMPARE(members[0].integer(V3::Member::isLearner), 0);
        QCOMPARE(members[1].integer(V3::Member::isLearner), 1);
        QVERIFY(members[1].texts(V3::Member::clientUrls).isEmpty());
        QVERIFY(answer.messages(V3::Txn::responses).isEmpty());
    }
}

void TestMessages::readsAnyInteger_data()
{
    QTest::addColumn<qint64>("number");
    QTest::addColumn<qint64>("read");
    constexpr qint64 most = std::numeric_limits<qint64>::max();
    for (const qint64 number : {0LL, 1LL, 127LL, 128LL, 16383LL, 16384LL, -1LL, most / 2LL})
        QTest::addRow("%lld", number) << number << number;
    QTest::newRow("limited, so that it can be added to") << most << most / 2;
    QTest::newRow("and below") << -most << -(most / 2);
}

void TestMessages::readsAnyInteger()
{
    QFETCH(qint64, number);
    const Message message{{ApiV3::Put::lease, number}};
    ProtobufReader field(message.protobuf());
    QVERIFY(field.next());
    QTEST(field.integer(), "read");
    QCOMPARE(field.id(), number);
    QVERIFY(!field.next());
    QVERIFY(!field.isBroken());
}

void TestMessages::tellsWhatIsNoMessage_data()
{
    QTest::addColumn<QByteArray>("digits");
    QTest::newRow("a number without its end") << "08ff"_ba;
    QTest::newRow("a number of more than 64 bits") << "08ffffffffffffffffff02"_ba;
    QTest::newRow("a number of eleven bytes") << "08ffffffffffffffffffff01"_ba;
    QTest::newRow("bytes cut off") << "0a0261"_ba;
    QTest::newRow("bytes of a size beyond any") << "0affffffffffffffffff01"_ba;
    QTest::newRow("a tag alone") << "08"_ba;
    QTest::newRow("the number 0") << "0000"_ba;
    QTest::newRow("a group") << "0b0c"_ba;
    QTest::newRow("an unknown type") << "0e"_ba;
    QTest::newRow("four bytes cut off") << "0d000000"_ba;
    QTest::newRow("HTML") << "<html>"_ba.toHex();
}

void TestMessages::tellsWhatIsNoMessage()
{
    QFETCH(QByteArray, digits);
    const QByteArray message = QByteArray::fromHex(digits);
    ProtobufReader field(message);
    while (field.next()) {
    }
    QVERIFY(field.isBroken());
    QVERIFY(!field.next());
    Entry entry;
    QVERIFY(!readEntry(message, entry));
}

/// Later versions of etcd may have further fields, of any type.
void TestMessages::passesOverWhatItDoesNotKnow()
{
    const QByteArray unknown = QByteArray::fromHex("a80601"
                                                   "ad0600000000"
                                                   "a9060000000000000000"
                                                   "aa0603616263");
    const Message known{{ApiV3::KeyValue::key, "a"_ba}, {ApiV3::KeyValue::value, "b"_ba}};
    Entry entry;
    QVERIFY(readEntry(unknown + known.protobuf() + unknown, entry));
    QCOMPARE(entry.key, u"a"_s);
    QCOMPARE(entry.value, "b");
}

void TestMessages::splitsFrames()
{
    const QByteArrayList messages{"", "a", QByteArray(300, 'b'), ""};
    QByteArray frames;
    for (const QByteArray &message : messages)
        frames += Grpc::framed(message);
    for (qsizetype piece = 1; piece <= frames.size(); ++piece) {
        Grpc::MessageSplitter splitter;
        QByteArrayList taken;
        for (qsizetype at = 0; at < frames.size(); at += piece) {
            splitter.append(frames.mid(at, piece));
            while (const auto message = splitter.takeMessage())
                taken.append(*message);
            QVERIFY(!splitter.isBroken(305));
        }
        QCOMPARE(taken, messages);
    }
}

void TestMessages::tellsBrokenFrames()
{
    Grpc::MessageSplitter compressed;
    compressed.append("\1\0\0\0\1a"_ba);
    QVERIFY(!compressed.takeMessage());
    QVERIFY(compressed.isBroken(100));

    Grpc::MessageSplitter tooLong;
    tooLong.append(QByteArray("\0\xff\xff\xff\xff", 5));
    QVERIFY(!tooLong.takeMessage());
    QVERIFY(tooLong.isBroken(0xffffffff));
    QVERIFY(!tooLong.isBroken(0x100000004));
}

QTEST_APPLESS_MAIN(TestMessages)

} // namespace MessagesTests

#include "tst_messages.moc"
