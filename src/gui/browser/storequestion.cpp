// SPDX-License-Identifier: MIT
#include "gui/browser/storequestion.h"

#include "cluster/connection.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"
#include "registryaccess.h"

#include <QCoreApplication>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>

namespace EtcdRegistry {

namespace {

struct StoreQuestionText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::StoreQuestion)
};

} // namespace

void chooseStore(Session &session, RegistryId registry, StoreQuestion question, QWidget *parent,
                 const std::function<void(std::optional<RegistryId>)> &next)
{
    Connection &target = RegistryAccess::connectionTo(session.registry(), registry);
    const QPointer<StoreChoice> choice = &target.storeChoice();
    if (choice->isSettled() || registry.api() != Api::V2 || !isNative(registry))
        return next(registry);
    // If it fails to open, so does the write, which reports the reason.
    target.open() | then(parent, [=](const Result<Cluster> &) {
        if (!choice || !choice->isMissing())
            return next(registry);
        const bool offersV3 = question == StoreQuestion::Either;
        auto *box =
            new QMessageBox(QMessageBox::NoIcon, StoreQuestionText::tr("Choose a store"),
                            StoreQuestionText::tr(
                                "This cluster requires authentication in v3, but v2 may be open."),
                            QMessageBox::Cancel, parent);
        box->setInformativeText(StoreQuestionText::tr(
            "v3 is protected, but npm's clients do not see it. v2 is the store that they "
            "use, and v3's authentication does not protect it.\n\nTo choose permanently, "
            "add api=v3 or api=v2 to the connection."));
        box->setAttribute(Qt::WA_DeleteOnClose);
        const QPushButton *v3 = offersV3 ? box->addButton(StoreQuestionText::tr("Write to v&3"),
                                                          QMessageBox::AcceptRole)
                                         : nullptr;
        const QPushButton *v2 =
            box->addButton(StoreQuestionText::tr("Write to v&2"), QMessageBox::AcceptRole);
        box->setDefaultButton(QMessageBox::Cancel);
        QObject::connect(box, &QDialog::finished, parent, [=] {
            if (choice && box->clickedButton() == v2) {
                choice->acceptV2();
                next(registry);
            } else if (choice && offersV3 && box->clickedButton() == v3) {
                next(RegistryId(Api::V3, registry.layout()));
            } else {
                next({});
            }
        });
        box->open();
    });
}

} // namespace EtcdRegistry
