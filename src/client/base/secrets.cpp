// SPDX-License-Identifier: MIT
#include "base/secrets.h"

#include "base/json.h"
#include "base/kubernetesvalue.h"
#include "base/plaintext.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

constexpr auto secretMask = "***"_L1;

bool isSecretName(QStringView name)
{
    // The look-ahead exempts tokenizer, and names about a secret, such as token_url.
    static const QRegularExpression secret(
        u"(?i:(pass(word|wd|phrase)|secret|token|credential|authorization|pwd"
        "|(api|app|auth|access|private|secret|signing|encryption)[-_ ]?key)s?+)"
        "(?![a-z]|[-_]?(?i:file|path|ur[il]|name|ttl|type|endpoint|expir))"
        "|(?i:((basic|digest)[-_]?auth|auth[./](basic|digest))([./_]users([./]\\d+)?)?$)"
        "|((^|[-_.])(?i:pass)|Pass)$|密码|密钥|令牌"_s);
    return name.toString().contains(secret);
}

/// Whether the name is that of a quantity, such as max_tokens, and `text` begins with one.
bool isQuantity(QStringView name, QStringView text)
{
    static const QRegularExpression quantity(
        u"(?i:tokens)[^.]*$|([-_.]|(?<=[a-z])(?=[A-Z]))"
        "(?i:count|limit|length|size|rate|budget|timeout|interval|age|days|seconds)$"_s);
    static const QRegularExpression number(uR"(^\s*(\\*")?-?\d{1,9}(\.\d+)?($|[\s\\",;&}]))"_s);
    return name.toString().contains(quantity) && text.left(32).toString().contains(number);
}

bool isSecret(QStringView name, QStringView text)
{
    return isSecretName(name) && !isQuantity(name, text);
}

/// Whether these JSON fields include one such as "name":"DB_PASSWORD".
bool namesSecret(QStringView fields, QStringView value)
{
    static const QRegularExpression name(uR"re("(?i:name|key)\\*"\s*:\s*\\*"([^"\\]*))re"_s);
    return isSecret(name.match(fields.toString()).captured(1), value);
}

bool isNameCharacter(QChar c)
{
    return c.isLetterOrNumber() || c == u'_' || c == u'-' || c == u'.';
}

bool hidesNothing(QStringView value)
{
    return value.isEmpty() || value == u"null" || value == u"true" || value == u"false";
}

/// The index of the @ after the login of the URL whose authority begins at `from`; -1: none.
/// People leave / ? # and @ unescaped in passwords, so only a complete host ends the search.
qsizetype endOfLogin(QStringView text, qsizetype from)
{
    qsizetype end = -1, colon = -1;
    bool isHost = true;
    for (qsizetype i = from; i < text.size() && text[i] > u' ' && text[i] != u'"'; ++i) {
        const QChar c = text[i];
        if (text.sliced(i).startsWith(u"://") || text.sliced(i).startsWith(uR"(:\/\/)")
            || (QStringView(u"/?#").contains(c) && (end >= 0 || (isHost && colon != i - 1))))
            break;
        if (c == u'@')
            end = i;
        else if (c == u':' && colon < 0 && text[from] != u'[')
            colon = i;
        else if (colon >= 0 && !c.isDigit())
            isHost = false;
        i += c == u'\\' && !text.sliced(i + 1).startsWith(u'/')
             && !text.sliced(i + 1).startsWith(u'@');
    }
    return end;
}

/// Hides each line between the head and the foot of a PEM private key. This is a pass of its own,
/// because the mask of a named value would hide only the head.
QString withoutPrivateKeys(const QString &text)
{
    static const QRegularExpression key(
        uR"((-----BEGIN [A-Z0-9 ]{0,30}PRIVATE KEY(?: BLOCK)?-----)()"
        uR"((?:[^"\\-]++|\\++(?!")|-(?!----END ))*+))"_s);
    static const QRegularExpression line(uR"([^\s][^\r\n]*+)"_s);
    if (!text.contains("PRIVATE KEY"_L1))
        return text;
    QString result;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch &match : key.globalMatch(text)) {
        result += text.sliced(copied, match.capturedEnd(1) - copied)
                  + match.captured(2).replace(line, secretMask);
        copied = match.capturedEnd();
    }
    return result + text.sliced(copied);
}

class SecretMasker
{
public:
    SecretMasker(const QString &text, bool hasSettingLines)
        : m_text(withoutPrivateKeys(text))
        , m_hasSettingLines(hasSettingLines)
        , m_isDocument(hasSettingLines)
    {}

    QString run(bool isSecretJson = false)
    {
        if (isSecretJson)
            hideJson(0, 0);
        for (qsizetype i = 0; i < m_text.size(); i = std::max(i + 1, m_copied)) {
            if (at(i) == u'@')
                hideBareLogin(i);
            else if (at(i) == u':' && (startsAt(i, u"://") || startsAt(i, uR"(:\/\/)")))
                hideUrlPassword(i + (at(i + 1) == u'/' ? 3 : 5));
            else if (const qsizetype size = encodedSchemeEnd(i))
                hideEncodedPassword(i + size);
            else if (isEscape(i, u"%3D"))
                hideEncodedValue(i);
            else if (at(i) == u':' && isPasswordHash(i + 1))
                hide(i + 1, endOfWord(i + 1, u" ,'\""));
            else if (at(i) == u':' || at(i) == u'=')
                hideNamedValue(i);
            else if (at(i) == u'-' && !isNameCharacter(at(i - 1)))
                hideArgument(i);
            else if (at(i) == u'>' && m_isDocument)
                hideElement(i);
            else if (at(i) == u'B' && startsAt(i, u"Bearer "))
                hideWord(i);
        }
        return m_copied == 0 ? m_text : m_result + m_text.sliced(m_copied);
    }

private:
    QChar at(qsizetype i) const { return i >= 0 && i < m_text.size() ? m_text[i] : QChar(); }
    QStringView part(qsizetype from, qsizetype to) const
    {
        return QStringView(m_text).mid(from, to - from);
    }
    QStringView rest(qsizetype from) const { return QStringView(m_text).mid(from); }
    bool startsAt(qsizetype i, QStringView text) const { return part(i, i + text.size()) == text; }

    /// The first index, going by `step`, whose character fails the test or is already copied.
    template <typename Test>
    qsizetype skip(qsizetype i, int step, Test test) const
    {
        while (i >= m_copied && i < m_text.size() && test(m_text[i]))
            i += step;
        return i;
    }
    qsizetype skipAll(qsizetype i, int step, QStringView set) const
    {
        return skip(i, step, [set](QChar c) { return set.contains(c); });
    }
    qsizetype skipTo(qsizetype i, int step, QStringView set) const
    {
        return skip(i, step, [set](QChar c) { return c >= u' ' && !set.contains(c); });
    }

    /// Leaves the backslashes that escape the delimiter.
    qsizetype endOfWord(qsizetype i, QStringView delimiters) const
    {
        return skipAll(skipTo(i, 1, delimiters) - 1, -1, u"\\") + 1;
    }

    void hide(qsizetype from, qsizetype to, const QString &quote = {})
    {
        if (from < m_copied || from >= to || hidesNothing(part(from, to)))
            return;
        m_result.append(part(m_copied, from)).append(quote + secretMask + quote);
        m_copied = to;
    }

    void hideUrlPassword(qsizetype from)
    {
        const qsizetype end = endOfLogin(m_text, from);
        if (end < 0)
            return hideEncodedPassword(from);
        const qsizetype colon = part(from, end).indexOf(u':');
        // Our own connection strings have a user without a password too, but a short one.
        constexpr qsizetype minTokenSize = 20;
        const qsizetype scheme = skipAll(from - 1, -1, u":/\\");
        const bool isWeb = startsAt(scheme - 3, u"http") || startsAt(scheme - 4, u"https");
        if (colon >= 0 && from + colon + 1 < end && !startsAt(from + colon, u":x-oauth-basic@"))
            hide(from + colon + 1, end);
        else if (isWeb && (m_isDocument || end - from >= minTokenSize))
            hide(from, colon < 0 ? end : from + colon);
        else
            hideEncodedPassword(from);
    }

    bool isEscape(qsizetype i, QStringView escape) const
    {
        return at(i) == u'%' && rest(i).startsWith(escape, Qt::CaseInsensitive);
    }

    /// The length of a :// at this index that is percent-encoded at least in part; 0: there is
    /// none.
    qsizetype encodedSchemeEnd(qsizetype i) const
    {
        const qsizetype colon = at(i) == u':' ? 1 : isEscape(i, u"%3A") ? 3 : 0;
        return colon == 0                       ? 0
               : isEscape(i + colon, u"%2F%2F") ? colon + 6
               : startsAt(i + colon, u"//")     ? colon + 2
                                                : 0;
    }

    /// pg%3A%2F%2Fuser%3Apassword%40host
    void hideEncodedPassword(qsizetype from)
    {
        qsizetype to = from;
        while (at(to) > u' ' && at(to) != u'"' && encodedSchemeEnd(to) == 0
               && !startsAt(to, uR"(:\/\/)"))
            ++to;
        if (!part(from, to).contains(u"%40") && !part(from, to).contains(u'@'))
            return;
        QString decoded;
        QList<qsizetype> places;
        for (qsizetype i = from; i < to; ++i) {
            places += i;
            const ushort code = at(i) == u'%' ? part(i + 1, i + 3).toUShort(nullptr, 16) : 0;
            decoded += code == 0 ? at(i) : code <= u'"' || code == u'\\' ? u'_' : QChar(code);
            i += code == 0 ? 0 : 2;
        }
        const qsizetype end = endOfLogin(decoded, 0);
        if (const qsizetype colon = decoded.indexOf(u':'); colon >= 0 && colon < end)
            hide(places[colon + 1], places[end]);
    }

    /// %3Fpassword%3Dx%26a%3D1
    void hideEncodedValue(qsizetype sign)
    {
        const qsizetype before = skip(sign - 1, -1, isNameCharacter);
        const qsizetype name = std::min(before + (at(before) == u'%' ? 3 : 1), sign);
        if (!isSecret(part(name, sign), {}))
            return;
        qsizetype end = sign + 3;
        while (at(end) > u' ' && !QStringView(u"&\"\\").contains(at(end)) && !isEscape(end, u"%26"))
            ++end;
        hide(sign + 3, end);
    }

    /// As in the user:hash of htpasswd and Traefik.
    bool isPasswordHash(qsizetype i) const
    {
        static const QRegularExpression hash(uR"(^(\$\$?(apr1|2[abxy]?|[156])\$|\{SHA\}))"_s);
        return (at(i) == u'$' || startsAt(i, u"{S")) && part(i, i + 8).toString().contains(hash);
    }

    /// --password x, and "--password","x"
    void hideArgument(qsizetype dash)
    {
        const qsizetype end = skip(dash, 1, isNameCharacter);
        const qsizetype quote = skipAll(end, 1, u"\\");
        const bool isElement = startsAt(quote, u"\",");
        const qsizetype from =
            isElement ? skipAll(quote + 2, 1, u" \t\r\n") : skipAll(end, 1, u" ");
        if (!m_isDocument || from == end || at(skipAll(from, 1, u"\\\"")) == u'-'
            || !isSecret(part(dash, end), rest(from)))
            return;
        const qsizetype escapes = quote - end;
        if (!isElement)
            hideWord(from);
        else if (at(from + escapes) == u'"'
                 && at(skipAll(endOfString(from + escapes + 1, escapes), 1, u"\\\" ")) != u':')
            hideJson(from, escapes);
    }

    /// <password>x</password>
    void hideElement(qsizetype bracket)
    {
        const qsizetype before = skip(bracket - 1, -1, isNameCharacter);
        if (at(before) != u'<')
            return;
        const qsizetype end = endOfWord(bracket + 1, u"<\"");
        if (isSecret(part(before + 1, bracket), part(bracket + 1, end)))
            hide(bracket + 1, end);
    }

    /// user:password@host:port, and MySQL's user:password@tcp(host)
    void hideBareLogin(qsizetype sign)
    {
        const qsizetype host = skip(sign + 1, 1, isNameCharacter);
        const qsizetype port = skipAll(host + 1, 1, u"0123456789");
        if (at(host) != u'('
            && (at(host) != u':' || port == host + 1 || at(port).isLetter() || at(port) == u'@'))
            return;
        qsizetype from = sign;
        while (from > m_lastLogin && at(from - 1) > u' '
               && !QStringView(u"\",/").contains(at(from - 1)))
            --from;
        m_lastLogin = port;
        if (const qsizetype colon = part(from, sign).indexOf(u':'); colon >= 0)
            hide(from + colon + 1, sign);
    }

    void hideNamedValue(qsizetype separator)
    {
        const qsizetype last = skipAll(separator - 1, -1, u" \t\r\n");
        if (at(separator) == u':' && at(last) == u'"') {
            const qsizetype end = skipAll(last - 1, -1, u"\\") + 1;
            const qsizetype begin = skipTo(end - 1, -1, u"\"") + 1;
            const QStringView name = part(begin, end);
            m_isDocument = true;
            if (separator >= m_jsonEnd
                && (isSecret(name, rest(separator + 1))
                    || (name.compare(u"value", Qt::CaseInsensitive) == 0
                        && isBesideSecretName(begin, separator + 1, last - end))))
                hideJson(separator + 1, last - end);
            return;
        }
        const qsizetype end = at(last) == u'\'' ? last : last + 1;
        const qsizetype before = skip(end - 1, -1, isNameCharacter);
        const QStringView name = part(before + 1, end);
        const bool isLine = m_hasSettingLines && at(skipAll(before, -1, u" \t-")) < u' '
                            && at(separator + 1) == u' ';
        // Without a space, a colon is as likely to separate a host from its port.
        const bool isPair =
            at(separator) == u'=' || (m_isDocument && (at(separator + 1) == u' ' || end == last));
        if (!isPair || !isSecret(name, rest(separator + 1)))
            return;
        if (isLine)
            hide(separator + 2, skipTo(separator + 2, 1, {}));
        else if (at(separator) == u':' || last + 1 < separator)
            hideWord(skipAll(separator + 1, 1, u" "));
        else
            hideWord(separator + 1);
    }

    /// Whether the object whose field "value" has its name and value here names a secret.
    bool isBesideSecretName(qsizetype name, qsizetype value, qsizetype escapes) const
    {
        constexpr qsizetype reach = 300; // keeps the time linear
        const qsizetype from = skipAll(value, 1, u" \t\r\n\\");
        const qsizetype end = at(from) == u'"' ? endOfString(from + 1, escapes) : from;
        const QStringView before = part(0, name).right(reach), after = rest(end).left(reach);
        return namesSecret(before.sliced(before.lastIndexOf(u'{') + 1), rest(value))
               || namesSecret(after.left(after.indexOf(u'}')), rest(value));
    }

    /// Hides one word or quoted text, after the scheme of an Authorization header if there is one.
    void hideWord(qsizetype from)
    {
        for (const QLatin1StringView scheme : {"Bearer "_L1, "Basic "_L1, "Token "_L1}) {
            if (rest(from).startsWith(scheme, Qt::CaseInsensitive))
                from += scheme.size();
        }
        if (at(from) == u'\'')
            hide(from + 1, endOfWord(from + 1, u"'\""));
        else if (startsAt(from, uR"(\")") || (at(from) == u'"' && isNameCharacter(at(from + 1))))
            hideJson(from, at(from) == u'"' ? 0 : 1);
        else
            hide(from, endOfWord(from, u" &;\""));
    }

    /// Hides the strings and numbers of one value. In JSON within a JSON string, each quote has
    /// `escapes` backslashes before it.
    void hideJson(qsizetype i, qsizetype escapes)
    {
        const QString quote = QString(escapes, u'\\') + u'"';
        int depth = 0;
        do {
            i = skipAll(i, 1, u" \t\r\n,:");
            if (startsAt(i, quote)) {
                const qsizetype from = i + quote.size();
                const qsizetype end = endOfString(from, escapes);
                i = startsAt(end, quote) ? end + quote.size() : end;
                if (depth == 0 || at(skipAll(i, 1, u" \t\r\n")) != u':')
                    hide(from, end);
            } else if (at(i) == u'"') {
                break; // the end of the enclosing string
            } else if (isNameCharacter(at(i))) {
                const qsizetype end = skipTo(i, 1, u" ,]}\"\\");
                hide(std::exchange(i, end), end, quote);
            } else {
                depth += int(at(i) == u'{' || at(i) == u'[') - int(at(i) == u'}' || at(i) == u']');
                i += at(i) == u'\\' ? 2 : 1;
            }
        } while (depth > 0 && i < m_text.size());
        m_jsonEnd = i;
    }

    qsizetype endOfString(qsizetype i, qsizetype escapes) const
    {
        for (qsizetype slashes = 0; at(i) >= u' '; ++i) {
            if (at(i) == u'"' && slashes % 2 == 0)
                return i;
            if (at(i) == u'"' && slashes % (2 * escapes + 2) == escapes)
                return i - escapes;
            slashes = at(i) == u'\\' ? slashes + 1 : 0;
        }
        return i;
    }

    const QString m_text;
    const bool m_hasSettingLines;
    bool m_isDocument; ///< rather than a sentence of ours, which may mention a password
    QString m_result;
    qsizetype m_copied = 0; ///< m_result stands for the text up to here
    // No part is searched twice.
    qsizetype m_lastLogin = 0;
    qsizetype m_jsonEnd = 0;
};

} // namespace

QString maskSecrets(const QString &text)
{
    const bool mayHaveOne = text.contains(u'@') || text.contains(u'=') || text.contains(u'"')
                            || text.contains(u'%') || text.contains(u'$')
                            || text.contains("Bearer "_L1) || text.contains("{SHA}"_L1)
                            || text.contains("PRIVATE KEY"_L1);
    return mayHaveOne ? SecretMasker(text, false).run() : text;
}

QString maskField(const QString &path, const QString &text)
{
    return !hidesNothing(text) && isSecret(path, text) ? secretMask
                                                       : SecretMasker(text, true).run();
}

QByteArray maskValue(const QByteArray &value, const QString &path)
{
    if (value.isEmpty())
        return value;
    const bool isWhole = !path.isEmpty() && isSecret(path, QString::fromLatin1(value.left(32)));
    if (isKubernetesValue(value) || (isWhole && Json::fault(value)))
        return secretMask.data();
    const bool isUtf8 = QByteArrayView(value).isValidUtf8();
    const QString text = isUtf8 ? QString::fromUtf8(value) : QString::fromLatin1(value);
    const QString masked = SecretMasker(text, true).run(isWhole);
    if (masked == text)
        return value;
    if (!isUtf8)
        return masked.toLatin1();
    const bool isMarked = value.startsWith(utf8ByteOrderMark); // decoding drops the mark
    return (isMarked ? utf8ByteOrderMark.toByteArray() : QByteArray()) + masked.toUtf8();
}

/// For each mask in a value, the text before it in its line, sorted.
static QStringList placesOfMasks(const QByteArray &value, const QString &path)
{
    constexpr qsizetype maxContext = 24;
    const QStringList parts = QString::fromLatin1(value).split(secretMask);
    if (parts.size() == 1)
        return {};
    // A word in a mask's place is hidden if a secret belongs there.
    QString probe = parts.first();
    for (qsizetype i = 1; i < parts.size(); ++i)
        probe += u"xMaSk%1x"_s.arg(i) + parts[i];
    static const QRegularExpression word(uR"(xMaSk(\d+)x)"_s);
    QSet<qsizetype> shown;
    const QString masked = QString::fromLatin1(maskValue(probe.toLatin1(), path));
    for (const QRegularExpressionMatch &match : word.globalMatch(masked))
        shown.insert(match.captured(1).toLongLong());
    QStringList places;
    for (qsizetype i = 1; i < parts.size(); ++i) {
        const QString context = parts[i - 1].right(maxContext).section(u'\n', -1);
        static const QRegularExpression opening(uR"((["'=]|: *)\z)"_s);
        const bool begins = (i == 1 && parts.first().isEmpty()) || context.contains(opening);
        const bool ends =
            parts[i].isEmpty() ? i + 1 == parts.size() : u"\"'&;\r\n"_s.contains(parts[i].front());
        if (!shown.contains(i) || (begins && ends))
            places += context;
    }
    places.sort();
    return places;
}

bool gainsMask(const QByteArray &before, const QByteArray &after, const QString &path)
{
    return after.contains("***")
           && !std::ranges::includes(placesOfMasks(before, path), placesOfMasks(after, path));
}

QString withoutLogin(const QString &address)
{
    if (!address.contains(u'@') || address.startsWith("unix:"_L1))
        return address;
    const qsizetype scheme = address.indexOf("://"_L1);
    const qsizetype from = scheme < 0 ? 0 : scheme + 3;
    const qsizetype end = endOfLogin(address, from);
    // Without a colon, it may be a protocol as in tcp@host.
    if (end < 0 || !address.first(end).contains(u':'))
        return address;
    return address.first(from) + address.sliced(end + 1);
}

} // namespace EtcdRegistry
