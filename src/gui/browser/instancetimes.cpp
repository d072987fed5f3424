// SPDX-License-Identifier: MIT
#include "gui/browser/instancetimes.h"

#include "gui/browser/instancedelegate.h"
#include "gui/style/motion.h"
#include "gui/widgets/tableview.h"
#include "model/items/instancemodel.h"
#include "model/session/session.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

InstanceTimes::InstanceTimes(TableView &table, InstanceModel &model, InstanceDelegate &delegate,
                             const Session &session, QObject *parent)
    : QObject(parent)
    , m_table(table)
    , m_model(model)
    , m_delegate(delegate)
    , m_session(session)
{
    for (int column = 0; column < InstanceColumn::count(); ++column) {
        if (InstanceColumn::timingOf(column) != InstanceColumn::Spec::Timing::None)
            m_timedColumns += column;
    }
    m_fadeTimer.setInterval(40ms);
    connect(&m_fadeTimer, &QTimer::timeout, this, &InstanceTimes::show);
    connect(&session, &Session::ticked, this, &InstanceTimes::show);
    connect(&session.model(), &RegistryModel::updated, this, &InstanceTimes::show);
    connect(&session, &Session::silenceChanged, &delegate, &RowDelegate::setPale);
    delegate.setPale(session.isSilent());
    const auto moved = [this] { m_firstTime = -1; }; // m_times are those of other rows
    connect(&model, &QAbstractItemModel::rowsInserted, this, moved);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, moved);
    connect(&model, &QAbstractItemModel::layoutChanged, this, moved);
    Motion::ask(this, [this](bool isReduced) {
        m_motionIsReduced = isReduced;
        updateFlashing();
    });
}

void InstanceTimes::show()
{
    const bool passes = m_session.now() != m_model.now();
    m_model.setNow(m_session.now());
    m_model.setSilentSince(m_session.silentSince());
    if (!m_table.isVisible())
        return m_fadeTimer.stop();
    const auto [first, last] = m_table.visibleRows();
    QList<Times> times;
    bool fades = false;
    for (int row = first; row >= 0 && row <= last; ++row) {
        times.append(timesOf(row));
        fades = fades || times.last().freshness > 0;
        const auto i = row - first;
        const bool known = first == m_firstTime && i < m_times.size();
        if (!known || times.last().freshness != m_times[i].freshness)
            m_table.updateCells(m_model.index(row, 0),
                                m_model.index(row, m_model.columnCount() - 1));
        else if (times.last() != m_times[i])
            m_table.updateCells(m_model.index(row, m_timedColumns.constFirst()),
                                m_model.index(row, m_timedColumns.constLast()));
    }
    m_times = times;
    m_firstTime = first;
    if (!fades || !passes)
        m_fadeTimer.stop();
    else if (!m_fadeTimer.isActive())
        m_fadeTimer.start();
}

InstanceTimes::Times InstanceTimes::timesOf(int row) const
{
    QStringList texts;
    for (const int column : m_timedColumns)
        texts += m_model.index(row, column).data().toString();
    const QModelIndex life = m_model.index(row, InstanceModel::LivesOn);
    const double pixels = m_table.columnWidth(InstanceModel::LivesOn) * m_table.devicePixelRatioF();
    return {.texts = texts,
            .bar = qRound(life.data(InstanceModel::LifeRole).toDouble() * pixels),
            .freshness =
                m_delegate.isFlashing() ? life.data(InstanceModel::FreshnessRole).toDouble() : 0};
}

void InstanceTimes::setFlashing(bool flashing)
{
    m_flashing = flashing;
    updateFlashing();
}

void InstanceTimes::updateFlashing()
{
    const bool flashing = m_flashing && !m_motionIsReduced;
    m_delegate.setFlashing(flashing);
    m_table.viewport()->update();
}

} // namespace EtcdRegistry
