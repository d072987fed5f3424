// SPDX-License-Identifier: MIT
#include "gui/demo/missingetcd.h"

#include "gui/style/measures.h"
#include "gui/widgets/filedialog.h"
#include "gui/widgets/signlabel.h"
#include "model/session/settings.h"
#include "process/etcdpackage.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

MissingEtcd::MissingEtcd(QWidget *parent)
    : QWidget(parent)
    , m_message(new SignLabel)
    , m_copy(new QPushButton(tr("Co&py")))
    , m_path(new QLineEdit)
{
    m_message->setSign(InstanceState::Broken);
    m_copy->setAccessibleName(tr("Copy the command"));
    connect(m_copy, &QPushButton::clicked, this,
            [] { QGuiApplication::clipboard()->setText(commandToInstallEtcd()); });
    m_path->setObjectName(u"etcdPath"_s);
    m_path->setPlaceholderText(tr("Path to etcd (blank for the installed version)"));
    m_path->setAccessibleName(tr("Path to the etcd executable"));
    auto *browse = new QPushButton(tr("Select fi&le..."));
    connect(browse, &QPushButton::clicked, this, &MissingEtcd::browse);

    auto *layout = new QGridLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(Measures::gap());
    layout->setColumnStretch(0, 1);
    layout->addWidget(m_message, 0, 0);
    layout->addWidget(m_copy, 0, 1);
    layout->addWidget(m_path, 1, 0);
    layout->addWidget(browse, 1, 1);
    hide();
}

void MissingEtcd::setSettings(Settings &settings)
{
    m_path->setText(settings.demoEtcd.value());
    connect(m_path, &QLineEdit::textChanged, this,
            [&settings](const QString &path) { settings.demoEtcd.set(path.trimmed()); });
    connect(m_path, &QLineEdit::returnPressed, this, &MissingEtcd::chosen);
}

void MissingEtcd::ask(const QString &message)
{
    m_message->setText(message);
    m_message->setVisible(!message.isEmpty());
    m_copy->setVisible(!message.isEmpty() && !commandToInstallEtcd().isEmpty());
    show();
    m_path->setFocus();
}

void MissingEtcd::browse()
{
    auto *dialog = newFileDialog(window(), tr("Select the etcd executable"), m_path->text());
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        m_path->setText(path);
        Q_EMIT chosen();
    });
    dialog->open();
}

} // namespace EtcdRegistry
