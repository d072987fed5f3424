// SPDX-License-Identifier: MIT
#include "gui/widgets/exportdialog.h"

#include "gui/widgets/filedialog.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QDateTime>
#include <QGridLayout>
#include <QRegularExpression>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QString suffixOf(const QString &format)
{
    return format.section(u"*."_s, 1).chopped(1);
}

void chooseExport(QWidget *parent, const QString &title, const QStringList &formats,
                  const QString &name, const std::function<void(const QString &path)> &chosen)
{
    chooseExport(parent, title, formats, name, {},
                 [chosen](const QString &path, bool) { chosen(path); });
}

void chooseExport(QWidget *parent, const QString &title, const QStringList &formats,
                  const QString &name, const QString &option,
                  const std::function<void(const QString &path, bool isChecked)> &chosen)
{
    // Native dialogs ask before a file is replaced, but add the suffix afterwards.
    auto *dialog = newFileDialog(parent, title, {}, QFileDialog::DontUseNativeDialog);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setNameFilters(formats);
    dialog->setDefaultSuffix(suffixOf(formats.first()));
    dialog->selectFile(name + u'.' + dialog->defaultSuffix());
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString &format) {
        dialog->setDefaultSuffix(suffixOf(format));
    });
    auto *grid = qobject_cast<QGridLayout *>(dialog->layout());
    auto *box = grid && !option.isEmpty() ? new QCheckBox(option, dialog) : nullptr;
    if (box)
        grid->addWidget(box, grid->rowCount(), 1, 1, -1);
    QObject::connect(dialog, &QFileDialog::fileSelected, parent,
                     [chosen, box](const QString &path) { chosen(path, box && box->isChecked()); });
    dialog->open();
}

QString snapshotFormat()
{
    return QCoreApplication::translate("EtcdRegistry::Export",
                                       "JSON Lines, for Compare and import (*.jsonl)");
}

void chooseSnapshotFile(QWidget *parent, const QString &cluster,
                        const std::function<void(const QString &path)> &chosen)
{
    constexpr qsizetype maxLength = 50; // file systems take 255 bytes
    static const QRegularExpression unsafe(u"\\W+"_s,
                                           QRegularExpression::UseUnicodePropertiesOption);
    const QString name = u"snapshot %1 %2"_s.arg(
        cluster.left(maxLength), QDateTime::currentDateTime().toString(u"yyyy-MM-dd HHmm"));
    chooseExport(parent, QCoreApplication::translate("EtcdRegistry::Export", "Save a snapshot"),
                 {snapshotFormat()}, QString(name).replace(unsafe, u"-"_s), chosen);
}

} // namespace EtcdRegistry
