// SPDX-License-Identifier: MIT
#include "model/document/jsonoutline.h"

#include "base/json.h"

#include <QStringList>

#include <algorithm>
#include <optional>

namespace EtcdRegistry {

namespace {

bool separatesTokens(QChar c)
{
    return c <= u' ' || c == u',' || c == u':' || c == u'}' || c == u']';
}

/// A string that is not closed ends with its line.
int endOfToken(QStringView text, int start)
{
    const int size = int(text.size());
    int end = start + 1;
    if (text[start] == u'"') {
        while (end < size && text[end] != u'"' && text[end] != u'\n')
            end += text[end] == u'\\' ? 2 : 1;
        return std::min(end + 1, size);
    }
    while (text[start] != u'{' && text[start] != u'[' && end < size && !separatesTokens(text[end]))
        ++end;
    return end;
}

} // namespace

JsonOutline::JsonOutline(QString text)
    : m_text(std::move(text))
{
    const QStringView all(m_text);
    int open = -1;
    std::optional<TextRange> name;
    for (int at = 0; at < all.size();) {
        const QChar c = all[at];
        Node *parent = open < 0 ? nullptr : &m_nodes[size_t(open)];
        if (separatesTokens(c)) {
            ++at;
            if (c > u' ' && c != u':')
                name.reset();
            if (parent && (c == u'}' || c == u']')) {
                parent->value.end = at;
                open = parent->parent;
            }
            continue;
        }
        if (const QStringView rest = all.sliced(at);
            rest.startsWith(u"//") || rest.startsWith(u"/*")) {
            const QStringView close =
                rest[1] == u'/' ? u"\n" : QStringView(u"*/"); // scenarios have comments
            const qsizetype end = rest.indexOf(close, 2);
            at += int(end < 0 ? rest.size() : end + close.size());
            continue;
        }
        const TextRange token{at, endOfToken(all, at)};
        at = token.end;
        if (c == u'"' && !name && parent && all[parent->value.start] == u'{') {
            name = token;
            continue;
        }
        const bool opens = c == u'{' || c == u'[';
        const TextRange nothing{token.start, token.start};
        const int index = parent ? parent->children++ : 0;
        m_nodes.push_back({open, index, 0, name.value_or(nothing), opens ? nothing : token});
        name.reset();
        if (opens)
            open = int(m_nodes.size()) - 1;
    }
}

qsizetype JsonOutline::lastStartingBy(int position) const
{
    const auto startOf = [](const Node &node) { return node.name.start; };
    return std::ranges::upper_bound(m_nodes, position, {}, startOf) - m_nodes.begin() - 1;
}

const JsonOutline::Node *JsonOutline::fieldAt(int position) const
{
    while (position < m_text.size() && m_text[position] == u' ')
        ++position;
    if (position > 0 && position <= m_text.size() && m_text[position - 1] == u',')
        --position;
    for (qsizetype at = lastStartingBy(position); at >= 0; at = m_nodes[size_t(at)].parent) {
        const Node &node = m_nodes[size_t(at)];
        if (position > node.value.end)
            continue;
        const bool hasPath = node.parent >= 0
                             && (node.name.end > node.name.start
                                 || m_text[m_nodes[size_t(node.parent)].value.start] == u'[');
        return hasPath ? &node : nullptr;
    }
    return nullptr;
}

const JsonOutline::Node *JsonOutline::containerAt(int bracket) const
{
    const qsizetype at = lastStartingBy(bracket);
    const Node *node = at < 0 ? nullptr : &m_nodes[size_t(at)];
    return node && node->value.start == bracket && node->value.end > bracket
                   && (m_text[bracket] == u'{' || m_text[bracket] == u'[')
               ? node
               : nullptr;
}

QString JsonOutline::pathOf(const Node &node) const
{
    QStringList steps;
    for (const Node *each = &node; each->parent >= 0; each = &m_nodes[size_t(each->parent)]) {
        const QByteArray name = QStringView(m_text)
                                    .sliced(each->name.start, each->name.end - each->name.start)
                                    .toUtf8();
        steps.prepend(name.isEmpty()      ? QString::number(each->index)
                      : Json::fault(name) ? QString::fromUtf8(name).trimmed()
                                          : Json::text(name));
    }
    return steps.join(u'.');
}

QStringView JsonOutline::valueOf(const Node &node) const
{
    return QStringView(m_text).sliced(node.value.start, node.value.end - node.value.start);
}

} // namespace EtcdRegistry
