// SPDX-License-Identifier: MIT
#include "cli/output/output.h"

#include "base/json.h"
#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "cli/output/resulttable.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/translation.h"
#include "model/rows/comparerows.h"
#include "platform/files.h"
#include "process/terminal.h"

#include <QCoreApplication>
#include <QElapsedTimer>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <iostream>
#include <numeric>
#include <utility>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct CommandText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Command)
};

} // namespace

static QString colored(const QString &name, bool color)
{
    return color ? u"\u001b[33m"_s + plainText(name) + u"\u001b[39m"_s : plainText(name);
}

/// The names of services as they are, each with a NUL behind it, for shells. Names that can't be
/// shown unchanged are left out, as nobody could see what they are.
static QByteArray arguments(const QList<Instance> &instances)
{
    QByteArray result;
    for (const auto &instance : instances) {
        if (plainLines(instance.service, longestLine) == instance.service)
            result += instance.service.toUtf8() + '\0';
    }
    return result;
}

QByteArray names(const QList<Instance> &instances, bool color)
{
    QByteArray result, line;
    const QString *service = nullptr;
    for (const auto &instance : instances) {
        if (!service || *service != instance.service)
            line = colored(instance.service, color).toUtf8() + '\n';
        service = &instance.service;
        result += line;
    }
    return result;
}

static QByteArray urls(const QList<Instance> &instances, bool color)
{
    QByteArray result;
    for (const auto &instance : instances) {
        result +=
            (colored(instance.service, color) + u' ' + plainText(instance.url)).toUtf8() + '\n';
    }
    return result;
}

/// The fields of an instance, after its addresses where no field shows them.
static Json::Fields treeFields(const Instance &instance)
{
    const Result<Json::Fields> document = Json::fields(fieldsOf(instance));
    Json::Fields fields = document ? *document : Json::Fields();
    fields.removeIf([](const Json::Field &field) { return field.name == "name"_L1; });
    const QString urls = endpointsOf(instance).join(", "_L1);
    const auto showsThem = [&](const Json::Field &field) {
        return Json::text(field.value) == urls;
    };
    if (!urls.isEmpty() && std::ranges::none_of(fields, showsThem))
        fields.prepend({u"url"_s, Json::quoted(urls)});
    return fields;
}

QByteArray trees(const QList<Instance> &instances, bool color, Secrets secrets)
{
    QString result;
    for (const auto &instance : instances) {
        const Json::Fields fields = treeFields(instance);
        constexpr qsizetype widest = 40;
        qsizetype width = 0;
        for (const auto &field : fields)
            width = std::min(std::max(width, columnsOf(field.name)), widest);

        result += colored(instance.service, color) + u'\n';
        for (qsizetype i = 0; i < fields.size(); ++i) {
            const auto name = fields[i].name + u':';
            const QString padding(std::max<qsizetype>(width + 2 - columnsOf(name), 0), u' ');
            const QByteArray &value = fields[i].value;
            const auto line =
                name + padding
                + Json::text(secrets == Secrets::Shown ? value : maskValue(value, fields[i].name));
            result += (i + 1 < fields.size() ? u"├── "_s : u"└── "_s)
                      + plainText(line, wholeText, secrets) + u'\n';
        }
    }
    return result.toUtf8();
}

QByteArray jsonElements(const QList<Instance> &instances)
{
    qsizetype size = 0;
    for (const auto &instance : instances)
        size += instance.document.size() + 2;
    QByteArray result;
    result.reserve(size);
    for (const auto &instance : instances) {
        if (instance.problem == Instance::Problem::NotAnObject)
            continue;
        if (!result.isEmpty())
            result += ",\n";
        result += plainJson(instance.isObject() ? instance.document : documentJson(instance));
    }
    return result;
}

QByteArray jsonArray(const QList<Instance> &instances)
{
    return '[' + jsonElements(instances) + "]\n";
}

QByteArray names(QByteArray lines, const Options &options)
{
    return options.forShells ? lines.replace('\n', '\0') : lines;
}

QByteArray jsonObjects(const QByteArrayList &objects, Options::Output output)
{
    if (output == Options::Output::Json)
        return plainJson('[' + objects.join(",\n") + "]\n");
    QByteArray result;
    for (const QByteArray &object : objects)
        result += plainJson(object) + '\n';
    return result;
}

Json::Fields identityFields(const Instance &instance)
{
    return {{u"layout"_s, Json::quoted(instance.registry.layout())},
            {u"namespace"_s, Json::quoted(instance.nameSpace)},
            {u"name"_s, Json::quoted(instance.service)},
            {u"url"_s, Json::quoted(instance.url)},
            {u"key"_s, Json::quoted(instance.key)}};
}

Json::Fields permanenceFields(const Instance &instance)
{
    // The history, whose instances have no time of observation, does not record v2's TTLs.
    const bool isUnknown =
        instance.api == Api::V2 && instance.observed == Instance::Clock::time_point();
    if (isUnknown || (instance.hasTtl && !instance.mayBePermanent))
        return {};
    return {{u"permanent"_s, instance.hasTtl ? "false" : "true"}};
}

static QByteArray jsonLines(const QList<Instance> &instances)
{
    QByteArrayList documents;
    for (const auto &instance : instances) {
        if (instance.problem != Instance::Problem::NotAnObject)
            documents += documentJson(instance);
    }
    return jsonObjects(documents, Options::Output::JsonLines);
}

QString timeLeft(const Instance &instance)
{
    if (!instance.hasTtl)
        return CommandText::tr("never");
    if (!instance.expires) // a v3 listing does not tell
        return u"-"_s;
    const auto left = std::max<Instance::Clock::duration>(
        *instance.expires - Instance::Clock::now(), Instance::Clock::duration::zero());
    return u"%1 s"_s.arg(std::chrono::round<std::chrono::seconds>(left).count());
}

/// The order and the states of the window's table, as far as one look tells them.
static Rows rowsOf(const QList<Instance> &instances)
{
    Rows rows;
    std::vector<int> indexes;
    for (const Instance &instance : instances) {
        const auto seen = instance.observed;
        const PackedLiveInstance live = continued({}, instance, seen, true);
        indexes.push_back(int(rows.size()));
        rows.append({live, stateOf(live, seen, seen)});
    }
    Rows sorted;
    for (const int index : RowOrder().sorted(rows, std::move(indexes)))
        sorted.append(rows[index]);
    return sorted;
}

/// "-" where only asking for the lease would tell.
static QString stateText(const Row &row)
{
    const bool isKnown = row.state != InstanceState::Alive || row.instance->expires;
    return isKnown ? stateWord(row.state) : u"-"_s;
}

static QString cellText(const QByteArray &fields, const QString &path)
{
    const QByteArrayView value = Json::valueAt(fields, path, Qt::CaseInsensitive);
    return value.isEmpty() || value == "null" ? QString() : Json::text(Json::compact(value));
}

static QByteArray table(const QList<Instance> &instances, const Options &options)
{
    const InEnglish english;
    const QStringList fields = descriptionOf(options.connection)
                                   ? defaultColumns(layoutOf(options.connection).id(Api::V3))
                                   : QStringList();
    QStringList titles{u"NAMESPACE"_s, u"NAME"_s, u"URL"_s, u"STATE"_s, u"EXPIRES IN"_s};
    for (const QString &field : fields)
        titles.append((titles.contains(field.toUpper()) ? u"DOCUMENT."_s : QString())
                      + field.toUpper());
    Table table(titles, 2, options.secrets);
    for (const Row &each : rowsOf(instances)) {
        const Instance &instance = *each.instance;
        QStringList row{instance.nameSpace, instance.service, instance.url, stateText(each),
                        timeLeft(instance)};
        const QByteArray exact = fieldsOf(instance);
        const QByteArray shown = options.secrets == Secrets::Shown ? exact : maskValue(exact);
        for (const QString &field : fields)
            row.append(cellText(shown, field));
        table.add(row);
    }
    return table.text(options.color);
}

QByteArray text(const QList<Instance> &instances, const Options &options, Options::Output preset)
{
    using Output = Options::Output;
    const bool isSet = options.output != Output::Default;
    if (options.verbose && !isSet)
        return trees(instances, options.color);
    switch (isSet ? options.output : preset) {
    case Output::Names:
        return options.forShells ? arguments(instances) : names(instances, options.color);
    case Output::Table:
        return table(instances, options);
    case Output::Json:
        return jsonArray(instances);
    case Output::JsonLines:
        return jsonLines(instances);
    case Output::Default:
    case Output::Prometheus:
    case Output::Markdown:
    case Output::Url:
        break;
    }
    return urls(instances, options.color);
}

QByteArray lookups(const QList<Instance> &instances, const QHash<QString, int> &times,
                   const Options &options)
{
    using Output = Options::Output;
    if (options.output == Output::Names)
        return text(instances, options, Output::Names);
    const int total = std::accumulate(times.cbegin(), times.cend(), 0);
    ResultTable table(options, {u"TIMES"_s, u"SHARE"_s, u"NAME"_s, u"URL"_s}, 3);
    for (const Instance &instance : instances) {
        const int count = times[instance.key];
        table.add(instance.service,
                  {QString::number(count), QString::number(100.0 * count / total, 'f', 1) + u" %"_s,
                   instance.service, instance.url},
                  [&] {
                      return Json::object({{u"times"_s, QByteArray::number(count)},
                                           {u"document"_s, documentJson(instance)}});
                  });
    }
    return table.text();
}

bool print(const QByteArray &text)
{
    std::fwrite(text.constData(), 1, size_t(text.size()), stdout);
    if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)
        return true;
    if (isBrokenPipe(errno))
        return true;
    complain(CommandText::tr("Can't write the output: %1. Is the disk full?")
                 .arg(Platform::errnoText(errno)));
    return false;
}

bool hasReader()
{
    return std::ferror(stdout) == 0;
}

/// Writes in one piece; fprintf() writes to stderr in pieces of 128 bytes from glibc 2.37 on.
static void writeError(const QByteArray &text)
{
    std::fwrite(text.constData(), 1, size_t(text.size()), stderr);
}

static bool isProgressShown = false;

void tellProgress(qsizetype done, qsizetype all, const QString &activity)
{
    static const bool isWatched = isTerminal(stderr);
    static QElapsedTimer sinceLast;
    constexpr int often = 100; // ms
    if (!isWatched || (done < all && sinceLast.isValid() && sinceLast.elapsed() < often))
        return;
    sinceLast.start();
    const QString text = (activity.isEmpty() ? activity : activity + u": "_s)
                         + CommandText::tr("%1 of %2").arg(done).arg(all);
    isProgressShown = done < all;
    writeError('\r' + text.toUtf8() + (done < all ? "" : "\r\x1b[K"));
}

void showProgress(const QString &text)
{

    isProgressShown = isTerminal(stderr) && !text.isEmpty();
    if (isTerminal(stderr)) // with wrapping off, as a wrapped line could not be replaced
        writeError("\r\x1b[?7l" + plainLine(text).toUtf8() + "\x1b[K\x1b[?7h");
}

QString ask(const QString &question)
{
    std::cerr << plainText(question).toStdString() << ' ' << std::flush;
    std::string answer;
    std::getline(std::cin, answer);
    return QString::fromStdString(answer).trimmed();
}

bool askYesOrNo(const QString &question)
{
    const QString answer = ask(question + " [y/N]"_L1).toLower();
    return answer == "y"_L1 || answer == "yes"_L1;
}

void complain(const QString &text)
{
    const QByteArray clear = std::exchange(isProgressShown, false) ? "\r\x1b[K" : "";
    writeError(clear + plainText(text).toUtf8() + '\n');
}

void complainOnce(const QString &text)
{
    static QStringList printed{QString()};
    if (!printed.contains(text))
        complain(printed.emplace_back(text));
}

QByteArray jsonStrings(const QStringList &texts)
{
    QByteArrayList quoted;
    for (const QString &text : texts)
        quoted += Json::quoted(text);
    return '[' + quoted.join(',') + ']';
}

} // namespace EtcdRegistry::Cli
