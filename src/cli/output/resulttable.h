// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "cli/options/options.h"
#include "cli/output/table.h"
#include "model/base/naturalorder.h"
#include "model/rows/serviceid.h"

#include <functional>

namespace EtcdRegistry::Cli {

/// Whether a person reads the table, so that its order may differ from the one that scripts get.
bool isForPeople(const Options &options);
/// That order: by service and address, with numbers by their value.
bool isShownBefore(const AnyInstance auto &a, const AnyInstance auto &b)
{
    const ServiceId first = ServiceId::of(a), second = ServiceId::of(b);
    if (first != second)
        return isNaturallyBefore(first, second);
    if constexpr (std::same_as<decltype(a), const Instance &>)
        return compareNatural(a.url, b.url) < 0;
    else
        return compareNatural(a.view(PackedInstance::Url), b.view(PackedInstance::Url)) < 0;
}

/// The rows of a command's result, in any format of --output; the default is a table. The options
/// must outlive it.
class ResultTable
{
public:
    ResultTable(const Options &options, const QStringList &header, int wide = -1);

    /// `name` is for the format names, which skips a null one. `json` is called only if needed.
    void add(const QString &name, const QStringList &cells,
             const std::function<QByteArray()> &json);
    void addDetail(const QStringList &cells); ///< a row that only the table has
    QByteArray text() const;

private:
    const Options &m_options;
    Table m_table;
    QByteArrayList m_lines; ///< JSON objects, or names
};

} // namespace EtcdRegistry::Cli
