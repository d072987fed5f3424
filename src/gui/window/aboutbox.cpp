// SPDX-License-Identifier: MIT
#include "gui/window/aboutbox.h"

#include "model/base/translation.h"

#include <QCoreApplication>
#include <QPushButton>

namespace EtcdRegistry {

AboutBox::AboutBox(QWidget *parent)
    : QMessageBox(NoIcon, tr("About"),
                  tr("<b>etcd registry browser %1</b><p>See every service registered in an etcd "
                     "cluster. Supports the format of the npm package etcd-registry over the v2 "
                     "and v3 APIs.<p>MIT licence")
                      .arg(QCoreApplication::applicationVersion()),
                  Close, parent)
{
    if (currentLanguage() == QLatin1StringView("zh_CN"))
        setInformativeText(
            tr("This translation was made by a language model, and may have errors."));
    setTextFormat(Qt::RichText);
    button(Close)->setText(tr("&Close"));
    setAttribute(Qt::WA_DeleteOnClose);
}

} // namespace EtcdRegistry
