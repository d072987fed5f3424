// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/sharedanswer.h"

#include <QJsonArray>

namespace EtcdRegistry {

// The keys and values of shared answers and test marks; see docs/internals/shared-history.md.
// Their times are on etcd's clock. Pure; any thread.

constexpr int answerFormatVersion = 1;
constexpr qsizetype maxAnswerBytes = 64 << 10;
constexpr QLatin1StringView answersPrefix{"/etcd-registry-browser/history/answers/"};

/// Says that one v2 key is a test registration.
struct TestMark
{
    QString key{};
    qint64 createRevision = 0;
    Attribution by{};      ///< its time is that of the registration
    EpochMs renewedAt = 0; ///< when the test was last known to run

    bool operator==(const TestMark &) const = default;
};

QString answersPrefixOf(RegistryId registry);
RegistryId registryOfAnswer(const QString &key); ///< null: it is not below such a prefix
QString answerKeyOf(const ServiceId &service);
QString testMarkKeyOf(RegistryId registry, const TestMark &mark);

QByteArray encodeAnswer(const SharedAnswer &answer);
QByteArray encodeTestMark(const TestMark &mark);

/// What one key below answersPrefix says.
struct DecodedAnswer
{
    enum class Fault : quint8 { None, Damaged, Newer };

    Fault fault = Fault::None; ///< with a fault, the rest is empty
    ServiceId service{};       ///< of a test mark, only its registry
    SharedAnswer answer{};
    std::optional<TestMark> test{};
};
DecodedAnswer decodeAnswer(const QString &key, const QByteArray &value); ///< from anybody

// The services file has these too.
QJsonArray departuresJson(const AcceptedDepartures &departures);
std::optional<AcceptedDepartures> departuresFromJson(const QJsonValue &json); ///< no value: invalid

} // namespace EtcdRegistry
