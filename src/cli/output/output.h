// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "cli/options/options.h"
#include "layout/instance.h"
#include "model/transfer/exportlines.h"

#include <QHash>
#include <QList>

namespace EtcdRegistry::Cli {

// Instances as text for standard output. Characters that are not plain (see plaintext.h) are
// escaped in JSON, which means the same, and replaced in all other formats.

QByteArray names(const QList<Instance> &instances, bool color); ///< one name a line

/// Each as a tree: its name, and below it the fields of its document.
QByteArray trees(const QList<Instance> &instances, bool color, Secrets secrets = Secrets::Masked);

QString timeLeft(const Instance &instance); ///< until it expires, for the column EXPIRES IN

Json::Fields identityFields(const Instance &instance); ///< layout, namespace, name, url and key
/// The field `permanent`, which import reads. Omitted for a key that expires as usual in its
/// layout.
Json::Fields permanenceFields(const Instance &instance);

/// One array of the documents as their owners wrote them, each on a new line. Values that are no
/// documents are left out.
QByteArray jsonArray(const QList<Instance> &instances);
QByteArray jsonElements(const QList<Instance> &instances); ///< the same without the brackets

/// Lines of names, as the options want them: for shells each ends with a NUL.
QByteArray names(QByteArray lines, const Options &options);

/// One JSON array with each object on a new line; for JsonLines, just the lines.
QByteArray jsonObjects(const QByteArrayList &objects, Options::Output output);

/// The instances in the format that the user asked for: that of --output, else trees for --verbose,
/// else `preset`. Output::Default stands for the name and the URL of each.
QByteArray text(const QList<Instance> &instances, const Options &options, Options::Output preset);

/// How often lookups chose each instance. `times`: by key.
QByteArray lookups(const QList<Instance> &instances, const QHash<QString, int> &times,
                   const Options &options);

/// Writes to standard output, without delay. False if that fails, which the user is told. A reader
/// that has gone away (`etcd-registry list | head -1`) wants no more: that is no failure.
bool print(const QByteArray &text);
bool hasReader(); ///< false: the reader of standard output has gone away

/// Shows on standard error, if that is a terminal, how many are done; clears the line at the end.
void tellProgress(qsizetype done, qsizetype all, const QString &activity = {});
void showProgress(const QString &text); ///< the same for any text; an empty one clears the line

QString ask(const QString &question);     ///< on standard error; returns the trimmed answer
bool askYesOrNo(const QString &question); ///< the default is no

/// Writes one line to standard error.
void complain(const QString &text);
void complainOnce(const QString &text); ///< unless it is empty, or was passed before

QByteArray jsonStrings(const QStringList &texts); ///< an array on one line

} // namespace EtcdRegistry::Cli
