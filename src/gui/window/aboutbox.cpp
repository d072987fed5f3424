// SPDX-License-Identifier: MIT
#include "gui/window/aboutbox.h"

#include <QCoreApplication>
#include <QPushButton>

namespace EtcdRegistry {

AboutBox::AboutBox(QWidget *parent)
    : QMessageBox(
        NoIcon, tr("About"),
        tr("<b>etcd registry browser %1</b><p>See every service registered in an etcd cluster: "
           "the format of the npm package etcd-registry, in either of etcd's stores.<p>MIT licence")
            .arg(QCoreApplication::applicationVersion()),
        Close, parent)
{
    setTextFormat(Qt::RichText);
    button(Close)->setText(tr("&Close"));
    setAttribute(Qt::WA_DeleteOnClose);
}

} // namespace EtcdRegistry
