// SPDX-License-Identifier: MIT
#include "gui/keys/restoredialog.h"

#include "gui/document/documentview.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

RestoreDialog::RestoreDialog(ClusterKeys &keys, Api api, Entry current, Entry earlier,
                             QWidget *parent)
    : ConfirmDialog(keys.session().writeGuard().title(), keys.session().writeGuard(), parent)
    , m_keys(keys)
    , m_api(api)
    , m_current(std::move(current))
    , m_earlier(std::move(earlier))
    , m_summary(new FieldMessage)
    , m_changes(new DocumentView)
{
    m_summary->setObjectName(u"restoreSummary"_s);
    m_changes->setObjectName(u"restoreChanges"_s);
    m_changes->setAccessibleName(tr("Changes"));
    m_changes->edit().setProperty("card", true);
    m_changes->edit().setMinimumHeight(4 * Measures::rowHeight());
    addPart(m_summary);
    addPart(m_changes, 1);
    m_changes->setFocus();
    connect(this, &ConfirmDialog::confirmed, this, &RestoreDialog::write);
    showState();
    Measures::resizeOnScreen(*this, QSize(Measures::characters(96), 16 * Measures::rowHeight()));
}

void RestoreDialog::reject()
{
    if (!m_isWriting)
        ConfirmDialog::reject();
}

void RestoreDialog::showState(const QString &error)
{
    Content content{.question =
                        tr("Restore revision %1 of %2?")
                            .arg(QString::number(m_earlier.modRevision), keyLine(m_earlier.key)),
                    .button = tr("&Restore"),
                    .error = error};
    if (!m_current) {
        content.blocker = tr("The key has gone.");
        return setContent(content);
    }
    const QString name = secretNameOf(m_earlier.key);
    QStringList summary{tr("It replaces revision %1.").arg(m_current->modRevision)};
    if (maskValue(m_earlier.value, name) != m_earlier.value)
        summary += tr("Masked secrets are restored exactly.");
    if (m_current->lease != 0)
        summary += tr("The key stays on its lease.");
    m_summary->setHelp(summary.join(u' '));
    m_changes->setDocument(
        {.value = m_earlier.value, .before = m_current->value, .name = name, .context = 3});

    // The replaced revision can be restored in turn, but production still wants its name typed.
    content.plan = m_keys.previewValue(m_api, *m_current, m_earlier.value);
    if (m_keys.session().guards().isProduction)
        content.plan.harm = m_keys.preview(m_api, *m_current, m_earlier.value).harm;
    if (gainsMask(m_current->value, m_earlier.value, name))
        content.plan.warnings += tr("That revision has *** in place of a secret.");
    const std::optional<ValueFault> fault = m_keys.checkValue(m_api, *m_current, m_earlier.value);
    content.blocker = m_isWriting                           ? tr("Restoring...")
                      : m_current->value == m_earlier.value ? tr("The key has this value already.")
                      : fault                               ? fault->message
                                                            : QString();
    setContent(content);
}

void RestoreDialog::write()
{
    if (!m_current || std::exchange(m_isWriting, true))
        return;
    showState();
    m_keys.write(m_api, *m_current, m_earlier.value,
                 m_keys.session().writeGuard().requiredConsent())
        | then(this, [this](const Result<Swapped> &result) {
              m_isWriting = false;
              if (!result)
                  return showState(result.error().message());
              if (result->outcome == Swapped::Outcome::Done)
                  return accept();
              m_current = result->current;
              showState(m_current
                            ? tr("Nothing was restored, because another client wrote this key "
                                 "meanwhile. The comparison is now with its version.")
                            : tr("Nothing was restored, because the key has expired or was "
                                 "deleted. It is not created again."));
          });
}

} // namespace EtcdRegistry
