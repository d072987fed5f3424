// SPDX-License-Identifier: MIT
#include "gui/tour/tourstep.h"

#include "gui/tour/tourconditions.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

class Reader
{
public:
    QString fault; ///< the first one

    QList<TourStep> steps(const QJsonValue &tour)
    {
        QList<TourStep> steps;
        const QJsonArray all = object(tour, {u"steps"_s})["steps"_L1].toArray();
        for (const QJsonValue &each : all)
            steps.append(step(each));
        return steps;
    }

private:
    /// Takes no fields but these: a misspelt one would go unnoticed.
    QJsonObject object(const QJsonValue &value, const QStringList &known)
    {
        const QJsonObject object = value.toObject();
        const QStringList names = object.keys();
        for (const QString &name : names) {
            if (!known.contains(name))
                fail(value,
                     u"unknown field \"%1\", expected one of %2"_s.arg(name, known.join(u' ')));
        }
        return object;
    }

    void fail(const QJsonValue &where, const QString &why)
    {
        if (fault.isEmpty())
            fault =
                u"%1 in %2"_s.arg(why, QString::fromUtf8(QJsonDocument(where.toObject()).toJson()));
    }

    QList<TourStep::Condition> conditions(const QJsonValue &value)
    {
        QList<TourStep::Condition> conditions;
        const QJsonObject object = this->object(value, tourConditions());
        for (auto each = object.begin(); each != object.end(); ++each)
            conditions.append({each.key(), each.value()});
        return conditions;
    }

    TourStep::Place place(const QJsonValue &value)
    {
        const QJsonObject fields = object(
            value, {u"object"_s, u"row"_s, u"when"_s, u"wait"_s, u"text"_s, u"type"_s, u"fill"_s});
        const TourStep::Place place{.object = fields["object"_L1].toString(),
                                    .row = fields["row"_L1].toString(),
                                    .when = conditions(fields["when"_L1]),
                                    .isWaiting = fields["wait"_L1].toBool(),
                                    .text = fields["text"_L1].toString(),
                                    .type = fields["type"_L1].toString(),
                                    .fill = fields["fill"_L1].toObject()};
        if (place.text.isEmpty())
            fail(value, u"a place needs a text"_s);
        return place;
    }

    TourStep step(const QJsonValue &value)
    {
        const QJsonObject fields =
            object(value, {u"name"_s, u"changes"_s, u"optional"_s, u"prepare"_s, u"scope"_s,
                           u"open"_s, u"places"_s, u"until"_s, u"done"_s});
        TourStep step{.name = fields["name"_L1].toString(),
                      .isChanging = fields["changes"_L1].toBool(),
                      .isOptional = fields["optional"_L1].toBool(),
                      .prepare = fields["prepare"_L1].toString(),
                      .scope = fields["scope"_L1].toString(),
                      .open = fields["open"_L1].toString(),
                      .until = conditions(fields["until"_L1]),
                      .done = place(fields["done"_L1])};
        const QJsonArray places = fields["places"_L1].toArray();
        for (const QJsonValue &each : places)
            step.places.append(place(each));
        if (step.name.isEmpty() || step.places.isEmpty() || step.until.isEmpty())
            fail(value, u"a step needs a name, places and an until condition"_s);
        return step;
    }
};

} // namespace

Result<QList<TourStep>> TourStep::read(const QByteArray &text)
{
    QJsonParseError error;
    const QJsonDocument tour = QJsonDocument::fromJson(text, &error);
    Reader reader;
    if (error.error)
        reader.fault = u"%1 at byte %2"_s.arg(error.errorString()).arg(error.offset);
    const QList<TourStep> steps = reader.steps(tour.object());
    if (reader.fault.isEmpty())
        return steps;
    return Error{.code = Error::Code::InvalidArgument, .detail = reader.fault};
}

QString tourText(const QString &text)
{
    static const QRegularExpression control(uR"(\*([^*]+)\*)"_s);
    QString shown = QCoreApplication::translate("Tour", text.toUtf8().constData());
    return shown.toHtmlEscaped().replace(control, uR"(<b>\1</b>)"_s);
}

} // namespace EtcdRegistry
