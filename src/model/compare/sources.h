// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "model/compare/side.h"

#include <QFuture>

#include <functional>

namespace EtcdRegistry {

class Session;
class Workers;
struct Moment;

/// Reads one side of a comparison as it is at each call, in the thread of `workers`, whose pool
/// does the slow part. The future is cancelled if the workers or the source's session are deleted.
using CompareSource = std::function<QFuture<Result<CompareSide>>(Workers &workers)>;

/// Anything that parseImport() reads; `-` is standard input. The layout and root of `hint` are
/// tried for records that name none. An empty file is an error, as a failed export leaves one.
CompareSource fileSource(const QString &path, const ConnectionString &hint = {});
Result<CompareSide> parseSide(const QByteArray &text, const QString &title,
                              const ConnectionString &hint = {});

/// What the session shows, once it has listed all registries. Fails if it can't list any.
CompareSource liveSource(Session &session, const QString &title);
/// What its registries had at that moment; those whose past is not known are gaps.
CompareSource pastSource(Session &session, const QString &title, const Moment &moment);
/// The moment as the user should read it: its time alone where its revision may be an index of v2.
Moment shownMoment(const Session &session, const Moment &moment);

} // namespace EtcdRegistry
