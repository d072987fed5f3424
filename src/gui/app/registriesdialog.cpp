// SPDX-License-Identifier: MIT
#include "gui/app/registriesdialog.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/rowdelegate.h"
#include "layout/layouts.h"
#include "model/facts/connectionfacts.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLocale>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using Kind = FieldMessage::Kind;

constexpr int visibleRegistries = 8;

RegistriesDialog::RegistriesDialog(const ConnectionString &connection,
                                   const QList<ConnectionString> &shown, QWidget *parent)
    : QDialog(parent)
    , m_connection(connection)
    , m_shown(shown)
    , m_list(new QTreeWidget)
    , m_message(new FieldMessage)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Registries on %1").arg(plainLine(clusterName(connection))));
    m_list->setHeaderLabels({tr("Framework"), tr("Keys below"), tr("Services"), tr("Instances")});
    for (const int column : {2, 3})
        m_list->headerItem()->setTextAlignment(column, Qt::AlignRight | Qt::AlignVCenter);
    m_list->setAccessibleName(tr("Registries"));
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setItemDelegate(new RowDelegate(m_list));
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    m_list->header()->setMinimumSectionSize(m_list->header()->sectionSizeHint(1));
    m_list->ensurePolished(); // so that frameWidth() is right
    m_list->setFixedHeight(m_list->header()->sizeHint().height() + 2 * m_list->frameWidth()
                           + visibleRegistries * Measures::rowHeight());
    m_message->setHelp(tr("Looking at some of the keys..."));

    auto *buttons = new QDialogButtonBox;
    m_show = buttons->addButton(tr("&Show"), QDialogButtonBox::AcceptRole);
    m_show->setEnabled(false);
    m_show->setDefault(true);
    m_show->setProperty("primary", true);
    m_add = buttons->addButton(tr("&Add to the tree"), QDialogButtonBox::ActionRole);
    m_add->setToolTip(tr("Show it beside the services that are shown already"));
    m_add->setEnabled(false);
    buttons->addButton(tr("&Close"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, &RegistriesDialog::choose);
    connect(m_add, &QPushButton::clicked, this, &RegistriesDialog::add);
    connect(m_list, &QTreeWidget::itemDoubleClicked, this, &RegistriesDialog::choose);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &RegistriesDialog::updateButtons);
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

void RegistriesDialog::show(const Detection::Found &found)
{
    m_found = found.registries;
    const QLocale locale;
    for (const FoundRegistry &each : std::as_const(m_found)) {
        auto *item = new QTreeWidgetItem(
            m_list, {plainLine(each.title), plainLine(each.root),
                     each.hasMoreServices ? tr("%1 or more").arg(locale.toString(each.services))
                                          : locale.toString(each.services),
                     locale.toString(each.instances)});
        item->setTextAlignment(2, Qt::AlignRight | Qt::AlignVCenter);
        item->setTextAlignment(3, Qt::AlignRight | Qt::AlignVCenter);
    }
    QStringList told;
    if (m_found.isEmpty())
        told.append(tr("No registry was found."));
    QStringList labels;
    for (const auto &[program, keys] : found.others)
        labels.append(
            tr("%1: %2 keys, not a service registry").arg(program, locale.toString(keys)));
    told += labels;
    Q_EMIT labelled(labels);
    if (found.isPartial)
        told.append(tr("You may not read everything: only the usual places were looked at."));
    if (found.hasMore)
        told.append(tr("The store has more parts than were looked at."));
    m_message->setHelp(told.join(u'\n'));
    m_list->setCurrentItem(m_list->topLevelItem(0));
    m_list->setFocus();
}

std::optional<ConnectionString> RegistriesDialog::current() const
{
    const auto row = m_list->indexOfTopLevelItem(m_list->currentItem());
    if (row < 0)
        return std::nullopt;
    const FoundRegistry &found = m_found[row];
    ConnectionString connection = m_connection;
    connection.api = found.api;
    connection.layout = found.layout;
    connection.root = found.isUsualRoot() ? QString() : found.root;
    connection.nameSpace.clear();
    return connection;
}

void RegistriesDialog::updateButtons()
{
    const auto connection = current();
    m_show->setEnabled(connection.has_value());
    // The same keys in both stores could not be told apart.
    m_add->setEnabled(connection && std::ranges::none_of(m_shown, [&](const auto &each) {
                          return each.layout == connection->layout
                                 && layoutOf(each).prefix({}) == layoutOf(*connection).prefix({});
                      }));
}

void RegistriesDialog::choose()
{
    if (const auto connection = current()) {
        Q_EMIT chosen(*connection);
        accept();
    }
}

void RegistriesDialog::add()
{
    ConnectionString connection = withLayout(*current());
    connection.title = m_list->currentItem()->text(0);
    if (!connection.root.isEmpty())
        connection.title += tr(" (%1)").arg(plainLine(connection.root));
    Q_EMIT added(connection);
    accept();
}

} // namespace EtcdRegistry
