// SPDX-License-Identifier: MIT
#include "base/userfile.h"
#include "system.h"
#include "testmain.h"

#include <QScopeGuard>
#include <QStringConverter>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace UserFileTests {

class TestUserFile : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void decodes_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        using enum QStringConverter::Encoding;
        for (const auto encoding : {Utf8, Utf16LE, Utf16BE, Utf32LE, Utf32BE}) {
            for (const QString &mark : {u""_s, u"\ufeff"_s}) {
                if (mark.isEmpty() && encoding != Utf8)
                    continue;
                for (const QString &end : {u"\n"_s, u"\r\n"_s, u"\r"_s}) {
                    QStringEncoder encoder(encoding);
                    const QString text = mark + u"{ä"_s + end + u"🛒}"_s + end;
                    QTest::addRow("%s, %d marks, %s", encoder.name(), int(mark.size()),
                                  end.toLatin1().toHex().constData())
                        << QByteArray(encoder(text));
                }
            }
        }
    }

    void decodes()
    {
        QFETCH(QByteArray, bytes);
        const auto text = readUserFile(written(bytes), FileKind::Document);
        QVERIFY2(text, text ? "" : qPrintable(text.error().detail));
        QCOMPARE(*text, "{ä\n🛒}\n");
    }

    void refuses_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<QString>("words");
        QTest::newRow("Latin-1") << "{\r\n\xc3\xa4 gr\xfcn}"_ba << u"line 2, column 5 is not"_s;
        QTest::newRow("cut UTF-8") << "ab\xe2\x82"_ba << u"line 1, column 3"_s;
        QTest::newRow("binary") << "PK\3\4\0\0"_ba << u"binary"_s;
        QTest::newRow("UTF-16 without a mark") << "{\0}\0"_ba << u"without a byte order mark"_s;
        QTest::newRow("half a pair") << "\xff\xfe\x3d\xd8}\0"_ba << u"not valid UTF-16"_s;
        QTest::newRow("ends in a pair") << "\xff\xfe{\0\x3d\xd8"_ba << u"not valid UTF-16"_s;
    }

    void refuses()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(QString, words);
        const QString path = written(bytes);
        const auto text = readUserFile(path, FileKind::Document);
        QVERIFY(!text);
        const QString message = text.error().message();
        QVERIFY2(message.contains(QDir::toNativeSeparators(path)) && message.contains(words),
                 qPrintable(message));
    }

    void limitsTheSize()
    {
        const QByteArray full(maxFileSize(FileKind::Layout), ' ');
        QVERIFY(readUserFile(written(full), FileKind::Layout));
        const auto text = readUserFile(written(full + ' '), FileKind::Layout);
        QVERIFY(!text);
        QVERIFY(text.error().detail.contains("limit of 1 MiB"_L1));
    }

    void limitsAnEndlessFile()
    {
        SKIP_ON_WINDOWS("/dev/zero");
        const auto text = readUserFile(u"/dev/zero"_s, FileKind::Layout);
        QVERIFY(!text);
        QVERIFY(text.error().detail.contains("limit of 1 MiB"_L1));
    }

    void keepsBinaryCertificates()
    {
        const QByteArray der = "0\x82\1\0\r\n\xff"_ba;
        QCOMPARE(readUserFile(written(der), FileKind::Certificate).value(), der);
    }

    void expandsTheHomeFolder()
    {
        SKIP_ON_WINDOWS("home folder that a test can set");
        const auto restore = qScopeGuard([home = qgetenv("HOME")] { qputenv("HOME", home); });
        qputenv("HOME", QFile::encodeName(m_folder.path()));
        written("text");
        QCOMPARE(readUserFile(u"~/file"_s, FileKind::Password).value(), "text");
        QVERIFY(readUserFile(u"~/"_s, FileKind::Password).error().detail.contains("directory"_L1));
    }

private:
    QString written(const QByteArray &bytes)
    {
        QFile file(m_folder.filePath(u"file"_s));
        return file.open(QFile::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                : QString();
    }

    QTemporaryDir m_folder;
};

QTEST_GUILESS_MAIN(TestUserFile)

} // namespace UserFileTests

#include "tst_userfile.moc"
