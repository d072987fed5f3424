// SPDX-License-Identifier: MIT
#include "model/compare/instancecomparison.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/compare/comparedfields.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

/// The instances that have one value of a field.
struct ValueGroup
{
    QByteArray neutral;   ///< the value without their addresses and IDs; null: nothing is left
    bool isExact = false; ///< what looks like one's own address is another's setting
    std::vector<int> holders{};
};

struct FieldTally
{
    QString path;
    bool isNestedAddress = false;
    int count = 0;
    QHash<QByteArray, ValueGroup> byJson{};

    bool isState() const { return path == QLatin1StringView(ComparedFields::stateField); }
};

/// The part of a JSON value that is at these paths; null: none is.
QByteArray pruned(QByteArrayView json, const QString &path, const QSet<QString> &paths, int depth)
{
    constexpr int maxDepth = 12;
    if (depth > 0 && paths.contains(path))
        return json.toByteArray();
    if (depth == maxDepth)
        return {};
    const auto below = [&](const QString &name, QByteArrayView value) {
        return pruned(value, depth > 0 ? QString(path + u'.' + name) : name, paths, depth + 1);
    };
    QByteArrayList parts;
    if (json.startsWith('{')) {
        std::ignore = Json::forEachField(json, [&](QByteArrayView name, QByteArrayView value) {
            if (const QByteArray kept = below(Json::text(name), value); !kept.isNull())
                parts += name.toByteArray() + ':' + kept;
        });
    } else if (json.startsWith('[')) {
        int index = 0;
        Json::forEachElement(json, [&](QByteArrayView value) {
            if (const QByteArray kept = below(QString::number(index), value); !kept.isNull()) {
                parts.resize(index, "{}"_ba); // so that the element keeps its path
                parts += kept;
            }
            ++index;
        });
    }
    return parts.isEmpty() ? QByteArray() : json.front() + parts.join(',') + json.back();
}

struct InstanceComparisonText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::InstanceComparison)
};

class InstanceComparer
{
    using Field = InstanceComparison::Field;
    using Value = InstanceComparison::Value;

public:
    explicit InstanceComparer(const Rows &rows)
        : m_rows(rows)
    {}

    void add(int row)
    {
        const Instance instance = *m_rows[row].instance;
        Reader &reader = readerOf(instance.registry);
        ComparedFields::Values values = reader.fields.of(instance);
        reader.fields.mask(values, instance);
        for (int field = int(reader.tallies.size()); field < reader.fields.count(); ++field)
            reader.tallies.push_back(tallyOf(reader.fields, field));
        for (ComparedFields::Value &value : values) {
            FieldTally &tally = m_tallies[reader.tallies[size_t(value.field)]];
            if (tally.isNestedAddress && !isOwnAddress(value.json, instance))
                value.masked = value.json;
            ValueGroup &group = tally.byJson[value.json];
            if (group.holders.empty())
                group.neutral = value.masked;
            group.isExact |= group.neutral != value.masked || value.masked == value.json;
            group.holders.push_back(row);
            ++tally.count;
        }
    }

    InstanceComparison result()
    {
        constexpr int maxFields = InstanceComparison::maxFields;
        InstanceComparison comparison{.rows = m_rows};
        QList<Field> state, unique;
        QSet<QString> shared;
        for (const FieldTally &tally : m_tallies) {
            if (tally.count == m_rows.size() && tally.byJson.size() == 1) {
                shared.insert(tally.path);
                continue;
            }
            const std::vector<ValueGroup> groups = groupsOf(tally);
            const bool isUnique = std::ssize(groups) == m_rows.size() && groups.size() > 2;
            const bool isAlike =
                groups.size() == 1 && (tally.count == m_rows.size() || groups[0].neutral.isNull());
            if (groups.empty()) // noise
                continue;
            if (isAlike || (isUnique && tally.isNestedAddress)) {
                comparison.addresses += plainLine(tally.path);
                continue;
            }
            if (tally.isState()) {
                state += fieldOf(tally, groups);
                continue;
            }
            ++comparison.differingCount;
            if (auto &list = isUnique ? unique : comparison.fields; list.size() < maxFields)
                list += fieldOf(tally, groups);
        }
        comparison.fields = state + (comparison.fields + unique).mid(0, maxFields);
        if (!m_rows.isEmpty())
            comparison.shared = pruned(
                QByteArrayView(maskValue(fieldsOf(*m_rows[0].instance))).trimmed(), {}, shared, 0);
        return comparison;
    }

private:
    struct Reader
    {
        ComparedFields fields;
        std::vector<size_t> tallies{}; ///< for each of its fields
    };

    static bool isOwnAddress(const QByteArray &json, const Instance &instance)
    {
        const QString text = Json::text(json);
        return text == instance.port || text == instance.hostname || text == instance.host
               || (!instance.hostname.isEmpty() && text.contains(instance.hostname + u':'));
    }

    /// Joins the values that differ only in their holders' addresses; the most frequent first.
    static std::vector<ValueGroup> groupsOf(const FieldTally &tally)
    {
        QHash<QByteArray, size_t> indexes;
        std::vector<ValueGroup> groups;
        for (auto each = tally.byJson.cbegin(); each != tally.byJson.cend(); ++each) {
            const QByteArray &key = each->isExact ? each.key() : each->neutral;
            if (!indexes.contains(key)) {
                indexes.insert(key, groups.size());
                groups.push_back({key, each->isExact});
            }
            std::ranges::copy(each->holders, std::back_inserter(groups[indexes[key]].holders));
        }
        for (ValueGroup &group : groups)
            std::ranges::sort(group.holders);
        std::ranges::sort(groups, {}, [](const ValueGroup &group) {
            return std::pair(-std::ssize(group.holders), group.holders.front());
        });
        return groups;
    }

    Reader &readerOf(RegistryId registry)
    {
        const auto found =
            std::ranges::find(m_readers, registry, &std::pair<RegistryId, Reader>::first);
        return found != m_readers.end()
                   ? found->second
                   : m_readers.emplace_back(registry, Reader{{registry, {}}}).second;
    }

    size_t tallyOf(const ComparedFields &fields, int field)
    {
        const QString &path = fields.name(field);
        if (!m_indexes.contains(path)) {
            m_indexes.insert(path, m_tallies.size());
            m_tallies.push_back({path, fields.isNestedAddress(field)});
        }
        return m_indexes.value(path);
    }

    /// It is read from the masked document, because only its surroundings may show that a value is
    /// a secret.
    QByteArray maskedJson(const QString &path, const ValueGroup &group)
    {
        const auto [found, isNew] = m_masked.try_emplace(group.holders.front());
        if (isNew) {
            Instance instance = *m_rows[group.holders.front()].instance;
            instance.document = maskValue(instance.document);
            ComparedFields fields(instance.registry, {});
            ComparedFields::Values values = fields.of(instance);
            fields.mask(values, instance);
            for (const ComparedFields::Value &value : values)
                found->second.insert(fields.name(value.field), value);
        }
        const auto value = found->second.constFind(path);
        if (value == found->second.cend())
            return R"("***")"_ba;
        const QByteArray json = group.isExact ? value->json : value->masked;
        return json.isNull() ? R"("{address}")"_ba : maskValue(json, path);
    }

    Field fieldOf(const FieldTally &tally, const std::vector<ValueGroup> &groups)
    {
        constexpr size_t maxValues = 8;
        const size_t shown = groups.size() > maxValues ? maxValues - 3 : groups.size();
        QByteArrayList jsons;
        QStringList texts;
        for (size_t i = 0; i < shown; ++i) {
            jsons += maskedJson(tally.path, groups[i]);
            texts += plainLine(Json::text(jsons.constLast()));
        }
        Field field{plainLine(tally.path), {}};
        for (qsizetype i = 0; i < texts.size(); ++i) {
            QString text = texts[i];
            if (text.trimmed() != text || text.isEmpty()
                || texts.count(text) > jsons.count(jsons[i]))
                text = plainLine(QString::fromUtf8(jsons[i])); // "10" is not 10
            if (jsons.count(jsons[i]) > 1
                || (text.size() >= longestLine && texts.count(texts[i]) > 1))
                text = u"%1 #%2"_s.arg(text, QString::number(i + 1));
            const std::vector<int> &holders = groups[size_t(i)].holders;
            field.values += {Value::Kind::Set, text, int(holders.size()), holders};
        }
        if (shown < groups.size()) {
            Value others{Value::Kind::Others,
                         InstanceComparisonText::tr("%L1 other values").arg(groups.size() - shown)};
            for (size_t i = shown; i < groups.size(); ++i)
                std::ranges::copy(groups[i].holders, std::back_inserter(others.holders));
            others.count = int(others.holders.size());
            field.values += others;
        }
        if (tally.count < m_rows.size())
            field.values += {Value::Kind::NotSet,
                             tally.isState() ? InstanceComparisonText::tr("not drained or broken")
                                             : InstanceComparisonText::tr("not set"),
                             int(m_rows.size()) - tally.count};
        return field;
    }

    const Rows &m_rows;
    std::vector<std::pair<RegistryId, Reader>> m_readers;
    std::vector<FieldTally> m_tallies;
    QHash<QString, size_t> m_indexes;                              ///< into m_tallies, by path
    std::map<int, QHash<QString, ComparedFields::Value>> m_masked; ///< by row and path
};

} // namespace

/// Those without the field are not stored: most of 100,000 instances may lack each of many fields.
Rows InstanceComparison::instancesWith(const Field &field, const Value &value) const
{
    const bool isUnset = value.kind == Value::Kind::NotSet;
    std::vector<bool> isWanted(size_t(rows.size()), isUnset);
    for (const Value &each : field.values) {
        if (isUnset || &each == &value) {
            for (const int holder : each.holders)
                isWanted[size_t(holder)] = !isUnset;
        }
    }
    Rows found;
    for (qsizetype i = 0; i < rows.size(); ++i) {
        if (isWanted[size_t(i)])
            found += rows[i];
    }
    return found;
}

InstanceComparison compareInstances(const Rows &rows, const std::atomic<bool> &isCancelled)
{
    InstanceComparer comparer(rows);
    for (int row = 0; row < rows.size(); ++row) {
        if (isCancelled)
            return {};
        comparer.add(row);
    }
    return comparer.result();
}

} // namespace EtcdRegistry
