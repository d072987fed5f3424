// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "base/sentence.h"

#include <QCoreApplication>

#include <algorithm>
#include <functional>

namespace EtcdRegistry {

/// Base class of the parsers of hand-written JSON files. It refuses unknown and repeated fields,
/// and keeps the first fault with its offset. All views point into m_text, which must be valid
/// JSON.
class JsonReader
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::JsonReader)
protected:
    using Read = std::function<void(QByteArrayView value)>;
    enum Need { Optional, Required };
    struct Member
    {
        const char *name;
        Read read;
        Need need = Optional;
    };

    /// Replaces comments and trailing commas by blanks, so that positions don't change.
    static void blankExtensions(QByteArray &text)
    {
        char *const end = text.end();
        char *comma = nullptr; // if it is the last token
        for (char *at = text.begin(); at < end; ++at) {
            if (*at == '/' && at + 1 < end && (at[1] == '/' || at[1] == '*')) {
                const QByteArrayView close =
                    at[1] == '/' ? QByteArrayView("\n") : QByteArrayView("*/");
                char *last = std::search(at + 2, end, close.begin(), close.end());
                if (last == end && at[1] == '*')
                    return;
                last += last == end ? 0 : close.size();
                std::replace_if(
                    at, last, [](char c) { return c != '\n'; }, ' ');
                at = last - 1;
            } else if (uchar(*at) > ' ') {
                if (comma && (*at == ']' || *at == '}'))
                    *comma = ' ';
                comma = *at == ',' ? at : nullptr;
                if (*at != '"')
                    continue;
                for (++at; at < end && *at != '"'; ++at)
                    at += *at == '\\' && at + 1 < end;
                if (at == end)
                    return;
            }
        }
    }

    /// Only the first fault counts.
    void fail(QByteArrayView at, const QString &reason)
    {
        if (!m_reason.isEmpty())
            return;
        m_reason = reason;
        m_offset = at.data() - m_text.constData();
    }

    /// Its message is a sentence of its own, while a fault's reason is a part of one.
    void fail(QByteArrayView at, const Error &error) { fail(at, withoutFullStop(error.message())); }

    void object(QByteArrayView text, const QList<Member> &members)
    {
        if (!text.startsWith('{'))
            return fail(text, tr("expected an object"));
        QStringList names, read;
        for (const Member &member : members)
            names += QString::fromLatin1(member.name);
        const auto parsed = Json::forEachField(text, [&](QByteArrayView name,
                                                         QByteArrayView value) {
            const QString given = Json::text(name);
            const auto known = names.indexOf(given);
            if (known < 0)
                return fail(
                    name, tr("unknown field %1; expected one of %2").arg(given, names.join(u", ")));
            if (read.contains(given))
                return fail(name, tr("duplicate field %1").arg(given));
            read += given;
            members[known].read(value);
        });
        Q_ASSERT(parsed);
        for (const Member &member : members) {
            const QString name = QString::fromLatin1(member.name);
            if (member.need == Required && !read.contains(name))
                fail(text, tr("the required field %1 is missing").arg(name));
        }
    }

    Read list(const Read &each)
    {
        return [this, each](QByteArrayView value) {
            int count = 0;
            Json::forEachElement(value, [&](QByteArrayView element) {
                ++count;
                if (m_reason.isEmpty())
                    each(element);
            });
            if (count == 0)
                fail(value, tr("expected a non-empty array"));
        };
    }

    Read text(QString &to)
    {
        return [this, &to](QByteArrayView value) {
            to = Json::text(value);
            if (!value.startsWith('"') || to.isEmpty())
                fail(value, tr("expected a non-empty string"));
        };
    }

    Read number(int &to, int min, int max)
    {
        return [=, this, &to](QByteArrayView value) {
            bool ok = false;
            to = value.toInt(&ok);
            if (value.startsWith('"') || value.endsWith(".0"))
                fail(value,
                     tr("expected an integer from %1 to %2, without quotes or a decimal point")
                         .arg(min)
                         .arg(max));
            if (!ok || to < min || to > max)
                fail(value, tr("expected an integer from %1 to %2").arg(min).arg(max));
        };
    }

    /// Reads a value, and remembers where it is.
    static Read placed(const Read &read, QByteArrayView &place)
    {
        return [read, &place](QByteArrayView value) {
            place = value;
            read(value);
        };
    }

    QByteArray m_text;
    QString m_reason; ///< empty: no fault
    qsizetype m_offset = 0;
};

} // namespace EtcdRegistry
