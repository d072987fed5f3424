// SPDX-License-Identifier: MIT
#include "cli/output/resulttable.h"

#include "base/plaintext.h"
#include "cli/output/output.h"
#include "process/terminal.h"

namespace EtcdRegistry::Cli {

bool isForPeople(const Options &options)
{
    return isTerminal(stdout)
           && (options.output == Options::Output::Default
               || options.output == Options::Output::Table);
}

ResultTable::ResultTable(const Options &options, const QStringList &header, int wide)
    : m_options(options)
    , m_table(header, wide, options.secrets)
{}

void ResultTable::add(const QString &name, const QStringList &cells,
                      const std::function<QByteArray()> &json)
{
    if (m_options.isJson())
        m_lines += json();
    else if (m_options.output != Options::Output::Names)
        m_table.add(cells);
    else if (!name.isNull())
        m_lines += plainText(name, wholeText, Secrets::Shown).toUtf8() + '\n';
}

void ResultTable::addDetail(const QStringList &cells)
{
    m_table.add(cells);
}

QByteArray ResultTable::text() const
{
    if (m_options.isJson())
        return jsonObjects(m_lines, m_options.output);
    return m_options.output == Options::Output::Names ? names(m_lines.join(), m_options)
                                                      : m_table.text(m_options.color);
}

} // namespace EtcdRegistry::Cli
