// SPDX-License-Identifier: MIT
#include "gui/browser/commands.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/leavedialog.h"
#include "gui/browser/storequestion.h"
#include "gui/edit/editcommands.h"
#include "gui/widgets/exportdialog.h"
#include "gui/widgets/noticebar.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/compare/savesnapshot.h"
#include "model/edit/edittexts.h"
#include "model/health/review.h"
#include "model/join/copyas.h"
#include "model/join/joinlike.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"
#include "model/rows/weburls.h"
#include "model/session/batch.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "model/session/settings.h"
#include "process/freeport.h"
#include "registryaccess.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QGuiApplication>
#include <QLayout>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

Commands::Commands(Session &session, const Settings &settings, NoticeBar *notice, QWidget *window)
    : QObject(window)
    , m_session(session)
    , m_settings(settings)
    , m_stack(session.edits().undoStack())
    , m_notice(notice)
    , m_window(window)
    , m_undo(new NoticeBar(window, InstanceState::Late))
    , m_edits(new EditCommands(session, notice, window))
{
    m_edits->setParent(this);
    connect(m_edits, &EditCommands::done, this, &Commands::done);
    connect(m_edits, &EditCommands::moved, this, &Commands::joined);
    if (const QWidget *messages = notice->parentWidget(); messages && messages->layout())
        messages->layout()->addWidget(m_undo);
    connect(&m_stack, &UndoStack::pendingLeavesChanged, this, &Commands::showCountdown);
    connect(&m_stack, &UndoStack::leaveStarted, this, &Commands::followLeave);
}

constexpr qsizetype maxJoinDocument = 100'000; // layout time grows with the square of a line

void Commands::join(const Service &place, RegistryId registry)
{
    JoinDialog *dialog = makeJoinDialog(place, registry, 0);
    if (!dialog)
        return;
    const RegistryModel &model = m_session.model();
    QList<Instance> ours;
    for (const auto all = model.registrations(); const Registration &each : all) {
        const Instance now = model.instanceOf(each);
        // A drain may have removed the address.
        ours += now.isDrained ? plannedInstance(each.service, now.registry) : now;
    }
    const Scope scope{place.nameSpace, place.name.isEmpty() ? QString() : place.name,
                      registry.isNull() ? m_session.registries().own() : registry};
    const QList<Instance> candidates = m_joined + ours;
    const auto last =
        std::find_if(candidates.rbegin(), candidates.rend(), [&](const Instance &each) {
            return scope.contains(each) && each.document.size() <= maxJoinDocument;
        });
    if (last != candidates.rend())
        dialog->continueFrom(serviceLike(*last, model.connectionOf(registry)),
                             unusedPortFrom(*last, m_session.rows(), ours, &isPortTaken));
    dialog->open();
}

/// Returns null, and says why, if the dialog can't show the service.
JoinDialog *Commands::makeJoinDialog(Service prefilled, RegistryId registry, int port)
{
    if (prefilled.document.size() > maxJoinDocument || prefilled.name.size() > longestLine) {
        m_notice->show(tr("The document or name is too long to edit here. Save the document "
                          "to a file and register it with etcd-registry join --doc."),
                       tr("Copy document"), [document = prefilled.document] {
                           QGuiApplication::clipboard()->setText(
                               QString::fromUtf8(plainJson(document)));
                       });
        return nullptr;
    }
    auto *dialog = new JoinDialog(m_session.model().connectionOf(registry), m_window);
    const RegistryTitles titles(m_session.registries().joinable());
    for (const RegistryId each : titles.registries())
        dialog->addRegistry(titles.label(each), m_session.model().connectionOf(each));
    dialog->setCluster(m_session.writeGuard().title());
    dialog->setRegistered(m_session.rows());
    if (prefilled.hostname.isEmpty())
        prefilled.hostname = m_hostname;
    dialog->setTemplate(prefilled, port);
    const auto guard = [this, dialog] { dialog->setProduction(m_session.guards().isProduction); };
    connect(&m_session, &Session::guardsChanged, dialog, guard);
    guard();
    connect(dialog, &JoinDialog::joinRequested, this,
            [this, dialog](const QList<Service> &services, bool takeOver) {
                const auto proceed = [=, this](std::optional<RegistryId> chosen) {
                    if (!chosen)
                        return dialog->failed(tr("Cancelled. Nothing was changed."));
                    // The user has not seen what the other store has at this key.
                    confirmJoin(dialog, *chosen, services,
                                takeOver && *chosen == dialog->registry());
                };
                chooseStore(m_session, dialog->registry(), StoreQuestion::Either, dialog, proceed);
            });
    return dialog;
}

void Commands::confirmJoin(JoinDialog *dialog, RegistryId registry, const QList<Service> &services,
                           bool takeOver)
{
    if (!m_session.guards().isProduction)
        return join(dialog, registry, services, takeOver);
    const Instance first = plannedInstance(services.constFirst(), registry);
    ConfirmDialog::Content content{(services.size() == 1
                                        ? tr("Register %1 on %2?")
                                        : tr("Register %1 and the following ports on %2?"))
                                       .arg(instancesTitle({first}, m_session.edits().titles()),
                                            m_session.writeGuard().title()),
                                   tr("&Join"),
                                   {.warnings = {productionJoinWarning()}}};
    if (takeOver) {
        content.plan.warnings +=
            tr("This replaces the existing registration, and can't be undone.");
        content.plan.harm = Harm::Irreversible;
    }
    connect(ConfirmDialog::ask(m_session.writeGuard(), content, dialog,
                               [=, this] { join(dialog, registry, services, takeOver); }),
            &QDialog::rejected, dialog,
            [dialog] { dialog->failed(tr("Cancelled. Nothing was changed.")); });
}

void Commands::join(JoinDialog *dialog, RegistryId registry, const QList<Service> &services,
                    bool takeOver)
{
    QList<Service> asked = services;
    for (Service &service : asked)
        service.whenThere = WhenThere::Refuse;
    if (takeOver) // the user was asked about this one only
        asked.first().whenThere = WhenThere::TakeOver;
    const Batch *batch = m_session.model().join(
        asked, registry,
        dialog->leavesInPlace() ? RegistryModel::Upkeep::None : RegistryModel::Upkeep::Heartbeats,
        m_session.writeGuard().requiredConsent());
    connect(batch, &Batch::progressed, dialog, &JoinDialog::joined);
    connect(batch, &Batch::finished, this, [=, this, service = services.last()] {
        const Instance instance = plannedInstance(service, registry);
        m_joined.removeIf(
            [&](const Instance &each) { return ServiceId::of(each) == ServiceId::of(instance); });
        m_joined += instance;
        Q_EMIT joined(instance);
    });
    connect(batch, &Batch::failed, this,
            [=, this, dialog = QPointer(dialog)](const Error &error, int done) {
                if (!dialog)
                    return;
                if (error.code == Error::Code::Taken)
                    taken(dialog, registry, services[done], error);
                else if (error.code == Error::Code::PermissionDenied && !isNative(registry))
                    dialog->failed(tr("This user has no write permission for %1. Request access, "
                                      "or select another registry.")
                                       .arg(plainLine(layoutOf(registry).prefix(
                                           services[done].nameSpace, services[done].name))));
                else if (error.code == Error::Code::PermissionDenied && !(takeOver && done == 0))
                    dialog->taken(error.message(), 0); // perhaps only reading is not permitted
                else
                    dialog->failed(error.message());
            });
}

void Commands::taken(JoinDialog *dialog, RegistryId registry, const Service &service,
                     const Error &error)
{
    const Layout &layout = layoutOf(registry);
    const auto record = layout.encode(service);
    const auto row = std::ranges::find(m_session.rows(), InstanceId{registry, record->key},
                                       [](const Row &row) { return row.instance->id(); });
    const bool isListed = row != m_session.rows().end();
    const Instance wanted = plannedInstance(service, registry);
    dialog->taken(takenText(*record, isListed ? row->instance->document() : error.detail.toUtf8(),
                            isListed ? &*row : nullptr),
                  freePortLike(wanted, m_session.rows(), &isPortTaken));
}

bool Commands::refuseStripped(const QList<Instance> &instances)
{
    const bool isRefused = std::ranges::any_of(instances, &Instance::isStripped);
    if (isRefused)
        m_notice->show(tr("Cannot copy a lost instance that only the shared history knows, because "
                          "its other fields are not shared. Use the recorder's machine."),
                       {}, {});
    return isRefused;
}

void Commands::joinLike(const Instance &instance)
{
    if (refuseStripped({instance}))
        return;
    if (JoinDialog *dialog = makeJoinDialog(
            serviceLike(instance, m_session.model().connectionOf(instance.registry)),
            instance.registry, freePortLike(instance, m_session.rows(), &isPortTaken)))
        dialog->open();
}

void Commands::leave(const QList<Instance> &instances, const QString &groupName,
                     int hiddenInstances, bool asksAlways)
{
    if (instances.isEmpty())
        return;
    const auto proceed = [=, this, self = QPointer(this)](std::optional<RegistryId> chosen) {
        if (self && chosen)
            startLeave(instances, groupName, hiddenInstances,
                       asksAlways || m_settings.confirmLeaving.value());
    };
    const auto inV2 = std::ranges::find_if(instances, [](const Instance &each) {
        return each.api == Api::V2 && isNative(each.registry);
    });
    if (inV2 == instances.end())
        return proceed(RegistryId());
    chooseStore(m_session, inV2->registry, StoreQuestion::OnlyV2, m_window, proceed);
}

void Commands::startLeave(const QList<Instance> &selected, const QString &groupName,
                          int hiddenInstances, bool asksAlways)
{
    QList<Instance> instances = selected;
    const qsizetype spared = instances.removeIf(
        [](const Instance &each) { return !editRefusal(each.registry).isEmpty(); });
    if (instances.isEmpty())
        return m_notice->show(editRefusal(selected.value(0).registry), {}, {});
    const bool isProduction = m_session.guards().isProduction;
    const Consent consent = m_session.writeGuard().requiredConsent();
    const QSet<InstanceId> ours = m_session.model().ourInstances();
    const auto isOurs = [&](const Instance &instance) { return ours.contains(instance.id()); };
    const bool asks = isProduction || !groupName.isEmpty() || asksAlways || spared > 0;
    const bool waits = (isProduction || !asks) && !std::ranges::all_of(instances, isOurs);
    const auto proceed = [=, this] {
        waits ? m_stack.leaveSoon(instances, consent)
              : followLeave(m_session.model().leave(instances, consent), instances, consent);
    };
    if (!asks)
        return proceed();
    auto *dialog = new LeaveDialog(m_session, selected, m_window);
    dialog->requireName(groupName);
    dialog->setHiddenInstances(hiddenInstances);
    connect(dialog, &QDialog::accepted, this, proceed);
    dialog->open();
}

bool Commands::isLeaving() const
{
    return !m_stack.pendingLeaves().isEmpty() || !m_leaving.isEmpty();
}

void Commands::showCountdown()
{
    const QList<Instance> pending = m_stack.pendingLeaves();
    if (pending.isEmpty())
        return m_undo->dismiss();
    m_undo->show(tr("%1 will leave %2 in 5 seconds.")
                     .arg(instancesTitle(pending, m_session.edits().titles()),
                          m_session.writeGuard().title()),
                 tr("Undo"), [this] { m_stack.cancelPendingLeaves(); });
}

void Commands::followLeave(Batch *batch, const QList<Instance> &instances, Consent consent)
{
    constexpr int many = 20; // take long enough to be told of
    if (m_leaving.isEmpty()) // else it goes on to count them
        showCountdown();
    m_leaving.append(batch);
    const auto tell = [this, of = instances.size()](int done) {
        if (of < many || !m_stack.pendingLeaves().isEmpty()) // the countdown matters more
            return;
        m_undo->show(tr("Deleted %1 of %2 keys on %3.")
                         .arg(done)
                         .arg(of)
                         .arg(m_session.writeGuard().title()),
                     tr("&Stop"), [this] { keepTheRest(); });
    };
    const auto end = [this, batch](bool isDone) {
        const bool isStopped = !m_leaving.removeOne(batch);
        if (!isLeaving())
            m_undo->dismiss();
        Q_EMIT leavingEnded(isDone && !isStopped);
    };
    tell(0);
    connect(batch, &Batch::progressed, this, [this, tell](int done) {
        if (!m_undo->isHidden()) // else the user has seen enough of it
            tell(done);
    });
    connect(batch, &Batch::finished, this, [end] { end(true); });
    connect(batch, &Batch::failed, this, [=, this](const Error &error, int done) {
        // What was left already may have been registered again meanwhile, and is not touched.
        const bool isConflict = error.code == Error::Code::Conflict;
        m_notice->show(tr("%1 could not leave. %2")
                           .arg(instancesTitle(instances.mid(done), m_session.edits().titles()),
                                error.message()),
                       tr("Try again"),
                       [this, consent, isConflict, rest = instances.mid(done)]() mutable {
                           for (Instance &instance : rest) { // as they are shown now
                               if (const auto row = m_session.model().row(instance))
                                   instance = *row->instance;
                           }
                           // The harm may differ by now, or the key may be a successor's.
                           if (m_session.guards().isProduction || isConflict)
                               return startLeave(rest, {}, 0, true);
                           followLeave(m_session.model().leave(rest, consent), rest, consent);
                       });
        end(false);
    });
}

void Commands::keepTheRest()
{
    m_stack.cancelPendingLeaves();
    for (Batch *batch : std::exchange(m_leaving, {}))
        batch->stop();
}

void Commands::holdDeletions(bool isHeld)
{
    m_stack.holdCountdown(isHeld);
    for (Batch *batch : std::as_const(m_leaving))
        batch->setPaused(isHeld);
}

void Commands::whenLeft(const std::function<void()> &next)
{
    if (!isLeaving())
        return next();
    auto *box = new QMessageBox(
        QMessageBox::NoIcon, tr("Pending deletions"),
        tr("Some keys are still waiting to be deleted on %1.").arg(m_session.writeGuard().title()),
        QMessageBox::NoButton, m_window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    const QPushButton *all = box->addButton(tr("&Delete them"), QMessageBox::AcceptRole);
    const QPushButton *none = box->addButton(tr("&Keep them"), QMessageBox::DestructiveRole);
    box->setDefaultButton(box->addButton(tr("&Cancel"), QMessageBox::RejectRole));
    holdDeletions(true);
    connect(box, &QDialog::finished, this, [=, this] {
        holdDeletions(false);
        if (box->clickedButton() == none) {
            keepTheRest();
            next();
        } else if (box->clickedButton() == all) {
            m_stack.startPendingLeaves();
            if (m_leaving.isEmpty())
                return next();
            auto *answer = new QObject(this); // lives until the answer
            connect(this, &Commands::leavingEnded, answer, [=, this](bool isDone) {
                if (isDone && !m_leaving.isEmpty())
                    return;
                answer->deleteLater();
                if (isDone)
                    next();
            });
        }
    });
    box->open();
}

void Commands::copyAs(const CopyFormat &format, const QList<Row> &rows)
{
    if (refuseStripped(instancesOf(rows)))
        return;
    QStringList texts;
    for (const Row &row : rows) {
        const ConnectionString connection = RegistryAccess::withChosenPorts(
            m_session.registry(), m_session.model().connectionOf(row.instance->registry));
        texts.append(format.text(*row.instance, connection));
    }
    texts.removeAll(QString());
    if (texts.isEmpty())
        return m_notice->show(tr("Cannot copy this instance as a command: its value is not a JSON "
                                 "object, or its name is not a valid argument."),
                              tr("Copy documents"), [rows] {
                                  QStringList documents;
                                  for (const Row &row : rows)
                                      documents.append(documentToCopy(*row.instance));
                                  QGuiApplication::clipboard()->setText(documents.join(u'\n'));
                              });
    QGuiApplication::clipboard()->setText(texts.join(u'\n'));
    if (const QString warning = copyWarning(instancesOf(rows)); !warning.isEmpty())
        m_notice->show(tr("Copied. %1").arg(warning), {}, {});
}

void Commands::openUrls(const QList<Row> &rows)
{
    const QList<QUrl> urls = webUrls(rows);
    const QList<QUrl> some = urls.first(std::min<qsizetype>(urls.size(), mostAtOnce));
    const auto open = [some] {
        for (const QUrl &url : some)
            QDesktopServices::openUrl(url);
    };
    if (some.size() <= 1)
        return open();
    constexpr qsizetype longest = 80; // characters of each address
    QStringList addresses;
    for (const QUrl &url : some)
        addresses.append(plainText(url.toDisplayString(), longest));
    ask(tr("Open URL"),
        urls.size() > some.size()
            ? tr("Open the first %1 of %2 pages?").arg(some.size()).arg(urls.size())
            : tr("Open these %1 pages?").arg(some.size()),
        addresses.join(u'\n'), open);
}

void Commands::exportTable(const InstanceTable &table, const QString &name)
{
    InstanceTable withoutLost = table;
    const bool hasLost = withoutLost.rows.removeIf([this](const Row &row) {
        return row.state == InstanceState::Down
               && !rowsOfService(m_session.rows(), ServiceId::of(*row.instance)).empty();
    }) > 0;
    chooseExport(m_window, tr("Export instances"),
                 {tr("CSV (*.csv)"), tr("TSV (*.tsv)"), tr("JSON (*.json)"), snapshotFormat()},
                 name, hasLost ? tr("Include the lost instances of degraded services") : QString(),
                 [this, table, withoutLost](const QString &path, bool withLost) {
                     exportTo(path, withLost ? table : withoutLost);
                 });
}

void Commands::exportTo(const QString &path, const InstanceTable &table)
{
    const auto fail = [this, path, table](const QString &error) {
        m_notice->show(error, tr("Export &again..."), [this, path, table] {
            exportTable(table, QFileInfo(path).completeBaseName());
        });
    };
    if (path.endsWith(".jsonl"_L1, Qt::CaseInsensitive)) {
        QSet<InstanceId> shown;
        for (const Row &row : table.rows)
            shown += row.instance->id();
        saveSnapshot(m_session, path, shown)
            | then(this, [this, fail](const Result<SavedSnapshot> &saved) {
                  if (!saved)
                      fail(saved.error().message());
                  else if (saved->isComplete)
                      Q_EMIT done(saved->text);
                  else
                      m_notice->inform(saved->text, {}, {}, InstanceState::Late);
              });
        return;
    }
    const auto write = [path, table] { return exportInstances(path, table); };
    m_workers.run(write) | then(this, [this, path, table, fail](const QString &error) {
        if (!error.isEmpty())
            return fail(error);
        Q_EMIT done(
            tr("Exported %1 to %2.")
                .arg(instancesText(int(table.rows.size())), QDir::toNativeSeparators(path)));
    });
}

void Commands::ask(const QString &title, const QString &question, const QString &details,
                   const std::function<void()> &open)
{
    auto *box = new QMessageBox(QMessageBox::NoIcon, title, question,
                                QMessageBox::Open | QMessageBox::Cancel, m_window);
    box->setInformativeText(details);
    box->setDefaultButton(QMessageBox::Cancel);
    box->setAttribute(Qt::WA_DeleteOnClose);
    connect(box, &QDialog::finished, this, [open](int button) {
        if (button == QMessageBox::Open)
            open();
    });
    box->open();
}

} // namespace EtcdRegistry
