// SPDX-License-Identifier: MIT
#include "cluster/nodeanswers.h"

#include "base/plaintext.h"
#include "cluster/discovery.h"
#include "etcd/answer.h"
#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "http/http.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

QList<QUrl> endpointsOf(const QList<Member> &members)
{
    QList<QUrl> endpoints;
    for (const Member &member : members) {
        for (const QUrl &endpoint : member.endpoints) {
            if (!endpoints.contains(endpoint))
                endpoints += endpoint;
        }
    }
    return endpoints;
}

namespace {

/// The id of a member, as etcd and etcdctl write it; empty: there is none.
QString idText(quint64 id)
{
    return id == 0 ? QString() : QString::number(id, 16);
}

/// Takes the members that a node names, as far as they have an id.
class MemberList
{
public:
    void add(const QString &id, const QString &name, const QList<QUrl> &clients, bool learner)
    {
        if (id.isEmpty() || m_members.size() == mostNodes)
            return;
        const QList<QUrl> endpoints = clients.mid(0, mostNodes - m_addresses);
        m_addresses += endpoints.size();
        m_members.append({id, quotable(name, 100), endpoints, learner});
    }
    const QList<Member> &members() const { return m_members; }

private:
    QList<Member> m_members;
    qsizetype m_addresses = 0;
};

} // namespace

Result<QList<Member>> membersIn(const Result<HttpReply> &reply, Api api)
{
    if (!reply)
        return reply.error();
    if (reply->status != 200)
        return errorFromReply(*reply);
    MemberList list;
    if (api == Api::V2) {
        const QJsonArray members =
            QJsonDocument::fromJson(reply->body).object().value("members"_L1).toArray();
        for (const QJsonValue &value : members) {
            const QJsonObject member = value.toObject();
            list.add(idText(member.value("id"_L1).toString().toULongLong(nullptr, 16)),
                     member.value("name"_L1).toString(), clientUrlsIn({member}), false);
        }
    } else if (const Result<Answer> answer = Answer::of(reply)) {
        namespace Field = ApiV3::Member;
        for (const Answer &member : answer->messages(Field::members)) {
            list.add(idText(member.id(Field::id)), member.text(Field::name),
                     nodesIn(member.texts(Field::clientUrls)),
                     member.integer(Field::isLearner) != 0);
        }
    }
    if (!list.members().isEmpty())
        return list.members();
    // etcd's gRPC proxy does not name the members behind it
    return Error{.code = reply->grpcStatus ? Error::Code::NotServed : Error::Code::Protocol,
                 .httpStatus = reply->status,
                 .endpoint = reply->endpoint.toString(),
                 .detail = QCoreApplication::translate("Error", "no members in the response")};
}

std::optional<std::chrono::milliseconds> clockAhead(const HttpReply &reply,
                                                    BootClock::time_point sent)
{
    const QString date = QString::fromLatin1(reply.date).replace("GMT"_L1, "+0000"_L1);
    const QDateTime told = QDateTime::fromString(date, Qt::RFC2822Date);
    if (!told.isValid())
        return {};
    const auto halfway = sent + (reply.received - sent) / 2;
    const auto since =
        std::chrono::duration_cast<std::chrono::milliseconds>(BootClock::now() - halfway);
    return std::chrono::milliseconds(QDateTime::currentDateTimeUtc().msecsTo(told)) + since + 500ms;
}

QString memberIdIn(const Result<HttpReply> &reply)
{
    const Result<Answer> answer = Answer::of(reply);
    return idText(answer ? answer->message(ApiV3::header).id(ApiV3::Header::memberId) : 0);
}

void readStatus(Node &node, const Answer &status)
{
    const Answer header = status.message(ApiV3::header);
    const quint64 leader = status.id(ApiV3::Status::leader);
    const quint64 self = header.id(ApiV3::Header::memberId);
    node.hasLeader = leader != 0;
    node.leader = *node.hasLeader && leader == self;
    node.learner = status.integer(ApiV3::Status::isLearner) != 0;
    node.id = idText(self);
    node.leaderId = idText(leader);
    node.clusterId = header.id(ApiV3::Header::clusterId);
    node.databaseSize = std::max<qint64>(status.integer(ApiV3::Status::dbSize), 0);
    node.revision = header.integer(ApiV3::Header::revision);
    node.committedIndex = status.integer(ApiV3::Status::raftIndex);
    node.appliedIndex = status.integer(ApiV3::Status::raftAppliedIndex);
    node.limits.quota = status.integer(ApiV3::Status::dbSizeQuota);
    const QStringList errors = status.texts(ApiV3::Status::errors);
    for (const QString &error : errors.mid(0, 10))
        node.troubles += quotable(error);
}

void readMetrics(Node &node, const QByteArray &metrics)
{
    const auto figure = [&metrics](const char *name) -> std::optional<qint64> {
        const QByteArray line = '\n' + QByteArray(name) + ' ';
        const qsizetype at = metrics.indexOf(line);
        if (at < 0)
            return {};
        const qsizetype begin = at + line.size();
        bool isNumber = false;
        const double value =
            metrics.mid(begin, metrics.indexOf('\n', begin) - begin).toDouble(&isNumber);
        return isNumber && std::abs(value) < 1e18 ? std::optional(qint64(value)) : std::nullopt;
    };
    if (const auto hasLeader = figure("etcd_server_has_leader"))
        node.hasLeader = *hasLeader != 0;
    node.leader = figure("etcd_server_is_leader") == 1;
    node.learner = figure("etcd_server_is_learner") == 1;
    node.databaseSize = std::max<qint64>(figure("etcd_mvcc_db_total_size_in_bytes").value_or(0), 0);
    node.limits.quota = figure("etcd_server_quota_backend_bytes").value_or(0);
    node.revision = figure("etcd_debugging_mvcc_current_revision").value_or(0);
    // Despite their names, these two are raft indexes.
    node.committedIndex = figure("etcd_server_proposals_committed_total").value_or(0);
    node.appliedIndex = figure("etcd_server_proposals_applied_total").value_or(0);
    static const QRegularExpression self(
        u"\\netcd_server_id\\{server_id=\"([0-9a-f]{1,16})\"\\} 1"_s);
    const QString id = self.match(QString::fromLatin1(metrics)).captured(1);
    if (!id.isEmpty())
        node.id = idText(id.toULongLong(nullptr, 16));
}

} // namespace EtcdRegistry
