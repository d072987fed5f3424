// SPDX-License-Identifier: MIT
#include "gui/compare/comparewindow.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/compare/differencetables.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/exportdialog.h"
#include "gui/widgets/fieldmessage.h"
#include "model/base/savefile.h"
#include "model/base/timetext.h"
#include "model/compare/comparisontext.h"
#include "model/compare/savesnapshot.h"
#include "model/session/session.h"

#include <QCheckBox>
#include <QClipboard>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QStackedWidget>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

CompareWindow::CompareWindow(QWidget *parent)
    : QDialog(parent, Qt::Window)
    , m_pickers{new SourcePicker(sideLetter(0), this), new SourcePicker(sideLetter(1), this)}
    , m_ignoresAddresses(new QCheckBox(tr("&Ignore addresses and IDs"), this))
    , m_ignoredFields(new QLineEdit(this))
    , m_summary(new SignLabel(this))
    , m_remarks(new FieldMessage(this))
    , m_pages(new QStackedWidget(this))
    , m_empty(new EmptyState(this))
    , m_snapshot(m_empty->addButton(tr("Save a sna&pshot...")))
    , m_tables(new DifferenceTables(this))
    , m_outcome(new FieldMessage(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Compare"));
    m_summary->setObjectName(u"summary"_s);
    m_summary->setProperty("headline", true);
    m_remarks->setObjectName(u"remarks"_s);
    m_outcome->setObjectName(u"outcome"_s);
    m_snapshot->setObjectName(u"snapshotButton"_s);
    m_snapshot->setAutoDefault(false);
    m_empty->setFocusProxy(nullptr); // Tab would get stuck on the button while that is hidden
    connect(m_snapshot, &QPushButton::clicked, this, &CompareWindow::takeSnapshot);
    m_pages->addWidget(m_empty);
    m_pages->addWidget(m_tables);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addLayout(makeForm());
    layout->addWidget(m_summary);
    layout->addWidget(m_remarks);
    layout->addWidget(m_pages, 1);
    layout->addWidget(m_outcome);
    layout->addWidget(makeButtons());
    Measures::resizeOnScreen(*this, QSize(Measures::units(1000), Measures::units(680)));
    refresh();
}

QLayout *CompareWindow::makeForm()
{
    auto *form = new QGridLayout;
    for (const size_t side : {0U, 1U}) {
        auto *label = new QLabel(u'&' + sideLetter(side), this);
        label->setBuddy(m_pickers[side]->firstField());
        label->setMinimumHeight(m_pickers[side]->firstField()->sizeHint().height());
        form->addWidget(label, int(side), 0, Qt::AlignTop);
        form->addWidget(m_pickers[side], int(side), 1);
        connect(m_pickers[side], &SourcePicker::changed, this, &CompareWindow::refresh);
    }
    auto *swap = new QPushButton(tr("&Swap"), this);
    swap->setObjectName(u"swapButton"_s);
    swap->setAutoDefault(false);
    connect(swap, &QPushButton::clicked, this, [this] {
        const SourcePicker::Choice a = m_pickers[0]->choice(), b = m_pickers[1]->choice();
        choose(b, a);
    });
    setTabOrder(m_pickers[1]->findChild<QWidget *>(u"scope"_s), swap);
    form->addWidget(swap, 0, 2, 2, 1);

    m_ignoresAddresses->setObjectName(u"ignoresAddresses"_s);
    m_ignoresAddresses->setChecked(true);
    connect(m_ignoresAddresses, &QCheckBox::clicked, this, [this](bool ignores) {
        m_options.includesAddresses = !ignores;
        refresh();
    });
    m_ignoredFields->setObjectName(u"ignoredFields"_s);
    m_ignoredFields->setPlaceholderText(tr("e.g. startedAt, metadata.zone"));
    connect(m_ignoredFields, &QLineEdit::editingFinished, this, [this] {
        static const QRegularExpression separator(u"\\s*,\\s*"_s);
        const QStringList fields =
            m_ignoredFields->text().trimmed().split(separator, Qt::SkipEmptyParts);
        if (std::exchange(m_options.ignoredFields, fields) != fields)
            refresh();
    });
    auto *fieldsLabel = new QLabel(tr("Ignore &fields"), this);
    fieldsLabel->setBuddy(m_ignoredFields);
    auto *options = new QHBoxLayout;
    options->addWidget(m_ignoresAddresses);
    options->addSpacing(Measures::wideGap());
    options->addWidget(fieldsLabel);
    options->addWidget(m_ignoredFields, 1);
    form->addLayout(options, 2, 1);
    form->setColumnStretch(1, 1);
    return form;
}

QWidget *CompareWindow::makeButtons()
{
    auto *buttons = new QDialogButtonBox(this);
    const auto add = [&](const QString &text, const QString &name, auto slot) {
        QPushButton *button = buttons->addButton(text, QDialogButtonBox::ActionRole);
        button->setObjectName(name);
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, slot);
        return button;
    };
    // The default, so that Enter in a field does not close the window.
    add(tr("&Refresh"), u"refreshButton"_s, &CompareWindow::refresh)->setDefault(true);
    m_copy = add(tr("C&opy as Markdown"), u"copyButton"_s, [this] {
        if (!m_comparison)
            return;
        QGuiApplication::clipboard()->setText(markdownOf(*m_comparison));
        m_outcome->say(FieldMessage::Kind::Help, tr("Copied the comparison."));
    });
    m_export = add(tr("&Export..."), u"exportButton"_s, [this] {
        chooseExport(this, tr("Export the comparison"),
                     {tr("Markdown (*.md)"), tr("JSON (*.json)")}, u"comparison"_s,
                     [this](const QString &path) { exportTo(path); });
    });
    buttons->addButton(tr("&Close"), QDialogButtonBox::RejectRole)->setAutoDefault(false);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    return buttons;
}

void CompareWindow::setTabs(const QList<CompareTab> &tabs)
{
    const bool keepsA = m_pickers[0]->setTabs(tabs), keepsB = m_pickers[1]->setTabs(tabs);
    if (!keepsA || !keepsB)
        refresh();
}

void CompareWindow::choose(const SourcePicker::Choice &a, const SourcePicker::Choice &b)
{
    m_pickers[0]->setChoice(a);
    m_pickers[1]->setChoice(b);
    refresh();
}

void CompareWindow::chooseLastSnapshot(const CompareTab &tab)
{
    if (const QString path = tab.session ? tab.session->lastSnapshot() : QString(); !path.isEmpty())
        choose({.text = path}, {.kind = SourcePicker::Kind::Live, .tab = tab});
}

/// The tab of one side, while the other waits for a file.
CompareTab CompareWindow::tabWithoutFile() const
{
    const SourcePicker::Choice &a = m_pickers[0]->choice(), &b = m_pickers[1]->choice();
    return a.kind == SourcePicker::Kind::File   ? b.tab
           : b.kind == SourcePicker::Kind::File ? a.tab
                                                : CompareTab();
}

void CompareWindow::takeSnapshot()
{
    const CompareTab tab = tabWithoutFile();
    const auto show = [this, tab](const Result<SavedSnapshot> &saved) {
        if (!saved)
            return m_outcome->say(FieldMessage::Kind::Error, saved.error().message());
        chooseLastSnapshot(tab);
        m_outcome->say(saved->isComplete ? FieldMessage::Kind::Help : FieldMessage::Kind::Warning,
                       saved->text);
    };
    chooseSnapshotFile(this, tab.name, [this, tab, show](const QString &path) {
        if (tab.session)
            saveSnapshot(*tab.session, path) | then(this, show);
    });
}

void CompareWindow::refresh()
{
    const int run = ++m_run;
    m_liveSides = std::make_unique<QObject>();
    QList<QFuture<Result<CompareSide>>> sides;
    for (SourcePicker *picker : m_pickers) {
        const CompareSource source = picker->source();
        if (!source)
            continue;
        if (const SourcePicker::Choice &choice = picker->choice();
            choice.kind == SourcePicker::Kind::Live && choice.tab.session)
            connect(&choice.tab.session->model(), &RegistryModel::updated, m_liveSides.get(),
                    [this](const RowsUpdatePtr &update) { noteUpdate(*update); });
        sides.append(source(m_workers));
        sides.constLast() | then(this, [this, run, picker](const Result<CompareSide> &side) {
            if (run == m_run)
                picker->showRead(side);
        });
    }
    if (sides.size() < 2) {
        showNothing(tr("Choose what to compare"),
                    tr("Each side is an open cluster, now or earlier, or a snapshot file. Save a "
                       "snapshot now, and compare with it later to see what has changed."));
        return m_snapshot->setVisible(!tabWithoutFile().session.isNull());
    }
    showNothing(tr("Comparing..."), {});
    whenAll(sides, this) | then(this, [this, run](const QList<Result<CompareSide>> &read) {
        if (run == m_run)
            compareSides(read);
    });
}

void CompareWindow::compareSides(const QList<Result<CompareSide>> &sides)
{
    if (!sides[0] || !sides[1]) {
        return showNothing(tr("Nothing was compared"),
                           tr("A side can't be read. The reason is shown under its source."));
    }
    m_workers.run([a = narrowed(*sides[0], m_pickers[0]->choice().scope),
                   b = narrowed(*sides[1], m_pickers[1]->choice().scope), options = m_options] {
        return compare(a, b, options);
    }) | then(this, [this, run = m_run](const Comparison &comparison) {
        if (run == m_run)
            showComparison(comparison);
    });
}

void CompareWindow::showNothing(const QString &title, const QString &hint)
{
    m_comparison.reset();
    m_summary->hide();
    m_snapshot->hide();
    m_remarks->clear();
    m_outcome->clear();
    m_empty->setText(title, hint);
    m_pages->setCurrentWidget(m_empty);
    m_copy->setEnabled(false);
    m_export->setEnabled(false);
}

/// Changed documents do not count, as some change at every heartbeat.
void CompareWindow::noteUpdate(const RowsUpdate &update)
{
    if (!m_comparison || !update.movesRows())
        return;
    m_summary->setSign(InstanceState::Unchecked);
    m_outcome->say(FieldMessage::Kind::Warning,
                   tr("Instances have joined or left since this comparison. Press Refresh."));
}

void CompareWindow::showComparison(const Comparison &comparison)
{
    m_comparison = comparison;
    m_ignoresAddresses->setChecked(!comparison.comparesAddresses());
    m_summary->setText(headlineText(comparison));
    m_summary->setSign(comparison.isEqual()      ? InstanceState::Alive
                       : comparison.isComplete() ? InstanceState::Late
                                                 : InstanceState::Unchecked);
    m_summary->show();
    const QStringList remarks =
        gapTexts(comparison) + comparison.notes
        << tr("Compared at %1.").arg(recentTimeText(QDateTime::currentDateTime()));
    m_remarks->say(comparison.isComplete() ? FieldMessage::Kind::Help : FieldMessage::Kind::Warning,
                   plainLines(remarks.join(u'\n'), longestTip));
    Comparison shown = comparison; // exports keep the date of a moment that is today
    for (QString &title : shown.titles)
        title = withoutToday(title);
    m_tables->setComparison(shown);
    if (comparison.isEqual())
        m_empty->setText(tr("No differences"), addressRuleText(comparison));
    else
        m_empty->setText(tr("Incomplete"), tr("What is missing or out of date may differ."));
    m_pages->setCurrentWidget(comparison.services.isEmpty() ? static_cast<QWidget *>(m_empty)
                                                            : m_tables);
    m_copy->setEnabled(true);
    m_export->setEnabled(true);
}

void CompareWindow::exportTo(const QString &path)
{
    if (!m_comparison)
        return m_outcome->say(FieldMessage::Kind::Error, tr("There is no comparison to export."));
    m_workers.run([path, comparison = *m_comparison] {
        const bool isJson = path.endsWith(".json"_L1, Qt::CaseInsensitive);
        return saveFile(path, isJson ? jsonOf(comparison) : markdownOf(comparison).toUtf8());
    }) | then(this, [this, path](const QString &error) {
        if (error.isEmpty())
            m_outcome->say(FieldMessage::Kind::Help, tr("Exported to %1.").arg(plainLine(path)));
        else
            m_outcome->say(FieldMessage::Kind::Error, error);
    });
}

} // namespace EtcdRegistry
