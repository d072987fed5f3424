// SPDX-License-Identifier: MIT
#include "gui/connections/registriesdialog.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "layout/layouts.h"
#include "model/facts/connectionfacts.h"
#include "model/facts/detectionnotes.h"
#include "model/rows/registrytitles.h"
#include "model/session/registrylist.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLocale>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Kind = FieldMessage::Kind;

constexpr int visibleRegistries = 8;

RegistriesDialog::RegistriesDialog(const ConnectionString &connection, RegistryList &registries,
                                   QWidget *parent)
    : QDialog(parent)
    , m_connection(connection)
    , m_registries(registries)
    , m_list(new QTreeWidget)
    , m_message(new FieldMessage)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Registries on %1").arg(plainLine(clusterName(connection))));
    m_list->setHeaderLabels(
        {tr("Framework"), tr("Key prefix"), tr("API"), tr("Services"), tr("Instances")});
    for (const int column : {3, 4})
        m_list->headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
    m_list->setAccessibleName(tr("Registries"));
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->ensurePolished(); // so that frameWidth() is right
    m_list->setFixedHeight(m_list->header()->sizeHint().height() + 2 * m_list->frameWidth()
                           + visibleRegistries * Measures::rowHeight());
    m_message->setHelp(tr("Sampling keys..."));

    auto *buttons = new QDialogButtonBox;
    m_show = buttons->addButton(tr("&Show only this one"), QDialogButtonBox::AcceptRole);
    m_show->setEnabled(false);
    buttons->addButton(tr("&Close"), QDialogButtonBox::RejectRole)->setDefault(true);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, &RegistriesDialog::choose);
    connect(m_list, &QTreeWidget::currentItemChanged, this,
            [this](const QTreeWidgetItem *item) { m_show->setEnabled(item != nullptr); });
    connect(m_list, &QTreeWidget::itemChanged, this, [this](QTreeWidgetItem *item, int column) {
        if (column != 0)
            return;
        m_registries.setShown(m_listed.at(m_list->indexOfTopLevelItem(item)),
                              item->checkState(0) == Qt::Checked);
        showChecks(); // the last one stays
    });
    connect(&registries, &RegistryList::changed, this, &RegistriesDialog::showChecks);
    connect(&registries, &QObject::destroyed, this, [this] { delete this; });
    showChecks();
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(m_list);
    layout->addWidget(m_message);
    layout->addStretch();
    layout->addWidget(buttons);
    Measures::resizeOnScreen(*this, 84);

    auto *detection = new Detection(connection, this);
    connect(detection, &Detection::found, this, &RegistriesDialog::show);
    connect(detection, &Detection::failed, this,
            [this](const Error &error) { m_message->say(Kind::Error, error.message()); });
    detection->start();
}

QTreeWidgetItem *RegistriesDialog::itemOf(RegistryId registry)
{
    if (!m_listed.contains(registry)) {
        m_listed.append(registry);
        auto *item =
            new QTreeWidgetItem({RegistryTitles().registry({registry.api(), registry.layout()}),
                                 plainLine(layoutOf(registry).prefix({})),
                                 registry.api() == Api::V2 ? u"v2"_s : u"v3"_s});
        item->setCheckState(0, m_registries.isShown(registry) ? Qt::Checked : Qt::Unchecked);
        item->setSizeHint(2, {Measures::characters(6), Measures::rowHeight()});
        for (const int column : {3, 4})
            item->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
        m_list->addTopLevelItem(item);
    }
    return m_list->topLevelItem(int(m_listed.indexOf(registry)));
}

void RegistriesDialog::showChecks()
{
    const QList<RegistryId> known = m_registries.shown() + m_registries.choices().keys() + m_listed;
    for (const RegistryId registry : known)
        itemOf(registry)->setCheckState(0, m_registries.isShown(registry) ? Qt::Checked
                                                                          : Qt::Unchecked);
}

void RegistriesDialog::show(const Detection::Found &found)
{
    const QLocale locale;
    for (const FoundRegistry &each : found.registries) {
        QTreeWidgetItem *item = itemOf(each.id());
        const QString services = locale.toString(each.services);
        item->setText(3, each.hasMoreServices ? tr("%1 or more").arg(services) : services);
        item->setText(4, locale.toString(each.instances));
    }
    QStringList lines = detectionNotes(found);
    lines.prepend(found.registries.isEmpty()
                      ? tr("No registry was found.")
                      : tr("Tick the registries to show. This connection remembers your choice."));
    m_message->setHelp(lines.join(u'\n'));
    if (!m_list->currentItem())
        m_list->setCurrentItem(m_list->topLevelItem(0));
}

void RegistriesDialog::choose()
{
    const RegistryId registry = m_listed.at(m_list->indexOfTopLevelItem(m_list->currentItem()));
    ConnectionString connection = m_connection;
    connection.api = registry.api();
    connection.layout = registry.layout();
    connection.root = registry.root();
    connection.isNativeOnly = isNative(registry);
    connection.nameSpace.clear();
    Q_EMIT chosen(connection);
    accept();
}

} // namespace EtcdRegistry
