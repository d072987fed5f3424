// SPDX-License-Identifier: MIT
#include "gui/connections/savedconnections.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "gui/connections/profiledialog.h"
#include "gui/connections/testdialog.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/rowdelegate.h"
#include "model/base/savefile.h"
#include "model/connections/etcdctlvariables.h"
#include "model/connections/keychain.h"

#include <QFileDialog>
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

/// Paints the colour of a connection before its name.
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
            return paintText(painter, rect, option, index, Theme::Role::Dim);
        const int width = stripWidth();
        painter.fillRect(rect.left(), rect.top() + Measures::hairGap(), width,
                         rect.height() - 2 * Measures::hairGap(),
                         Theme::identityColor(index.data(Qt::UserRole).toString(), option.palette));
        paintText(painter, rect.adjusted(width + Measures::narrowGap(), 0, 0, 0), option, index);
    }
};

/// The name with its folder, by which the list is sorted.
QString fullName(const Profile &profile)
{
    return profile.folder.isEmpty() ? profile.name : profile.folder + u" / "_s + profile.name;
}

bool matches(const Profile &profile, const QString &filter)
{
    return fullName(profile).contains(filter, Qt::CaseInsensitive)
           || profile.connection.contains(filter, Qt::CaseInsensitive)
           || nameOf(profile.environment).contains(filter, Qt::CaseInsensitive);
}

} // namespace

SavedConnections::SavedConnections(QWidget *parent, const QString &file)
    : QWidget(parent)
    , m_profiles(file)
    , m_caption(new QLabel(tr("Save&d connections")))
    , m_filter(new QLineEdit)
    , m_edit(new QPushButton(tr("Ed&it...")))
    , m_more(new QPushButton(tr("M&ore")))
    , m_list(new QTreeWidget)
    , m_fault(new FieldMessage)
{
    QFont strong = m_caption->font();
    strong.setWeight(QFont::DemiBold);
    m_caption->setFont(strong);
    m_caption->setBuddy(m_list);
    m_filter->setPlaceholderText(tr("Search"));
    m_filter->setAccessibleName(tr("Search saved connections"));
    m_filter->setClearButtonEnabled(true);
    m_filter->setMaximumWidth(Measures::characters(24));
    auto *create = new QPushButton(tr("Ne&w..."));
    auto *line = new QHBoxLayout;
    line->setSpacing(Measures::narrowGap());
    line->addWidget(m_caption, 1);
    line->addWidget(m_filter);
    for (QPushButton *button : {create, m_edit, m_more}) {
        button->setProperty("small", true);
        line->addWidget(button);
    }
    setUpMenu();

    m_list->setObjectName(u"saved"_s);
    m_list->setAccessibleName(tr("Saved connections"));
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
    layout->addWidget(m_fault);
    layout->addWidget(m_list);

    connect(m_filter, &QLineEdit::textChanged, this, &SavedConnections::showMatching);
    connect(create, &QPushButton::clicked, this, [this] { this->create({}); });
    connect(m_edit, &QPushButton::clicked, this, [this] {
        if (const auto profile = current())
            edit(*profile, profile->name);
    });
    connect(m_list, &QTreeWidget::itemActivated, this, &SavedConnections::open);
    connect(m_list, &QTreeWidget::itemSelectionChanged, this, &SavedConnections::updateButtons);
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
            edit(*profile, {});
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
    m_fault->setHelp(
        m_profiles.all().isEmpty() ? tr(
            "None yet. Save a connection to name it, or to mark it as production or read-only.")
                                   : QString());
    tell(fault);
    m_filter->setVisible(m_profiles.all().size() > fewEnoughToSee);
    showMatching(m_filter->isHidden() ? QString() : m_filter->text());
}

void SavedConnections::showMatching(const QString &filter)
{
    const auto chosen = current();
    QList<Profile> shown = m_profiles.all();
    shown.removeIf([&](const Profile &profile) { return !matches(profile, filter); });
    std::ranges::sort(shown, [](const Profile &a, const Profile &b) {
        return QString::localeAwareCompare(fullName(a), fullName(b)) < 0;
    });
    m_list->clear();
    for (const Profile &profile : shown) {
        auto *item =
            new QTreeWidgetItem(m_list, {plainLine(fullName(profile)), nameOf(profile.environment),
                                         plainLine(profile.connection)});
        item->setData(0, Qt::UserRole, profile.colorKey());
        item->setData(0, Qt::UserRole + 1, profile.name);
        item->setToolTip(2, plainTip(profile.connection));
        if (chosen && chosen->name == profile.name)
            m_list->setCurrentItem(item);
    }
    m_list->ensurePolished(); // so that frameWidth() is right
    const auto rows = std::clamp<qsizetype>(m_profiles.all().size(), 1, visibleRows);
    m_list->setFixedHeight(2 * m_list->frameWidth() + int(rows) * Measures::rowHeight());
    m_list->setVisible(!m_profiles.all().isEmpty());
    updateButtons();
}

void SavedConnections::updateButtons()
{
    const bool isChosen = current().has_value();
    m_edit->setEnabled(isChosen);
    m_duplicate->setEnabled(isChosen);
    m_remove->setEnabled(isChosen);
    m_export->setEnabled(!m_profiles.all().isEmpty());
}

std::optional<Profile> SavedConnections::current() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item ? m_profiles.find(item->data(0, Qt::UserRole + 1).toString()) : std::nullopt;
}

void SavedConnections::open()
{
    if (const auto profile = current())
        Q_EMIT openRequested(*profile);
}

void SavedConnections::tell(const QString &fault)
{
    if (fault.isEmpty())
        m_fault->clear();
    else
        m_fault->say(FieldMessage::Kind::Error, fault);
}

void SavedConnections::create(const QString &connection)
{
    edit({.connection = connection}, {});
}

void SavedConnections::edit(const Profile &profile, const QString &formerName)
{
    QStringList folders;
    for (const Profile &each : m_profiles.all())
        folders.append(each.folder);
    folders.removeDuplicates();
    folders.sort();
    auto *dialog = new ProfileDialog(profile, folders, window());
    connect(dialog, &ProfileDialog::testRequested, dialog,
            [dialog, formerName](const ConnectionString &typed) {
                testConnection(typed, formerName, dialog);
            });
    connect(dialog, &ProfileDialog::saveRequested, this,
            [=, this](const Profile &saved, const ProfileDialog::Secrets &secrets) {
                const QString fault = m_profiles.save(saved, formerName, profile);
                if (!fault.isEmpty())
                    return dialog->fail(fault);
                dialog->accept();
                load();
                if (!formerName.isEmpty() && formerName != saved.name)
                    Q_EMIT profileRenamed(formerName, saved);
                Q_EMIT profileSaved(saved, profile.connection);
                keep(Credentials::Secret::Password, secrets.password, saved.name, formerName);
                keep(Credentials::Secret::Passphrase, secrets.passphrase, saved.name, formerName);
            });
    dialog->open();
}

/// Keeps a secret under the name of its connection; a null one is that which the former name has.
void SavedConnections::keep(Credentials::Secret secret, const QString &text, const QString &name,
                            const QString &formerName)
{
    const bool isRenamed = !formerName.isEmpty() && formerName != name;
    if (text.isNull() && isRenamed) {
        Keychain::read(formerName, secret) | then(this, [=, this](const Result<QString> &kept) {
            if (kept && !kept->isNull())
                keep(secret, *kept, name, formerName);
        });
        return;
    }
    if (text.isNull())
        return;
    Keychain::write(name, secret, text) | then(this, [this](const QString &why) {
        if (!why.isEmpty())
            tell(tr("The secret was not saved, so you will be prompted for it. %1").arg(why));
    });
    if (isRenamed)
        Keychain::write(formerName, secret, {});
}

void SavedConnections::remove()
{
    const auto profile = current();
    if (!profile)
        return;
    auto *box = new QMessageBox(QMessageBox::NoIcon, tr("Remove"),
                                tr("Remove %1 from the saved connections? Nothing on the cluster "
                                   "changes.")
                                    .arg(plainLine(profile->name)),
                                QMessageBox::NoButton, window());
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    QPushButton *remove = box->addButton(tr("&Remove"), QMessageBox::DestructiveRole);
    remove->setProperty("destructive", true);
    box->setDefaultButton(box->addButton(tr("&Cancel"), QMessageBox::RejectRole));
    connect(remove, &QPushButton::clicked, this, [this, name = profile->name] {
        if (const QString fault = m_profiles.remove(name); !fault.isEmpty())
            return tell(fault);
        for (const auto secret : {Credentials::Secret::Password, Credentials::Secret::Passphrase})
            Keychain::write(name, secret, QString());
        load();
    });
    box->open();
}

void SavedConnections::importFile()
{
    auto *dialog = new QFileDialog(window(), tr("Import connections"), {}, tr("JSON (*.json)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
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
    auto *dialog = new QFileDialog(window(), tr("Export connections"), u"connections.json"_s,
                                   tr("JSON (*.json)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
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
        edit({.name = m_profiles.freeName(u"etcdctl"_s), .connection = connection->toString()}, {});
    else
        tell(connection.error().message());
}

} // namespace EtcdRegistry
