// SPDX-License-Identifier: MIT
#include "gui/browser/otherstorenotice.h"

#include "base/continuation.h"
#include "model/session/session.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

OtherStoreNotice::OtherStoreNotice(Session &session)
    : NoticeBar(nullptr, std::nullopt)
    , m_session(session)
{
    m_timer.callOnTimeout(this, &OtherStoreNotice::look);
    if (!session.registries().coversBothStores())
        m_timer.start(1s);
}

void OtherStoreNotice::look()
{
    if (m_session.freshness() != Session::Freshness::Live)
        return; // the timer goes on
    m_timer.start(10min);
    // Most clusters have nothing in the other store, and a set of all keys can take a second.
    m_session.registry().otherStore({}) | then(this, [this](const std::optional<Api> &store) {
        if (store)
            compare();
    });
}

void OtherStoreNotice::compare()
{
    QSet<QString> shown;
    for (const Row &row : m_session.rows())
        shown.insert(row.instance->key());
    m_session.registry().otherStore(shown) | then(this, [this](const std::optional<Api> &store) {
        if (store)
            tell(*store);
    });
}

void OtherStoreNotice::tell(Api store)
{
    m_timer.stop();
    show(tr("Some instances exist only in the cluster's %1 keyspace.")
             .arg(store == Api::V2 ? u"v2"_s : u"v3"_s),
         tr("Show the&m"), [this, store] { Q_EMIT storeRequested(store); });
}

} // namespace EtcdRegistry
