// SPDX-License-Identifier: MIT
#include "gui/browser/otherstorenotice.h"

#include "base/continuation.h"
#include "model/session/session.h"

#include <QPointer>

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
    QSet<QString> shown;
    for (const Row &row : m_session.rows())
        shown.insert(row.instance->key);
    // This notice may go before the answer comes.
    m_session.registry().otherStore(shown)
        | then(&m_session, [self = QPointer(this)](const std::optional<Api> &store) {
              if (self && store)
                  self->tell(*store);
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
