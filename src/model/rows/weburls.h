// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QUrl>

namespace EtcdRegistry {

constexpr int mostAtOnce = 5; ///< URLs that a browser is asked to open at a time

/// The URLs of these rows that can be opened in a browser, each once, in the order of the rows.
/// Only http and https: whoever may register a service must not choose what program starts here, or
/// with what file.
QList<QUrl> webUrls(const QList<Row> &rows);

/// The text as a URL; no value: it is none that can be opened in a browser.
std::optional<QUrl> webUrl(const QString &text);

} // namespace EtcdRegistry
