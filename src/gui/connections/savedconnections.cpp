// SPDX-License-Identifier: MIT
#include "gui/connections/savedconnections.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "gui/connections/profiledialog.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/filedialog.h"
#include "gui/widgets/rowdelegate.h"
#include "model/base/savefile.h"
#include "model/connections/etcdctlvariables.h"
#include "model/connections/keychain.h"
#include "model/items/tablemodel.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>
#include <QPainter>
#include <QPushButton>
#include <QShortcut>
#include <QTreeWidget>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int visibleRows = 8;
constexpr qsizetype fewEnoughToSee = 8; ///< without a field to search in

/// Paints the colour of a saved connection before its name.
class ProfileDelegate : public RowDelegate
{
    static int stripWidth() { return Measures::signWidth() / 2; }

public:
    using RowDelegate::RowDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int strip = index.column() == 0 ? stripWidth() + Measures::narrowGap() : 0;
        return RowDelegate::sizeHint(option, index) + QSize(strip, 0);
    }

protected:
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override
    {
        if (index.column() > 0)
            return void(paintName(painter, rect, option, index, Theme::Role::Dim));
        const int width = stripWidth();
        const auto profile = index.data(Qt::UserRole).value<Profile>();
        if (!profile.name.isEmpty())
            painter.fillRect(rect.left(), rect.top() + Measures::hairGap(), width,
                             rect.height() - 2 * Measures::hairGap(),
                             Theme::identityColor(profile.colorKey(), option.palette));
        paintName(painter, rect.adjusted(width + Measures::narrowGap(), 0, 0, 0), option, index);
    }
};

/// The name with its folder, by which the list is sorted.
QString fullName(const Profile &profile)
{
    return profile.folder.isEmpty() ? profile.name : profile.folder + u" / "_s + profile.name;
}

QString environmentText(const Profile &profile)
{
    return profile.environment == Environment::Unset ? QString() : nameOf(profile.environment);
}

bool matches(const Profile &profile, const QString &filter)
{
    return fullName(profile).contains(filter, Qt::CaseInsensitive)
           || profile.connection.contains(filter, Qt::CaseInsensitive)
           || environmentText(profile).contains(filter, Qt::CaseInsensitive);
}

} // namespace

SavedConnections::SavedConnections(QWidget *parent, const QString &file)
    : QWidget(parent)
    , m_profiles(file)
    , m_filter(new QLineEdit)
    , m_edit(new QPushButton(tr("Ed&it...")))
    , m_more(new QPushButton(tr("M&ore")))
    , m_list(new QTreeWidget)
    , m_fault(new FieldMessage)
{
    auto *caption = new QLabel(tr("Save&d and recent connections"));
    caption->setProperty("caption", true);
    caption->setBuddy(m_list);
    m_filter->setPlaceholderText(tr("Search"));
    m_filter->setAccessibleName(tr("Search connections"));
    m_filter->setClearButtonEnabled(true);
    m_filter->setMaximumWidth(Measures::characters(24));
    auto *create = new QPushButton(tr("Ne&w..."));
    auto *line = new QHBoxLayout;
    line->setSpacing(Measures::narrowGap());
    line->addWidget(caption, 1);
    line->addWidget(m_filter);
    for (QPushButton *button : {create, m_edit, m_more}) {
        button->setProperty("small", true);
        line->addWidget(button);
    }
    setUpMenu();

    m_list->setObjectName(u"saved"_s);
    m_list->setAccessibleName(tr("Saved and recent connections"));
    m_list->setColumnCount(3);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->setItemDelegate(new ProfileDelegate(m_list));
    m_list->header()->setStretchLastSection(true);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setMaximumSectionSize(Measures::characters(40));

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(Measures::smallGap());
    layout->addLayout(line);
    layout->addWidget(m_list);
    layout->addWidget(m_fault);

    connect(m_filter, &QLineEdit::textChanged, this, [this] { showRows(current()); });
    connect(create, &QPushButton::clicked, this,
            [this] { edit({.connection = current() ? QString() : m_draft}); });
    connect(m_edit, &QPushButton::clicked, this, [this] {
        if (const auto profile = current())
            edit(*profile);
    });
    connect(m_list, &QTreeWidget::itemActivated, this, [this] {
        announce();
        Q_EMIT openRequested();
    });
    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &SavedConnections::announce);
    connect(new QShortcut(QKeySequence::Delete, m_list, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, this, &SavedConnections::remove);
    load();
}

void SavedConnections::setUpMenu()
{
    auto *menu = new QMenu(m_more);
    m_duplicate = menu->addAction(tr("&Duplicate"), this, [this] {
        if (auto profile = current()) {
            profile->name = m_profiles.freeName(profile->name);
            edit(*profile);
        }
    });
    m_remove = menu->addAction(tr("&Remove"), this, &SavedConnections::remove);
    menu->addSeparator();
    menu->addAction(tr("&Import from a file..."), this, &SavedConnections::importFile);
    menu->addAction(tr("Import from &etcdctl's environment"), this,
                    &SavedConnections::importFromEtcdctl);
    m_export =
        menu->addAction(tr("E&xport, without secrets..."), this, &SavedConnections::exportFile);
    m_more->setMenu(menu);
}

void SavedConnections::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    load();
}

void SavedConnections::load()
{
    const QString fault = m_profiles.load();
    showRows(current());
    tell(fault);
}

void SavedConnections::setRecent(const QStringList &connections)
{
    m_recent = connections;
    load();
}

void SavedConnections::showRows(const std::optional<Profile> &chosen)
{
    QList<Profile> all = m_profiles.all();
    std::ranges::sort(all, [](const Profile &a, const Profile &b) {
        return QString::localeAwareCompare(fullName(a), fullName(b)) < 0;
    });
    for (const QString &connection : std::as_const(m_recent)) {
        if (std::ranges::count(all, connection, &Profile::connection) == 0)
            all.append({.connection = connection});
    }
    m_filter->setVisible(all.size() > fewEnoughToSee || !m_filter->text().isEmpty());
    const QSignalBlocker blocker(m_list);
    m_list->clear();
    for (const Profile &profile : std::as_const(all)) {
        if (!matches(profile, m_filter->text()))
            continue;
        const bool isRecent = profile.name.isEmpty();
        // A name tells saved ones apart, so their options need no room.
        const QString address =
            plainLine(isRecent ? profile.connection : profile.connection.section(u'?', 0, 0));
        auto *item =
            new QTreeWidgetItem(m_list, isRecent ? QStringList{address}
                                                 : QStringList{plainLine(fullName(profile)),
                                                               environmentText(profile), address});
        item->setFirstColumnSpanned(isRecent);
        item->setData(0, Qt::UserRole, QVariant::fromValue(profile));
        item->setData(0, TableModel::PlaceRole, isRecent ? tr("not saved") : QString());
        if (chosen && chosen->name == profile.name
            && (!isRecent || chosen->connection == profile.connection))
            m_list->setCurrentItem(item);
    }
    m_list->setColumnHidden(1, std::ranges::all_of(all, &QString::isEmpty, environmentText));
    m_list->ensurePolished(); // so that frameWidth() is right
    const auto rows = std::clamp<qsizetype>(all.size(), 1, visibleRows);
    m_list->setFixedHeight(2 * m_list->frameWidth() + int(rows) * Measures::rowHeight());
    m_list->setVisible(!all.isEmpty());
    m_fault->setHelp(
        all.isEmpty() ? tr(
            "None yet. Save a connection to name it, or to mark it as production or read-only.")
                      : QString());
    updateButtons();
}

void SavedConnections::updateButtons()
{
    const auto chosen = current();
    m_edit->setEnabled(chosen.has_value());
    m_duplicate->setEnabled(chosen && !chosen->name.isEmpty());
    m_remove->setEnabled(chosen.has_value());
    m_export->setEnabled(!m_profiles.all().isEmpty());
}

std::optional<Profile> SavedConnections::current() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item ? std::optional(item->data(0, Qt::UserRole).value<Profile>()) : std::nullopt;
}

void SavedConnections::announce()
{
    updateButtons();
    if (const auto profile = current())
        Q_EMIT selected(*profile);
}

void SavedConnections::setDraft(const QString &connection)
{
    m_draft = connection;
    if (const auto profile = current(); profile && profile->connection != connection)
        m_list->setCurrentItem(nullptr);
    updateButtons();
}

void SavedConnections::tell(const QString &fault)
{
    if (fault.isEmpty())
        m_fault->clear();
    else
        m_fault->say(FieldMessage::Kind::Error, fault);
}

ProfileDialog *SavedConnections::edit(const Profile &profile)
{
    const QString formerName = m_profiles.find(profile.name) ? profile.name : QString();
    auto *dialog = new ProfileDialog(profile, m_profiles, m_typed, window());
    if (!isVisible())
        dialog->omitConnect();
    connect(dialog, &ProfileDialog::connectRequested, this, &SavedConnections::openRequested);
    connect(dialog, &ProfileDialog::saveRequested, this,
            [=, this](const Profile &saved, const ProfileDialog::Secrets &secrets) {
                const QString fault = m_profiles.save(saved, formerName, profile);
                if (!fault.isEmpty())
                    return dialog->fail(fault);
                dialog->accept();
                m_filter->clear();
                showRows(saved);
                announce();
                if (isVisible())
                    m_list->setFocus();
                if (!formerName.isEmpty() && formerName != saved.name)
                    Q_EMIT profileRenamed(formerName, saved);
                Q_EMIT profileSaved(saved);
                keep(Credentials::Secret::Password, secrets.password, saved.name, formerName);
                keep(Credentials::Secret::Passphrase, secrets.passphrase, saved.name, formerName);
            });
    dialog->open();
    return dialog;
}

/// Keeps a secret under the name of its connection; an empty one is that which the former name has.
void SavedConnections::keep(Credentials::Secret secret, const QString &text, const QString &name,
                            const QString &formerName)
{
    const bool isRenamed = !formerName.isEmpty() && formerName != name;
    if (text.isEmpty() && isRenamed) {
        Keychain::read(formerName, secret) | then(this, [=, this](const Result<QString> &kept) {
            if (kept && !kept->isEmpty())
                keep(secret, *kept, name, formerName);
        });
    }
    if (text.isEmpty())
        return;
    saveSecret(name, secret, text) | then(this, [this](const SecretReport &report) {
        m_fault->say(report.isSaved ? FieldMessage::Kind::Help : FieldMessage::Kind::Warning,
                     report.text);
        Q_EMIT secretReported(report);
    });
    if (isRenamed)
        Keychain::write(formerName, secret, {});
}

void SavedConnections::remove()
{
    const auto profile = current();
    if (!profile)
        return;
    if (profile->name.isEmpty()) {
        m_recent.removeAll(profile->connection);
        Q_EMIT recentRemoved(profile->connection);
        Q_EMIT selected({});
        return load();
    }
    auto *box = new QMessageBox(QMessageBox::NoIcon, tr("Remove"),
                                tr("Remove %1 from the saved connections? Nothing on the cluster "
                                   "changes.")
                                    .arg(plainLine(profile->name)),
                                QMessageBox::NoButton, window());
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    QPushButton *remove = box->addButton(tr("&Remove"), QMessageBox::AcceptRole);
    remove->setProperty("destructive", true);
    box->setDefaultButton(box->addButton(tr("&Cancel"), QMessageBox::RejectRole));
    connect(remove, &QPushButton::clicked, this, [this, name = profile->name] {
        if (const QString fault = m_profiles.remove(name); !fault.isEmpty())
            return tell(fault);
        for (const auto secret : {Credentials::Secret::Password, Credentials::Secret::Passphrase})
            Keychain::write(name, secret, QString());
        Q_EMIT selected({});
        load();
    });
    box->open();
}

void SavedConnections::importFile()
{
    auto *dialog = newFileDialog(window(), tr("Import connections"));
    dialog->setNameFilter(tr("JSON (*.json)"));
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        const Result<QByteArray> text = readUserFile(path, FileKind::Connections);
        const QString fault = text ? m_profiles.import(*text) : text.error().detail;
        load();
        if (!fault.isEmpty())
            tell(fault);
    });
    dialog->open();
}

void SavedConnections::exportFile()
{
    auto *dialog = newFileDialog(window(), tr("Export connections"), u"connections.json"_s);
    dialog->setNameFilter(tr("JSON (*.json)"));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(u"json"_s);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        tell(saveFile(path, Profiles::exported(m_profiles.all())));
    });
    dialog->open();
}

void SavedConnections::importFromEtcdctl()
{
    const auto connection = EtcdctlVariables::connection();
    if (connection)
        edit({.name = m_profiles.freeName(u"etcdctl"_s), .connection = connection->toString()});
    else
        tell(connection.error().message());
}

} // namespace EtcdRegistry
