// SPDX-License-Identifier: MIT
#include "cli/commands/transfercommands.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "cli/commands/exportatcommand.h"
#include "cli/commands/survey.h"
#include "cli/output/output.h"
#include "cli/output/registrationreporter.h"
#include "model/edit/edittexts.h"
#include "model/join/copyas.h"
#include "model/sharing/testmarker.h"
#include "model/transfer/exportlines.h"
#include "registryaccess.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

QByteArray exportLines(const Snapshot &snapshot, const ConnectionString &connection)
{
    QStringList notes;
    QByteArray lines = EtcdRegistry::exportLines(snapshot.instances, connection, notes);
    for (const QString &note : std::as_const(notes))
        complain(note);
    return lines;
}

CommandFactory ExportCommand::parse(CommandLine &line)
{
    line.readMoment(u"at"_s);
    return line.options.moment.isNull() ? factoryOf<ExportCommand>() : factoryOf<ExportAtCommand>();
}

void ExportCommand::selected(const Snapshot &listed)
{
    readTtls(listed, [this](const Snapshot &snapshot) {
        std::map<RegistryId, Snapshot> parts;
        for (const Instance &each : snapshot.instances)
            parts[each.registry].instances += each;
        QByteArray lines;
        for (const auto &[registry, part] : parts)
            lines += exportLines(part, registryOf(registry).connection());
        // A script must not take it for a complete and current backup.
        if (!print(lines) || (!snapshot.hasLeader && !m_search))
            return finish(Failed);
        if (parts.empty())
            return finishWithoutMatch({});
        const ExitStatus status = lines.isEmpty() ? NothingFound : Done;
        finishListing(keysOf(snapshot.instances), snapshot.isPartial ? Failed : status);
    });
}

WriteCommand::WriteCommand(const Options &options, Registrations registrations)
    : Command(options)
    , m_registrations(std::move(registrations))
{}

void WriteCommand::start()
{
    warnAbout(m_registrations) | then(this, [this] {
        if (isEnding())
            return;
        for (qsizetype i = 0; i < std::min(writesAtOnce, m_registrations.services.size()); ++i)
            writeNext();
    });
}

void WriteCommand::writeNext()
{
    const Service &service = m_registrations.services[m_next++];
    m_registry.write(service)
        | then(this, [this, service](const Result<Registry::WrittenOnce> &written) {
              if (isEnding())
                  return;
              if (!written) {
                  complain(tr("Wrote %1 of %2 keys.")
                               .arg(m_done - m_skipped)
                               .arg(m_registrations.services.size()));
                  if (written.error().code != Error::Code::Taken
                      || service.whenThere == WhenThere::Refuse)
                      return fail(written.error());
                  complain(tr("%1 was not written, because its key exists: %2. Pass --take-over to "
                              "replace it.")
                               .arg(plainLine(service.name), written.error().detail));
                  return finish(Failed);
              }
              RegistrationReporter::reportWrite(service, *written);
              if (m_testMarker)
                  m_testMarker->markWritten(service, *written);
              m_skipped += bool(written->skipped);
              const bool isInPlace =
                  !written->skipped || RegistrationReporter::isInPlace(service, *written->skipped);
              m_unwritten += !isInPlace;
              if (!isInPlace)
                  complain(tr("Not written: %1").arg(written->key));
              m_expiring += !written->skipped && service.restores && !service.isPermanent;
              if (isInPlace && !m_options.isJson()
                  && !print(plainText(written->key, wholeText, Secrets::Shown).toUtf8() + '\n'))
                  return finish(Failed);
              const qsizetype all = m_registrations.services.size();
              tellProgress(++m_done, all);
              if (m_done == all)
                  finishWriting();
              else if (m_next < all)
                  writeNext();
          });
}

void WriteCommand::finishWriting()
{
    if (m_options.isJson()) { // only join has this option, and it skips only equal documents
        QList<Instance> instances;
        for (const Service &service : std::as_const(m_registrations.services))
            instances += RegistrationReporter::encoded(service, m_options.connection);
        if (!print(text(instances, m_options, Options::Output::Default)))
            return finish(Failed);
    }
    if (m_expiring > 0)
        complain(tr("Keys that will expire after their TTL, unless their owners register them "
                    "again: %1. To keep them alive, import without --write-only.")
                     .arg(m_expiring));
    RegistrationReporter::reportUnwritten(m_unwritten);
    if (m_testMarker)
        m_testMarker->settled() | then(this, [this] { finish(Done); });
    else
        finish(m_unwritten > 0 ? Failed : Done);
}

CommandFactory CopyAsCommand::parse(CommandLine &line)
{
    return factoryOf<CopyAsCommand>(line.options.arguments.takeFirst());
}

CopyAsCommand::CopyAsCommand(const Options &options, QString format)
    : SelectingCommand(options)
    , m_format(std::move(format))
{}

void CopyAsCommand::selected(const Snapshot &listed)
{
    readTtls(listed, [this](const Snapshot &snapshot) {
        if (const QString note = unknownTtlsNote(snapshot.instances, m_options.connection);
            !note.isEmpty())
            complain(note);
        const QList<CopyFormat> formats = copyFormats();
        const auto format = std::ranges::find(formats, m_format, &CopyFormat::name);
        QByteArray text;
        int without = 0;
        QList<Instance> copied;
        for (const Instance &instance : snapshot.instances) {
            if (!hasUrl(instance, m_options))
                continue;
            const ConnectionString connection = RegistryAccess::withChosenPorts(
                m_registry, registryOf(instance.registry).connection());
            const QString command = format->text(instance, connection);
            text += command.toUtf8();
            without += command.isEmpty();
            if (!command.isEmpty())
                copied += instance;
        }
        if (const QString warning = copyWarning(copied); !warning.isEmpty())
            complain(tr("Warning: %1").arg(warning));
        if (without > 0) {
            complain(without == 1 ? tr("Skipped 1 instance that this format can't express: "
                                       "it is broken, needs the other etcd API, or has a key "
                                       "or name that can't be passed as an argument.")
                                  : tr("Skipped %n instances that this format can't express: "
                                       "they are broken, need the other etcd API, or have "
                                       "keys or names that can't be passed as arguments.",
                                       {}, without));
        }
        if (!text.isEmpty())
            finishWith(text);
        else if (without > 0)
            finish(NothingFound);
        else
            finishWithoutMatch(snapshot.instances);
    });
}

} // namespace EtcdRegistry::Cli
