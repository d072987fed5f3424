// SPDX-License-Identifier: MIT
#include "gui/connections/testdialog.h"

#include "base/plaintext.h"
#include "gui/page/secretdialog.h"
#include "gui/style/measures.h"
#include "gui/widgets/rowdelegate.h"
#include "model/connections/sessionsecrets.h"
#include "model/facts/connectionfacts.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QPainter>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int stepCount = int(ConnectionTest::Step::Write) + 1;

namespace {

/// Wraps the result of a step instead of eliding it.
class ResultDelegate : public RowDelegate
{
public:
    explicit ResultDelegate(QTreeWidget *view)
        : RowDelegate(view)
        , m_view(view)
    {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        const int width = m_view->columnWidth(index.column()) - 2 * Measures::cellPadding();
        const QFontMetrics metrics(option.font);
        const QRect text = metrics.boundingRect(0, 0, width, 0, flags, index.data().toString());
        return {0, Measures::rowHeight() + text.height() - metrics.height()};
    }

protected:
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &,
                   const QModelIndex &index) const override
    {
        painter.drawText(rect, flags, index.data().toString());
    }

private:
    static constexpr int flags = int(Qt::AlignVCenter) | int(Qt::TextWordWrap);
    const QTreeWidget *m_view;
};

ConnectionString withSecrets(ConnectionString connection, std::shared_ptr<Credentials> secrets)
{
    connection.credentials = std::move(secrets);
    return connection;
}

} // namespace

TestDialog::TestDialog(const ConnectionString &connection, QWidget *parent,
                       const std::shared_ptr<TypedSecrets> &typed, const QString &profile)
    : QDialog(parent)
    , m_steps(new QTreeWidget)
    , m_result(new FieldMessage)
    , m_secrets(typed->secretsFor(connection, profile))
    , m_test(withSecrets(connection, m_secrets))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Connection test: %1").arg(plainLine(clusterName(connection))));
    m_steps->setHeaderLabels({tr("Step"), tr("Result"), tr("Duration")});
    m_steps->setAccessibleName(tr("Steps"));
    m_steps->setRootIsDecorated(false);
    m_steps->setSelectionMode(QAbstractItemView::NoSelection);
    m_steps->setItemDelegate(new RowDelegate(m_steps));
    m_steps->setItemDelegateForColumn(1, new ResultDelegate(m_steps));
    m_steps->header()->setStretchLastSection(false);
    m_steps->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_steps->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    m_steps->header()->setSectionResizeMode(2, QHeaderView::ResizeToContents);
    m_steps->ensurePolished(); // so that frameWidth() is right
    fitSteps();
    connect(m_steps->header(), &QHeaderView::sectionResized, this, &TestDialog::fitSteps,
            Qt::QueuedConnection);
    m_result->setHelp(tr("The test changes nothing on the cluster."));

    auto *buttons = new QDialogButtonBox;
    buttons->addButton(tr("&Close"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(m_steps);
    layout->addWidget(m_result);
    layout->addStretch();
    layout->addWidget(buttons);
    Measures::resizeOnScreen(*this, 84);

    // Queued, because the test starts before the dialog is shown.
    connect(m_secrets.get(), &SessionSecrets::wanted, this, &TestDialog::prompt,
            Qt::QueuedConnection);
    connect(&m_test, &ConnectionTest::stepped, this,
            [=, this](const ConnectionTest::Outcome &step) {
                if (step.step == ConnectionTest::Step::Read && !step.error)
                    typed->remember(withSecrets(connection, m_secrets));
                add(step);
            });
    connect(&m_test, &ConnectionTest::finished, this, [this](bool works) {
        if (works && m_warnings.isEmpty())
            m_result->setHelp(tr("The connection works. Nothing on the cluster was changed."));
        else if (works)
            m_result->say(FieldMessage::Kind::Warning,
                          tr("The connection works, but not through every node.\n%1")
                              .arg(m_warnings.join(u'\n')));
        fitSteps();
        Q_EMIT tested(m_result->kind(), works ? m_test.summary() : m_result->text());
    });
    m_test.start();
}

void TestDialog::add(const ConnectionTest::Outcome &outcome)
{
    const QString result = outcome.error            ? tr("failed")
                           : outcome.told.isEmpty() ? tr("yes")
                                                    : plainLine(outcome.told);
    new QTreeWidgetItem(m_steps, {ConnectionTest::nameOf(outcome.step), result,
                                  tr("%1 ms").arg(outcome.took.count())});
    for (const Error &warning : outcome.warnings)
        m_warnings.append(warning.message());
    if (outcome.error)
        m_result->say(FieldMessage::Kind::Error, outcome.error->message());
    fitSteps();
}

void TestDialog::fitSteps()
{
    m_steps->doItemsLayout();
    int height = 0;
    for (int row = 0; row < m_steps->topLevelItemCount(); ++row)
        height += m_steps->visualItemRect(m_steps->topLevelItem(row)).height();
    m_steps->setFixedHeight(m_steps->header()->sizeHint().height() + 2 * m_steps->frameWidth()
                            + std::max(height, stepCount * Measures::rowHeight()));
    if (isVisible() && hasHeightForWidth())
        resize(width(), std::max(this->height(), heightForWidth(width())));
}

void TestDialog::prompt(Credentials::Secret secret)
{
    auto *question = new SecretDialog({.question = windowTitle(),
                                       .isPassphrase = secret == Credentials::Secret::Passphrase,
                                       .warning = m_secrets->keychainProblem()},
                                      isVisible() ? this : parentWidget());
    connect(this, &QObject::destroyed, question, &QObject::deleteLater);
    connect(question, &SecretDialog::answered, this, [this, secret](const QString &text) {
        m_test.restartTimer();
        m_secrets->answer(secret, text);
    });
    question->open();
}

} // namespace EtcdRegistry
