// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

/// Hides the secrets in other programs' documents from people. plainText() applies it, so call it
/// only before a text is cut or loses its field name. Pure functions in linear time; any thread.
namespace EtcdRegistry {

enum class Secrets { Masked, Shown };

/// Replaces by *** the passwords of URLs, and in JSON and `name=value` pairs the values of names
/// such as password, token and secret. JSON stays valid, and every line stays a line.
QString maskSecrets(const QString &text);
/// The same for the value of a field, given by its dotted path.
QString maskField(const QString &path, const QString &text);
/// The same for any bytes, and also for `name: value` lines. `path` is their field or key, if any.
QByteArray maskValue(const QByteArray &value, const QString &path = {});

/// Whether `after` has *** where a secret belongs, or as a whole value, and `before` had none
/// there. It was then probably copied from a masked text. `path`: as for maskValue().
bool gainsMask(const QByteArray &before, const QByteArray &after, const QString &path = {});

/// A URL or `user:password@host` without the user and password.
QString withoutLogin(const QString &address);

} // namespace EtcdRegistry
