// SPDX-License-Identifier: MIT
#include "http/failures.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

void Failures::add(const Error &error)
{
    m_errors.removeIf([&](const Error &known) { return known.endpoint == error.endpoint; });
    m_errors.append(error);
}

/// How much an error says about the cause: a node's answer says more than that there was none.
static int weightOf(const Error &error)
{
    switch (error.code) {
    case Error::Code::Unreachable:
        return 0;
    case Error::Code::OtherCluster: // of which nothing is wanted
    case Error::Code::Unidentified:
        return 1;
    case Error::Code::Tls:
        return 2;
    case Error::Code::Timeout:
        return 3;
    case Error::Code::Protocol:
        return 4;
    case Error::Code::NotServed:
        return 5;
    case Error::Code::NoLeader:
        return 7;
    default:
        return 6;
    }
}

void Failures::addCutShort(const Error &timeout)
{
    const auto saysMore = [&](const Error &known) {
        return known.endpoint == timeout.endpoint && weightOf(known) > weightOf(timeout);
    };
    if (std::ranges::none_of(std::as_const(m_errors), saysMore))
        add(timeout);
}

Error Failures::summary(std::chrono::duration<double> took, std::chrono::milliseconds timeout) const
{
    if (m_errors.isEmpty()) {
        return {.code = Error::Code::InvalidArgument,
                .detail = QCoreApplication::translate("Transport", "No etcd endpoint is known.")};
    }
    Error error = *std::ranges::max_element(m_errors, {}, &weightOf);
    QStringList alike, others;
    for (const Error &each : m_errors)
        (each.code == error.code ? alike : others).append(each.endpoint);
    error.endpoint = alike.join(", "_L1);
    if (error.code == Error::Code::Timeout && took > timeout) {
        error.detail =
            QCoreApplication::translate("Transport", "no response within %1 s")
                .arg(took < 2s ? std::round(10 * took.count()) / 10 : std::round(took.count()));
    }
    if (!others.isEmpty()) {
        error.detail = QCoreApplication::translate("Transport", "%1; also failed: %2")
                           .arg(error.detail, others.join(", "_L1));
    }
    return error;
}

} // namespace EtcdRegistry
