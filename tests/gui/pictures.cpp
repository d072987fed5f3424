// SPDX-License-Identifier: MIT
#include "everywindow.h"

#include <QApplication>
#include <QFontDatabase>
#include <QMutex>
#include <QSet>
#include <QTranslator>
#include <QWidget>

#include <cstdio>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace {

/// Installed before all others, it is asked only for texts that they do not have.
class MissingTexts : public QTranslator
{
public:
    bool isEmpty() const override { return false; }

    QString translate(const char *context, const char *source, const char *, int) const override
    {
        const QMutexLocker lock(&m_mutex);
        if (context[0] != 'Q' && source[0] != '\0') // Qt's own classes are not ours to translate
            m_texts.insert(QByteArray(context) + ": " + source);
        return {};
    }

    QSet<QByteArray> texts() const
    {
        const QMutexLocker lock(&m_mutex);
        return m_texts;
    }

private:
    mutable QMutex m_mutex;
    mutable QSet<QByteArray> m_texts;
};

void takePictures(EveryWindow &windows, const EveryWindow::Look &look, const QString &folder)
{
    windows.visit(look, [&](const QString &name, QWidget &window) {
        const QString file = u"%1/%2-%3.png"_s.arg(folder, name, look.name());
        if (!window.grab().save(file))
            qFatal("%s can't be written", qPrintable(file));
    });
}

int takeChinesePictures(EveryWindow &windows, const QString &folder)
{
    if (QFontDatabase::families(QFontDatabase::SimplifiedChinese).isEmpty()) {
        std::fputs("No Chinese font is installed. Run installer/setup.sh --pictures.\n", stderr);
        return 1;
    }
    MissingTexts missing;
    QCoreApplication::installTranslator(&missing);
    takePictures(windows, {.isChinese = true}, folder);
    const QSet<QByteArray> texts = missing.texts();
    for (const QByteArray &text : texts)
        std::fprintf(stderr, "Not translated: %s\n", text.constData());
    return texts.isEmpty() ? 0 : 1;
}

} // namespace

/// Writes a picture of every window and dialog, in every look, to the folder that is its argument.
int main(int argc, char *argv[])
{
    EveryWindow::useLargeScreen();
    const QApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const bool isChinese = arguments.value(2) == "--chinese"_L1;
    EveryWindow windows;
    if (arguments.size() != (isChinese ? 3 : 2) || !windows.start()) {
        std::fputs("usage: pictures FOLDER [--chinese]\nIt needs etcd.\n", stderr);
        return 2;
    }
    if (isChinese)
        return takeChinesePictures(windows, arguments[1]);
    for (const QSize room : {QSize(1024, 700), QSize(800, 500)}) {
        for (const int percent : {100, 200}) {
            for (const bool isDark : {false, true}) {
                for (const bool isPseudo : {false, true})
                    takePictures(windows, {isDark, percent, isPseudo, room}, arguments[1]);
            }
        }
    }
    return 0;
}
