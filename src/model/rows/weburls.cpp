// SPDX-License-Identifier: MIT
#include "model/rows/weburls.h"

#include "base/plaintext.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

std::optional<QUrl> webUrl(const QString &text)
{
    constexpr qsizetype longest = 2000; // that every browser accepts
    if (!text.startsWith(u"http"_s, Qt::CaseInsensitive) || text.size() > longest
        || plainText(text, wholeText, Secrets::Shown) != text)
        return {};
    const QUrl url(text, QUrl::StrictMode);
    const bool isWeb = url.isValid() && !url.host().isEmpty()
                       && (url.scheme() == "http"_L1 || url.scheme() == "https"_L1);
    return isWeb ? std::optional(url) : std::nullopt;
}

QList<QUrl> webUrls(const QList<Row> &rows)
{
    QList<QUrl> urls;
    QSet<QUrl> known;
    for (const Row &row : rows) {
        const auto url = webUrl(row.instance->url());
        if (!url || known.contains(*url))
            continue;
        known.insert(*url);
        urls.append(*url);
    }
    return urls;
}

} // namespace EtcdRegistry
