// SPDX-License-Identifier: MIT
#include "cli/options/nodescript.h"

#include <QDir>
#include <QFile>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

namespace {

bool isForNode(const QFileInfo &info)
{
    static const QRegularExpression own(u"^([cm]?[jt]s|json|node)$"_s);
    static const QRegularExpression foreign(
        u"^((ba|z|k)?sh|pyc?|rb|pl|php|lua|go|jar|exe|bat|cmd|ps1)$"_s);
    static const QRegularExpression interpreter(uR"(node|\b(bun|deno|tsx)\b)"_s);
    const QString suffix = info.suffix().toLower();
    if (suffix.contains(own))
        return true;
    QFile file(info.filePath());
    const QByteArray start = file.open(QFile::ReadOnly) ? file.read(1024) : QByteArray();
    if (start.startsWith("#!"))
        return QString::fromUtf8(start.split('\n').constFirst()).contains(interpreter);
    return !start.contains('\0') && !suffix.contains(foreign);
}

/// In node's order: the file itself, one with an extension, and then a package.
bool isLoadable(const QString &path)
{
    if (const QFileInfo info(path); info.isFile())
        return isForNode(info);
    return std::ranges::any_of(std::array{".js"_L1, ".json"_L1, ".node"_L1, "/package.json"_L1,
                                          "/index.js"_L1, "/index.json"_L1, "/index.node"_L1},
                               [&](auto suffix) { return QFileInfo(path + suffix).isFile(); });
}

} // namespace

QString nodeScript(const QString &word)
{
    if (QDir::isAbsolutePath(word) && isLoadable(word))
        return word;
    // npm takes every path as relative, and node would take a bare "inspect" for its own command.
    if (const QString path = "./"_L1 + word; isLoadable(path))
        return path;
    return word.endsWith(".js"_L1) ? word : QString();
}

} // namespace EtcdRegistry::Cli
