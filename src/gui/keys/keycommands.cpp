// SPDX-License-Identifier: MIT
#include "gui/keys/keycommands.h"

#include "gui/document/inspectdialog.h"
#include "gui/keys/newkeydialog.h"
#include "gui/keys/removaldialog.h"
#include "gui/keys/restoredialog.h"
#include "model/document/documentsource.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

namespace EtcdRegistry {

KeyCommands::KeyCommands(ClusterKeys &keys, QWidget &page)
    : m_keys(keys)
    , m_page(page)
{}

void KeyCommands::create(Api api, const QString &prefix)
{
    auto *dialog = new NewKeyDialog(m_keys, api, prefix, &m_page);
    connect(dialog, &NewKeyDialog::keyChosen, this,
            [this, api](const QString &key) { edit(api, {.key = key}); });
    dialog->open();
}

void KeyCommands::edit(Api api, const Entry &seen, const Entry *earlier)
{
    const auto current = std::make_shared<Entry>(seen); // follows each conflict
    const bool isNew = seen.modRevision == 0;
    const WriteGuard &guard = m_keys.session().writeGuard();
    auto *dialog = new InspectDialog(
        m_keys.session(), (isNew ? tr("New key on %1") : tr("Edit key on %1")).arg(guard.title()),
        keyLine(seen.key), &m_page);
    const auto preview = [this, api, current](const QByteArray &value) {
        return EditPreview{.fault = m_keys.checkValue(api, *current, value),
                           .warnings = m_keys.preview(api, *current, value).warnings};
    };
    const auto instance = KeyOwners::instanceOf(seen, m_keys.owners(api).of(seen));
    QString note;
    if (instance && !isNew)
        note = editConsequence(*instance,
                               m_keys.session().model().ourInstances().contains(instance->id()));
    else if (seen.hasTtl)
        note = api == Api::V2 ? tr("The key keeps its remaining TTL.")
                              : tr("The key stays on its lease.");
    if (earlier)
        note.prepend(tr("You started from revision %1. Saving replaces revision %2.")
                         .arg(earlier->modRevision)
                         .arg(seen.modRevision)
                     + u' ');
    dialog->startEditing(seen.value, {preview, note.trimmed(), isNew, instance && !isNew,
                                      earlier ? std::optional(earlier->value) : std::nullopt,
                                      secretNameOf(seen.key)});

    const auto answer = [this, api, dialog, current](const Result<Swapped> &result) {
        if (!result)
            return dialog->failed(result.error().message());
        if (result->outcome == Swapped::Outcome::Done) {
            Q_EMIT done(tr("Saved %1.").arg(keyLine(current->key)));
            return dialog->saved();
        }
        if (!result->current)
            return dialog->failed(tr("Nothing was saved, because the key has expired or was "
                                     "deleted. It is not created again."));
        // The editor would show that value without a mask.
        if (const QString refusal = m_keys.owners(api).of(*result->current).refusal();
            !refusal.isEmpty())
            return dialog->failed(refusal);
        *current = *result->current;
        dialog->conflicted(current->value);
    };
    connect(dialog, &InspectDialog::saveRequested, this,
            [=, this, guard = &guard](const QByteArray &value) {
                const auto write = [=, this, consent = guard->requiredConsent()] {
                    m_keys.write(api, *current, value, consent) | then(dialog, answer);
                };
                ConfirmDialog::askInProduction(
                    *guard,
                    {tr("Save %1 on %2?").arg(keyLine(current->key), guard->title()), tr("&Save"),
                     m_keys.preview(api, *current, value)},
                    dialog, write);
            });
    dialog->open();
}

void KeyCommands::restore(Api api, const Entry &seen, const Entry &earlier)
{
    auto *dialog = new RestoreDialog(m_keys, api, seen, earlier, &m_page);
    connect(dialog, &QDialog::accepted, this, [this, earlier] {
        Q_EMIT done(tr("Restored revision %1 of %2.")
                        .arg(QString::number(earlier.modRevision), keyLine(earlier.key)));
    });
    dialog->open();
}

void KeyCommands::remove(const Removal::Target &target)
{
    auto *dialog = new RemovalDialog(m_keys, target, &m_page);
    connect(dialog, &QDialog::accepted, this,
            [this, dialog] { Q_EMIT done(dialog->removal().message()); });
    dialog->open();
}

} // namespace EtcdRegistry
