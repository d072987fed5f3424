// SPDX-License-Identifier: MIT
#include "gui/browser/leavedialog.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "model/edit/edittexts.h"
#include "model/rows/registrytitles.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QStyle>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostCharactersWide = 132;
constexpr int visibleKeys = 8;
constexpr int mostNamed = 3; ///< services that a warning is about

enum class Keeper { Us, Owner, Nobody };

Keeper keeperOf(const Instance &instance, const QSet<InstanceId> &ourKeys)
{
    return ourKeys.contains(instance.id()) ? Keeper::Us
           : instance.hasTtl               ? Keeper::Owner
                                           : Keeper::Nobody;
}

} // namespace

LeaveDialog::LeaveDialog(const QList<Instance> &instances, const QSet<InstanceId> &ourKeys,
                         const QString &clusterName, QWidget *parent, const IfLeft &ifLeft)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Leave"));
    const bool one = instances.size() == 1;

    auto *question =
        new QLabel(one ? tr("This key will be deleted on %1:").arg(clusterName)
                       : tr("These %n keys will be deleted on %1:", nullptr, int(instances.size()))
                             .arg(clusterName));
    question->setTextFormat(Qt::PlainText);
    question->setWordWrap(true);

    auto *list = new QTreeWidget;
    list->setHeaderLabels({tr("Service"), tr("Host"), tr("Kept alive by"), tr("Key")});
    list->setAccessibleName(tr("Keys to be deleted"));
    list->setRootIsDecorated(false);
    list->setUniformRowHeights(true);
    list->setSelectionMode(QAbstractItemView::NoSelection);
    list->setFocusPolicy(Qt::NoFocus);
    list->setItemDelegate(new RowDelegate(list));
    QList<QTreeWidgetItem *> items;
    QMap<QString, QStringList> owned; // services, by what follows
    int held = 0;
    int orphaned = 0;
    for (const Instance &instance : instances) {
        const Keeper keeper = keeperOf(instance, ourKeys);
        held += keeper == Keeper::Us;
        orphaned += keeper == Keeper::Nobody;
        const QString service = servicePath(ServiceId::of(instance));
        if (keeper == Keeper::Owner)
            owned[ifLeft(instance)].append(plainLine(service));
        auto *item = new QTreeWidgetItem({plainLine(service), plainLine(instance.host),
                                          keeper == Keeper::Us      ? tr("this app")
                                          : keeper == Keeper::Owner ? tr("external client")
                                                                    : tr("nobody"),
                                          plainLine(instance.key)});
        item->setToolTip(3, plainTip(instance.key));
        items.append(item);
    }
    list->addTopLevelItems(items);
    list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    list->header()->setMaximumSectionSize(Measures::characters(mostCharactersWide));
    list->ensurePolished(); // so that frameWidth() is right
    list->setFixedHeight(list->header()->sizeHint().height() + 2 * list->frameWidth()
                         + Measures::rowHeight()
                               * std::min<int>(visibleKeys, int(instances.size())));

    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(question);
    layout->addWidget(list);

    QVBoxLayout *notes = layout;
    if (constexpr qsizetype maxNotes = 3; owned.size() > maxNotes) {
        auto *page = new QWidget;
        notes = new QVBoxLayout(page);
        notes->setContentsMargins({});
        auto *view = new ScrollView(page, mostCharactersWide);
        view->setAccessibleName(tr("Consequences"));
        layout->addWidget(view, 1);
    }
    const auto addNote = [&](FieldMessage::Kind kind, const QString &text) {
        auto *note = new FieldMessage(this);
        note->say(kind, text);
        notes->addWidget(note);
    };
    const auto followsFor = [&](const QString &sentence, QStringList services) {
        services.removeDuplicates();
        const QString more = services.size() > mostNamed ? u"..."_s : QString();
        return one ? sentence
                   : tr("%1: %2").arg(services.mid(0, mostNamed).join(tr(", ")) + more, sentence);
    };
    for (auto each = owned.cbegin(); each != owned.cend(); ++each)
        addNote(FieldMessage::Kind::Warning,
                !each.key().isEmpty() ? followsFor(each.key(), each.value())
                : one ? tr("An external client registered this instance. If that client is "
                           "running, the instance reappears at the next heartbeat.")
                : each->size() == 1
                    ? tr("An external client registered 1 of these instances. If that client is "
                         "running, the instance reappears at the next heartbeat.")
                    : tr("External clients registered %n of these instances. If those clients are "
                         "running, the instances reappear at the next heartbeat.",
                         nullptr, int(each->size())));
    if (held > 0)
        addNote(FieldMessage::Kind::Help,
                one ? tr("This app will stop sending heartbeats for the instance.")
                    : tr("This app will stop sending heartbeats for the instances it registered."));
    if (orphaned > 0)
        addNote(
            FieldMessage::Kind::Help,
            one ? tr("This instance has no heartbeat, so it will not re-register automatically.")
                : tr("Instances without a heartbeat will not re-register automatically."));
    layout->addStretch();

    auto *buttons = new QDialogButtonBox;
    m_name = nameToConfirm(instances, clusterName);
    m_leave =
        buttons->addButton(one ? tr("&Deregister 1 instance")
                               : tr("&Deregister %n instances", nullptr, int(instances.size())),
                           QDialogButtonBox::AcceptRole);
    m_leave->setObjectName(u"leaveButton"_s);
    m_leave->setProperty("destructive", true);
    m_leave->style()->polish(m_leave); // for the style sheet to see the property
    auto *cancel = buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    cancel->setDefault(true);
    layout->addWidget(buttons);
    cancel->setFocus();
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, [this, instances] {
        Q_EMIT leaveRequested(instances);
        accept();
    });
    Measures::resizeOnScreen(*this, mostCharactersWide);
}

void LeaveDialog::askForName()
{
    QLineEdit *name = addNameField(*qobject_cast<QBoxLayout *>(layout()), m_name);
    m_leave->setEnabled(false);
    connect(name, &QLineEdit::textChanged, this,
            [this](const QString &text) { m_leave->setEnabled(text.trimmed() == m_name); });
    name->setFocus();
}

} // namespace EtcdRegistry
