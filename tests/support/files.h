// SPDX-License-Identifier: MIT
#pragma once

#include <QFile>

#include <csignal>
#include <sys/resource.h>

namespace EtcdRegistry {

inline QByteArray bytesInFile(const QString &path)
{
    QFile file(path);
    return file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
}

/// A full disk that needs no root: while it exists, this process can't write beyond `bytes` in any
/// file. `atLimit` is called in the write that fails.
class FullDisk
{
    Q_DISABLE_COPY_MOVE(FullDisk)
public:
    explicit FullDisk(rlim_t bytes, void (*atLimit)(int) = SIG_IGN)
        : m_handler(std::signal(SIGXFSZ, atLimit))
    {
        getrlimit(RLIMIT_FSIZE, &m_limit);
        const rlimit limit{bytes, m_limit.rlim_max};
        setrlimit(RLIMIT_FSIZE, &limit);
    }
    ~FullDisk()
    {
        setrlimit(RLIMIT_FSIZE, &m_limit);
        std::signal(SIGXFSZ, m_handler);
    }

private:
    void (*m_handler)(int);
    rlimit m_limit{};
};

} // namespace EtcdRegistry
