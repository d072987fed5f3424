// SPDX-License-Identifier: MIT
#include "gui/keys/keycommands.h"

#include "gui/edit/editdialog.h"
#include "gui/keys/newkeydialog.h"
#include "gui/keys/removaldialog.h"
#include "model/edit/editplan.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

namespace EtcdRegistry {

KeyCommands::KeyCommands(ClusterKeys &keys, QWidget &page, std::function<QString()> clusterName)
    : m_keys(keys)
    , m_page(page)
    , m_clusterName(std::move(clusterName))
{}

void KeyCommands::create(Api api, const QString &prefix)
{
    auto *dialog = new NewKeyDialog(m_keys, api, prefix, &m_page);
    connect(dialog, &NewKeyDialog::keyChosen, this,
            [this, api](const QString &key) { edit(api, {.key = key}); });
    dialog->open();
}

void KeyCommands::edit(Api api, const Entry &seen)
{
    const auto current = std::make_shared<Entry>(seen); // follows each conflict
    const bool isNew = seen.modRevision == 0;
    auto *dialog =
        new EditDialog((isNew ? tr("New key on %1") : tr("Edit key on %1")).arg(m_clusterName()),
                       keyLine(seen.key), seen.value, &m_page);
    if (isNew)
        dialog->allowUnchanged();
    else if (const auto instance = KeyOwners::instanceOf(seen, m_keys.owners(api).of(seen)))
        dialog->setNote(editConsequence(*instance));
    else if (seen.hasTtl)
        dialog->setNote(api == Api::V2 ? tr("The key keeps its remaining TTL.")
                                       : tr("The key stays on its lease."));
    dialog->setValidator([this, api, current](const QByteArray &value) {
        return m_keys.checkValue(api, *current, value);
    });
    dialog->setAdviser([this, api, current](const QByteArray &value) {
        Entry written = *current;
        written.value = value;
        const auto instance = KeyOwners::instanceOf(*current, m_keys.owners(api).of(written));
        return instance ? editWarnings(*instance, value, m_keys.session().rows()).join(u' ')
                        : QString();
    });
    const auto showGuards = [this, dialog] {
        dialog->setProduction(m_keys.session().guards().isProduction);
    };
    connect(&m_keys.session(), &Session::guardsChanged, dialog, showGuards);
    showGuards();

    const auto answer = [this, dialog, current](const Result<Swapped> &result) {
        if (!result)
            return dialog->failed(result.error().message());
        if (result->outcome == Swapped::Outcome::Done) {
            Q_EMIT done(tr("Saved %1.").arg(keyLine(current->key)));
            return dialog->accept();
        }
        if (!result->current)
            return dialog->failed(tr("Nothing was saved, because the key has expired or was "
                                     "deleted. It is not created again."));
        *current = *result->current;
        dialog->conflicted(current->value);
    };
    connect(dialog, &EditDialog::saveRequested, this,
            [this, dialog, api, current, answer](const QByteArray &, const QByteArray &value) {
                m_keys.write(api, *current, value, m_keys.session().writeGuard().requiredConsent())
                    | then(dialog, answer);
            });
    dialog->open();
}

void KeyCommands::remove(const Removal::Target &target)
{
    auto *dialog = new RemovalDialog(m_keys, target, m_clusterName(), &m_page);
    connect(dialog, &QDialog::accepted, this,
            [this, dialog] { Q_EMIT done(dialog->removal().message()); });
    dialog->open();
}

} // namespace EtcdRegistry
