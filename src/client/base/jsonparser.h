// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"

#include <QCoreApplication>

#include <algorithm>
#include <cctype>

namespace EtcdRegistry::Json {

struct JsonText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Json)
};

inline bool isBlank(char c)
{
    return c == ' ' || c == '\n' || c == '\r' || c == '\t';
}

/// The character that a backslash and this letter stand for; 0 if there is no such escape.
inline char characterOf(char escape)
{
    switch (escape) {
    case '"':
    case '\\':
    case '/':
        return escape;
    case 'b':
        return '\b';
    case 'f':
        return '\f';
    case 'n':
        return '\n';
    case 'r':
        return '\r';
    case 't':
        return '\t';
    default:
        return 0;
    }
}

/// Parses a text by the grammar of RFC 8259, which is also that of JavaScript's JSON.parse: every
/// other client would skip a document that this parser refuses. (QJsonDocument lets "\x", "1." and
/// line breaks in strings pass, and takes several times as long.)
class Parser
{
public:
    explicit Parser(QByteArrayView text)
        : m_text(text)
        , m_at(text.begin())
    {}

    template <typename Visit>
    bool object(const Visit &visit)
    {
        if (!m_text.isValidUtf8())
            return fail(JsonText::tr("not UTF-8"));
        skipBlanks();
        if (m_at == m_text.end() || *m_at != '{')
            return value(1) && atEnd() && fail({});
        return members(1, visit) && atEnd();
    }

    template <typename Visit>
    void array(const Visit &visit)
    {
        skipBlanks();
        if (m_at != m_text.end() && *m_at == '[')
            elements(1, visit);
    }

    bool any()
    {
        return (m_text.isValidUtf8() || fail(JsonText::tr("not UTF-8"))) && value(1) && atEnd();
    }

    bool objects(const ObjectVisitor &visit)
    {
        m_visitObject = &visit;
        return any();
    }

    /// Why the text was refused; empty if it is valid JSON, but not an object.
    QString reason() const { return m_reason; }
    qsizetype offset() const { return m_at - m_text.begin(); }

private:
    static constexpr int deepest = 1000; ///< levels of nesting; this limits the stack
    /// Fields of one object; views take more memory than short fields.
    static constexpr qsizetype mostViews = 1000;

    bool fail(const QString &reason)
    {
        m_reason = reason;
        return false;
    }

    /// Fails at the start of a token. Names the cause if other formats would allow the token.
    bool failAtToken(const QString &reason)
    {
        const QByteArrayView rest(m_at, m_text.end());
        const auto before =
            std::find_if_not(std::make_reverse_iterator(m_at), m_text.rend(), isBlank);
        const bool followsComma = before != m_text.rend() && *before == ',';
        const QString hint = rest.startsWith("//") || rest.startsWith("/*") || rest.startsWith('#')
                                 ? JsonText::tr("JSON has no comments")
                             : rest.startsWith("```") ? JsonText::tr("remove the Markdown fence")
                             : rest.startsWith('\'') || rest.startsWith("“")
                                 ? JsonText::tr("use straight double quotes")
                             : rest.startsWith("NaN") || rest.startsWith("Infinity")
                                 ? JsonText::tr("JSON has no NaN or Infinity")
                             : followsComma && (rest.startsWith('}') || rest.startsWith(']'))
                                 ? JsonText::tr("remove the trailing comma")
                                 : QString();
        return fail(hint.isEmpty() ? reason : QStringLiteral("%1 (%2)").arg(reason, hint));
    }

    void skipBlanks()
    {
        while (m_at != m_text.end() && isBlank(*m_at))
            ++m_at;
    }

    bool skip(char c)
    {
        skipBlanks();
        if (m_at == m_text.end() || *m_at != c)
            return false;
        ++m_at;
        return true;
    }

    bool atEnd()
    {
        skipBlanks();
        return m_at == m_text.end() || failAtToken(JsonText::tr("unexpected text after the value"));
    }

    bool value(int depth)
    {
        skipBlanks();
        if (m_at == m_text.end())
            return fail(JsonText::tr("a value is missing"));
        switch (*m_at) {
        case '{':
            return nestedObject(depth);
        case '[':
            return elements(depth, [](QByteArrayView) {});
        case '"':
            return string();
        case 't':
            return literal("true");
        case 'f':
            return literal("false");
        case 'n':
            return literal("null");
        default:
            return number();
        }
    }

    bool nestedObject(int depth)
    {
        if (!m_visitObject)
            return members(depth, [](QByteArrayView, QByteArrayView) {});
        Views views;
        const auto collect = [&views](QByteArrayView name, QByteArrayView value) {
            if (value.front() != '{' && value.front() != '[' && views.size() <= mostViews)
                views.append({name, value});
        };
        if (!members(depth, collect))
            return false;
        if (views.size() > mostViews)
            return fail(JsonText::tr("too many fields"));
        (*m_visitObject)(views);
        return true;
    }

    template <typename Visit>
    bool members(int depth, const Visit &visit)
    {
        if (depth > deepest)
            return fail(JsonText::tr("nested too deeply"));
        ++m_at; // the brace
        if (skip('}'))
            return true;
        do {
            skipBlanks();
            const auto *name = m_at;
            if (m_at == m_text.end() || *m_at != '"')
                return failAtToken(JsonText::tr("a name in double quotes is missing"));
            if (!string())
                return false;
            const auto *nameEnd = m_at;
            if (!skip(':'))
                return fail(JsonText::tr("a colon is missing"));
            skipBlanks();
            const auto *begin = m_at;
            if (!value(depth + 1))
                return false;
            visit(QByteArrayView(name, nameEnd), QByteArrayView(begin, m_at));
        } while (skip(','));
        return skip('}') || failAtToken(JsonText::tr("a comma or } is missing"));
    }

    template <typename Visit>
    bool elements(int depth, const Visit &visit)
    {
        if (depth > deepest)
            return fail(JsonText::tr("nested too deeply"));
        ++m_at; // the bracket
        if (skip(']'))
            return true;
        do {
            skipBlanks();
            const auto *begin = m_at;
            if (!value(depth + 1))
                return false;
            visit(QByteArrayView(begin, m_at));
        } while (skip(','));
        return skip(']') || failAtToken(JsonText::tr("a comma or ] is missing"));
    }

    bool string()
    {
        const auto isSpecial = [](char c) { return uchar(c) < ' ' || c == '"' || c == '\\'; };
        while ((m_at = std::find_if(m_at + 1, m_text.end(), isSpecial)) != m_text.end()) {
            if (*m_at == '"') {
                ++m_at;
                return true;
            }
            if (uchar(*m_at) < ' ')
                return fail(JsonText::tr("a control character in a string must be escaped"));
            if (!escape())
                return fail(JsonText::tr("invalid escape sequence"));
        }
        return fail(JsonText::tr("unterminated string"));
    }

    /// Moves from the backslash to the last character of the escape; false if it is invalid.
    bool escape()
    {
        if (++m_at == m_text.end())
            return false;
        if (*m_at != 'u')
            return characterOf(*m_at) != 0;
        for (int i = 0; i < 4; ++i) {
            if (++m_at == m_text.end() || !std::isxdigit(uchar(*m_at)))
                return false;
        }
        return true;
    }

    bool literal(QByteArrayView word)
    {
        if (!QByteArrayView(m_at, m_text.end()).startsWith(word))
            return fail(JsonText::tr("invalid value"));
        m_at += word.size();
        return true;
    }

    bool number()
    {
        const auto digits = [this] {
            const auto *begin = m_at;
            while (m_at != m_text.end() && *m_at >= '0' && *m_at <= '9')
                ++m_at;
            return m_at - begin;
        };
        const auto take = [this](QByteArrayView signs) {
            const bool taken = m_at != m_text.end() && signs.contains(*m_at);
            m_at += taken;
            return taken;
        };
        take("-");
        const bool zero = m_at != m_text.end() && *m_at == '0';
        const auto whole = digits();
        if (whole == 0)
            return failAtToken(JsonText::tr("invalid value"));
        if (zero && whole > 1)
            return fail(JsonText::tr("a number has a leading zero"));
        if (take(".") && digits() == 0)
            return fail(JsonText::tr("digits are missing"));
        if (take("eE")) {
            take("+-");
            if (digits() == 0)
                return fail(JsonText::tr("digits are missing"));
        }
        return true;
    }

    QByteArrayView m_text;
    const char *m_at;
    const ObjectVisitor *m_visitObject = nullptr;
    QString m_reason;
};

} // namespace EtcdRegistry::Json
