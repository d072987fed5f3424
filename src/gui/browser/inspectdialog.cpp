// SPDX-License-Identifier: MIT
#include "gui/browser/inspectdialog.h"

#include "base/plaintext.h"
#include "gui/browser/detailspanel.h"
#include "gui/style/measures.h"
#include "ui_inspectdialog.h"

#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

InspectDialog::InspectDialog(Session &session, const Row &row, QWidget *parent)
    : QDialog(parent)
    , m_id(row.instance->id())
    , m_details(new DetailsPanel(session))
{
    constexpr qsizetype maxTitleLength = 120;
    Ui::InspectDialog ui;
    ui.setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    ui.outer->insertWidget(0, m_details, 1);
    m_details->hideCloseButton();
    m_details->setRow(row);
    setWindowTitle(
        tr("Inspect %1")
            .arg(plainText(row.instance->service + u' ' + row.instance->host(), maxTitleLength))
            .trimmed()
            .replace(u"[*]"_s, u"[*][*]"_s)); // escapes Qt's placeholder
    QPushButton *close = ui.buttons->button(QDialogButtonBox::Close);
    close->setText(tr("&Close"));
    close->setDefault(true);
    close->setFocus();
    connect(ui.buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

} // namespace EtcdRegistry
