// SPDX-License-Identifier: MIT
#include "gui/widgets/filedialog.h"

#include <QCoreApplication>
#include <QFileIconProvider>
#include <QMimeDatabase>
#include <QOperatingSystemVersion>

namespace EtcdRegistry {

namespace {

/// Judges files by their names alone.
class TypesByName : public QObject, public QFileIconProvider
{
public:
    using QFileIconProvider::icon;

    QIcon icon(const QFileInfo &info) const override
    {
        return info.isDir() ? QFileIconProvider::icon(info)
                            : QIcon::fromTheme(mimeTypeOf(info).iconName(), icon(File));
    }
    QString type(const QFileInfo &info) const override
    {
        return info.isDir() ? QFileIconProvider::type(info) : mimeTypeOf(info).comment();
    }

private:
    static QMimeType mimeTypeOf(const QFileInfo &info)
    {
        return QMimeDatabase().mimeTypeForFile(info, QMimeDatabase::MatchExtension);
    }
};

} // namespace

QFileDialog *newFileDialog(QWidget *parent, const QString &title, const QString &path,
                           QFileDialog::Options options)
{
    // The dialogs of GTK and KDE run in this process, and open files too.
    using System = QOperatingSystemVersion;
    if (System::currentType() != System::Windows && System::currentType() != System::MacOS)
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    auto *dialog = new QFileDialog(parent, title);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setOptions(options);
    auto *types = new TypesByName;
    types->setParent(dialog); // after the dialog's model, so that it is deleted later
    dialog->setIconProvider(types);
    if (QFileInfo(path).isDir())
        dialog->setDirectory(path);
    else if (!path.isEmpty())
        dialog->selectFile(path);
    return dialog;
}

} // namespace EtcdRegistry
