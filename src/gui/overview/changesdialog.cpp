// SPDX-License-Identifier: MIT
#include "gui/overview/changesdialog.h"

#include "gui/style/measures.h"
#include "gui/widgets/tableview.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QInputDialog>
#include <QLabel>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QList<ServiceId> changedIds(const QList<ServiceCounts> &services)
{
    QList<ServiceId> ids;
    for (const ServiceCounts &each : services)
        ids += each.id();
    return ids;
}

static QList<ColumnModel<ServiceCounts, ServiceId>::ColumnSpec> changeColumns()
{
    using Item = const ServiceCounts &;
    return {{.title = ChangesDialog::tr("Kind"),
             .text =
                 [](Item each) {
                     return each.counts.questions > 0 ? ChangesDialog::tr("Question")
                                                      : ChangesDialog::tr("Note");
                 },
             .format = ColumnFormat::fitted(10)},
            {.title = ChangesDialog::tr("Service"),
             .text = [](Item each) { return servicePath(each.id()); },
             .format = serviceFormat},
            {.title = ChangesDialog::tr("Registry"),
             .text = [](Item each) { return RegistryTitles().registry(each.registry); },
             .format = registryFormat},
            {.title = ChangesDialog::tr("Change"),
             .text = [](Item each) { return (shortageTexts(each) + noteTexts(each)).value(0); },
             .format = ColumnFormat::fitted(20)},
            {.title = ChangesDialog::tr("When"),
             .text =
                 [](Item each) {
                     return each.departed > 0 ? each.lastDeparture.bounds().text() : QString();
                 },
             .format = ColumnFormat::fitted(30),
             .number = [](Item each) { return each.lastDeparture.latest; }}};
}

ChangesDialog::ChangesDialog(Session &session, QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_model(changeColumns(), &ServiceCounts::id)
    , m_table(new TableView)
    , m_evidence(new QLabel)
    , m_expected(new QPushButton(tr("&Expected")))
    , m_optional(new QPushButton(tr("Comes and &goes")))
    , m_required(new QPushButton(tr("&Must run...")))
    , m_baseline(new QPushButton(tr("Use today as the &baseline")))
    , m_undo(new QPushButton(tr("&Undo")))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Changes"));
    m_table->setTable(m_model, u"changes"_s, tr("Changes"));
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_evidence->setTextFormat(Qt::PlainText);
    m_evidence->setWordWrap(true);
    m_evidence->setAlignment(Qt::AlignTop);
    m_evidence->setMinimumHeight(3 * fontMetrics().lineSpacing());
    m_expected->setToolTip(tr("Dismiss this change. Later ones count again."));
    m_optional->setToolTip(tr("Mark the service as optional: it may be absent."));
    m_required->setToolTip(tr("Set a minimum, below which the service raises an alarm."));
    m_baseline->setToolTip(tr("Dismiss every change in this list."));
    auto *close = new QPushButton(tr("Close"));

    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_evidence);
    for (const auto &row :
         {QList{m_expected, m_optional, m_required}, QList{m_baseline, m_undo, close}}) {
        auto *buttons = new QHBoxLayout;
        layout->addLayout(buttons);
        for (QPushButton *button : row) {
            button->setAutoDefault(false);
            buttons->addWidget(button);
        }
        buttons->insertStretch(row.endsWith(close) ? 2 : -1);
    }
    resize(Measures::characters(125), Measures::units(420));

    connect(m_expected, &QPushButton::clicked, this,
            [this] { m_session.answer(changedIds(selected())); });
    connect(m_optional, &QPushButton::clicked, this,
            [this] { m_session.answer(changedIds(selected()), Expectation{.isOptional = true}); });
    connect(m_required, &QPushButton::clicked, this, [this] {
        const QList<ServiceCounts> services = selected();
        askForMinimum(m_session, changedIds(services), services.value(0).inTraffic + 1, this);
    });
    connect(m_baseline, &QPushButton::clicked, this,
            [this] { m_session.answer(changedIds(m_model.items())); });
    connect(m_undo, &QPushButton::clicked, &session, &Session::undoAnswer);
    connect(close, &QPushButton::clicked, this, &QDialog::reject);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ChangesDialog::showSelection);
    connect(&session, &Session::updated, this, &ChangesDialog::refresh);
    connect(&session, &Session::answered, this, &ChangesDialog::showSelection);
    refresh();
    m_table->setCurrentIndex(m_model.index(0, 0));
}

QString ChangesDialog::summary(const RowsUpdate &update)
{
    QList<ServiceCounts> changes = changesOf(update);
    changes.removeIf([&](const ServiceCounts &each) {
        return each.counts.questions == 0
               && (update.counts.questions > 0 || each.lastDeparture.isExact()
                   || each.rule < Rule::Clean);
    });
    if (changes.isEmpty())
        return {};
    int gone = 0;
    int restarting = 0;
    EpochMs since = HealthClock::never;
    for (const ServiceCounts &each : std::as_const(changes)) {
        gone += each.inTraffic == 0 ? 1 : 0;
        restarting += each.inTraffic > 0 && each.restarts > 0 ? 1 : 0;
        since = std::min(since, each.lastDeparture.earliest);
    }
    QStringList parts;
    const auto add = [&parts](qsizetype count, const QString &one, const QString &several) {
        if (count > 0)
            parts += count == 1 ? one : several.arg(count);
    };
    add(gone, tr("1 service is gone"), tr("%L1 services are gone"));
    add(changes.size() - gone - restarting, tr("1 service is smaller"),
        tr("%L1 services are smaller"));
    add(restarting, tr("1 service is restarting"), tr("%L1 services are restarting"));
    QString text =
        since == 0
            ? tr("%1.").arg(parts.join(tr(", ")))
            : tr("Since %1: %2.").arg(recentTimeText(storedTime(since)), parts.join(tr(", ")));
    if (update.counts.questions == 0)
        return tr("%1 Nothing points to a failure.").arg(text);
    for (const Cause &cause : update.causes) {
        if (!cause.isConfirmed && cause.kind != Cause::Kind::Restarts)
            return tr("%1.").arg(cause.evidence()) + u'\n' + text;
    }
    return text;
}

QList<ServiceCounts> ChangesDialog::selected() const
{
    QList<ServiceCounts> services;
    for (const QModelIndexList rows = m_table->selectionModel()->selectedRows();
         const QModelIndex &index : rows)
        services += m_model.at(index.row());
    return services;
}

void ChangesDialog::refresh()
{
    m_model.setRows(changesOf(*m_session.update()));
    showSelection();
}

void ChangesDialog::showSelection()
{
    const QList<ServiceCounts> services = selected();
    const bool isFromFile = std::ranges::any_of(
        services, [](const ServiceCounts &each) { return each.expectation.isFromFile; });
    m_evidence->setText(services.size() == 1 ? evidenceText(services.first())
                        : m_model.items().isEmpty()
                            ? tr("No change needs an answer.")
                            : tr("Select a change to see what is known about it."));
    m_expected->setEnabled(!services.isEmpty());
    m_optional->setEnabled(!services.isEmpty() && !isFromFile);
    m_required->setEnabled(!services.isEmpty() && !isFromFile);
    m_baseline->setEnabled(!m_model.items().isEmpty());
    m_undo->setEnabled(m_session.canUndoAnswer());
}

void askForMinimum(Session &session, const QList<ServiceId> &services, int initial, QWidget *parent)
{
    constexpr int maxNameLength = 40;
    QStringList names;
    for (const ServiceId &id : services)
        names += id.name;
    auto *dialog = new QInputDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(ChangesDialog::tr("Minimum instances"));
    dialog->setLabelText(
        ChangesDialog::tr("&Minimum for %1 (0 for none).\nIf fewer instances receive traffic, "
                          "the service is degraded.")
            .arg(plainText(names.join(u", "), maxNameLength).replace(u'&', u"&&"_s)));
    dialog->findChild<QLabel *>()->setTextFormat(Qt::PlainText);
    dialog->setIntRange(0, Expectation::maxMinimum);
    dialog->setIntValue(initial);
    dialog->setOkButtonText(ChangesDialog::tr("&Set minimum"));
    QObject::connect(
        dialog, &QInputDialog::intValueSelected, &session,
        [&session, services](int minimum) { session.answer(services, Expectation{minimum}); });
    dialog->open();
}

} // namespace EtcdRegistry
