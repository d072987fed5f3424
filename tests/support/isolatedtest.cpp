// SPDX-License-Identifier: MIT
#include "isolatedtest.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString testNamespace()
{
    static const QRegularExpression special(u"[^A-Za-z0-9]"_s);
    return u"%1-%2"_s
        .arg(QLatin1StringView(QTest::currentTestFunction()),
             QLatin1StringView(QTest::currentDataTag()))
        .replace(special, u"-"_s);
}

void IsolatedTest::init()
{
    QTemporaryDir folder;
    QVERIFY2(folder.isValid(), qPrintable(folder.errorString()));
    folder.setAutoRemove(false); // main() removes it, when nothing writes to it any more
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.path()));
}

} // namespace EtcdRegistry
