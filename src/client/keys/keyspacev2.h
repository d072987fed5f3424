// SPDX-License-Identifier: MIT
#pragma once

#include "keys/keyspace.h"

namespace EtcdRegistry {

/// The v2 keyspace. etcd sends a directory in one response, and omits names that begin with an
/// underscore.
class KeyspaceV2 : public Keyspace
{
public:
    explicit KeyspaceV2(Connection &first);

    std::unique_ptr<KeyPager> list(const QString &prefix, KeyPager::Mode mode) override;
    QFuture<Result<std::optional<Entry>>> get(const QString &key, qint64 revision = 0) override;

    /// The directories with the prefix, the innermost first.
    QFuture<Result<QStringList>> directories(const QString &prefix);
    /// False: it is not empty, and stays.
    QFuture<Result<bool>> removeDirectory(const QString &directory);

    /// InvalidArgument if etcd would store another key or value than this one.
    static Result<void> checkStorable(const QString &key, const QByteArray &value);

private:
    class Pager;

    /// Keys and directories with the prefix, as one page.
    QFuture<Result<KeyPage>> read(const QString &prefix, bool isRecursive);
    QFuture<Result<KeyPage>> readKnown(const QString &prefix, bool isRecursive,
                                       const Error &denial);
};

} // namespace EtcdRegistry
