// SPDX-License-Identifier: MIT
#include "model/history/store/valuemark.h"

#include "layout/allowlist.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

// Marks are letters, as ChangeRater would take a digit for a part of the document's numbers.
constexpr char wholeMark = 'W';
constexpr char firstStrippedMark = 'a';

char valueMark(bool isStripped, Instance::Problem problem, bool isDrained)
{
    return isStripped ? char(firstStrippedMark + 2 * int(problem) + int(isDrained)) : wholeMark;
}

Instance decodeMarked(RegistryId registry, Entry entry)
{
    const char mark = entry.value.front();
    entry.value.remove(0, 1);
    Instance instance = layoutOf(registry).decode(entry, registry.api(), {});
    if (mark == wholeMark)
        return instance;
    // What is left may lack required fields and contradict its key, so the recorder's finding
    // counts. But no forgery may pass other text off as JSON.
    if (instance.problem != Instance::Problem::NotAnObject)
        instance.problem = Instance::Problem((mark - firstStrippedMark) / 2);
    instance.isDrained = (mark - firstStrippedMark) % 2 != 0;
    instance.isStripped = true;
    instance.url = publicAddress(instance.url); // see publicKey()
    return instance;
}

} // namespace EtcdRegistry
