// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

#include <memory>

class QProcess;

namespace EtcdRegistry::Platform {

/// A Windows job with a process and all its descendants. They end when this object is destroyed,
/// and when this program ends in any way. The process has its own process group, so it ignores
/// Ctrl+C. Create the job before start(); it becomes a child of the QProcess.
class Job : public QObject
{
public:
    explicit Job(QProcess &process);
    ~Job() override;

    void terminate(int exitCode); ///< at once, all its processes

private:
    struct Native;
    std::unique_ptr<Native> m_native;
};

} // namespace EtcdRegistry::Platform
