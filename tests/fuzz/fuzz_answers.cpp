// SPDX-License-Identifier: MIT
#include "base/plaintext.h"
#include "fuzz.h"
#include "historyrecords.h"
#include "model/health/healthmonitor.h"
#include "model/rows/servicestate.h"
#include "model/sharing/answercache.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

/// Lines that alternate between a key, without the prefix of the answers, and its value.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QByteArrayList lines =
        QByteArray(reinterpret_cast<const char *>(data), qsizetype(size)).split('\n');
    AnswerCache cache;
    for (qsizetype i = 0; i + 1 < lines.size(); i += 2)
        cache.add({{.key = answersPrefix + QString::fromUtf8(lines[i]), .value = lines[i + 1]}});
    const AnswerCache::Contents contents =
        cache.contents(size % 2 == 0 ? 0 : inMs(std::chrono::hours(1)));
    const auto isPlainLine = [](const QString &text) {
        return plainText(text, wholeText, Secrets::Shown) == text;
    };
    HOLDS(contents.notices.size() <= 3 && std::ranges::all_of(contents.notices, isPlainLine));
    for (const SharedAnswers exact = cache.contents(0).records.answers;
         const auto &[id, answer] : exact) {
        const QByteArray value = encodeAnswer(answer);
        HOLDS(value.size() > maxAnswerBytes
              || decodeAnswer(answerKeyOf(id), value).answer == answer);
    }

    // Whatever hides the death of web names its author.
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    const InstancePtr web = HistoryRecords::instance(HistoryRecords::record(u"web"_s, u"own"_s), 3);
    HealthMonitor monitor;
    monitor.setDevelopment(false);
    monitor.setListed(web->registry, true);
    monitor.record({.kind = Change::Kind::Expired, .live = {web}}, {21, now, now});
    monitor.setTeamRecords(contents.records);
    const RowsUpdate verdict = monitor.update({}, {}, {});
    bool isReported = false;
    for (const auto all = verdict.services + verdict.unlisted; const ServiceCounts &each : all) {
        HOLDS(std::ranges::all_of(answerTexts(each), isPlainLine));
        isReported |= each.id() == ServiceId::of(*web)
                      && (stateOf(each) == ServiceState::Down || !answerTexts(each).isEmpty());
    }
    HOLDS(isReported);
    return 0;
}
