// SPDX-License-Identifier: MIT
#include "gui/browser/inspectdialog.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "model/base/timetext.h"
#include "model/facts/instancefacts.h"
#include "model/join/copyas.h"
#include "ui_inspectdialog.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QPushButton>
#include <QToolTip>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr qsizetype longestTitle = 120;

/// Facts that need more height scroll, so that the dialog fits a small screen.
int mostFactsHeight()
{
    return Measures::units(360);
}

} // namespace

InspectDialog::InspectDialog(const Row &row, Now now, QWidget *parent)
    : QDialog(parent)
    , m_ui(std::make_unique<Ui::InspectDialog>())
    , m_now(std::move(now))
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    setModal(false);
    // The facts get the height that they need, and the document takes the rest.
    connect(m_ui->facts->document()->documentLayout(),
            &QAbstractTextDocumentLayout::documentSizeChanged, m_ui->facts,
            [facts = m_ui->facts](const QSizeF &size) {
                facts->setFixedHeight(std::min(facts->heightFor(size), mostFactsHeight()));
            });
    QPushButton *close = m_ui->buttons->button(QDialogButtonBox::Close);
    close->setDefault(true);
    close->setFocus();

    const auto addCopyButton = [this](QString (*text)(const Instance &)) {
        auto *button = m_ui->buttons->addButton(QString(), QDialogButtonBox::ActionRole);
        connect(button, &QPushButton::clicked, this, [this, button, text] {
            QGuiApplication::clipboard()->setText(text(*m_row.instance));
            QToolTip::showText(button->mapToGlobal(QPoint()), tr("Copied"), button);
        });
        return button;
    };
    m_copyDocument = addCopyButton(&documentToCopy);
    m_copyKey = addCopyButton(&keyToCopy);
    m_copyUrl = addCopyButton(&urlToCopy);
    m_copyUrl->setEnabled(!row.instance->url().isEmpty());
    connect(m_ui->buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    m_clock.setInterval(200ms);
    connect(&m_clock, &QTimer::timeout, this, &InspectDialog::refresh);
    setRow(row);
    setTexts();
}

InspectDialog::~InspectDialog() = default;

void InspectDialog::setTexts()
{
    m_ui->document->setAccessibleName(tr("Document"));
    m_ui->facts->setAccessibleName(tr("Properties"));
    m_ui->buttons->button(QDialogButtonBox::Close)->setText(tr("&Close"));
    m_copyDocument->setText(tr("Copy &document"));
    m_copyKey->setText(tr("Copy &key"));
    m_copyUrl->setText(tr("Copy &URL"));
    refresh();
}

void InspectDialog::setRow(const std::optional<Row> &row)
{
    m_ui->state->setVisible(row.has_value());
    if (!row) {
        if (m_row.state == InstanceState::Down) // it had gone before it was inspected
            m_ui->gone->say(FieldMessage::Kind::Warning, stateSentence(m_row, {}, {}));
        else if (m_clock.isActive())
            m_ui->gone->say(FieldMessage::Kind::Warning,
                            tr("Left or expired at %1. Showing last known value.")
                                .arg(clockText(QDateTime::currentDateTime())));
        m_clock.stop();
        return;
    }
    m_row = *row;
    m_ui->gone->clear();
    m_ui->document->setDocument(m_row.instance->document());
    refresh();
    m_clock.start();
}

void InspectDialog::refresh()
{
    const Instance &instance = *m_row.instance;
    const QString service = plainText(instance.service, longestTitle);
    const QString title = instance.host.isEmpty()
                              ? service
                              : tr("%1 on %2").arg(service, plainText(instance.host, longestTitle));
    setWindowTitle(QString(title).replace(u"[*]"_s, u"[*][*]"_s)); // escapes Qt's placeholder
    const auto now = m_now();
    m_ui->state->setSign(m_silentSince ? std::nullopt : std::optional(m_row.state));
    m_ui->state->setText(stateSentence(m_row, now, m_silentSince));
    m_ui->facts->setFacts(instanceFacts(instance, now, m_silentSince.has_value()));
}

} // namespace EtcdRegistry
