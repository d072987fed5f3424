// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "cluster/detection.h"
#include "keys/keyspacev2.h"
#include "keys/keyspacev3.h"
#include "model/keys/keysample.h"
#include "model/keys/layoutdraft.h"

namespace EtcdRegistry::Cli {

/// The command `layouts`: the registries that are known, and what can be done with each.
Message listLayouts(const Options &options);

/// The command `detect`: prints which registries a cluster has, or makes a layout file.
class DetectCommand : public Command
{
    Q_OBJECT
public:
    /// What to do with the layout of an inferred registry.
    struct Request
    {
        bool prints = false;
        QString savedName{}; ///< empty: it is not saved
        bool isWritable = false;
        // Corrections of the guess, as typed; empty: none
        QString service{};
        QString host{};
        QString port{};
        QString separators{};
        QStringList noise{};

        bool hasCorrections() const
        {
            return !QString(service + host + port + separators).isEmpty() || !noise.isEmpty();
        }
    };

    static CommandFactory parse(CommandLine &line);
    DetectCommand(const Options &options, Request request);
    void start() override;

private:
    void tell(const Detection::Found &found);
    void detect(void (DetectCommand::*report)(const Detection::Found &));
    void describeInferred(const Detection::Found &found);
    void describe(const KeySample &keys);
    Result<void> correct(LayoutDraft &draft) const;

    const Request m_layout;
    Connection m_connection{m_options.connection};
    KeyspaceV2 m_v2{m_connection};
    KeyspaceV3 m_v3{m_connection};
    QObject m_request; ///< ends before the stores
};

} // namespace EtcdRegistry::Cli
