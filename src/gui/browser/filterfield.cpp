// SPDX-License-Identifier: MIT
#include "gui/browser/filterfield.h"

#include "gui/style/measures.h"

#include <QKeyEvent>
#include <QStyle>
#include <QToolTip>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

static QString shortHint()
{
    return FilterField::tr("Filter, e.g. zone:eu-1a");
}

FilterField::FilterField(QWidget *parent)
    : QLineEdit(parent)
{
    setObjectName(u"filter"_s);
    setPlaceholderText(shortHint());
    setToolTip(tr("Searches names, hosts, URLs and documents. All terms must match.\n/regex/   "
                  "regular expression\n!word   exclude matches\nfield:value   search one document "
                  "field; also %1, ...\n%2   registered by this app\nfield:\"value\"   exact "
                  "match\nfield:/regex/   regular expression on one field")
                   .arg("state, store, key, port"_L1, "held:yes"_L1));
    setAccessibleName(tr("Filter the instances"));
    setClearButtonEnabled(true);
    m_timer.setSingleShot(true);
    m_timer.setInterval(0ms); // one pass for all keys that are waiting
    connect(this, &QLineEdit::textChanged, &m_timer, qOverload<>(&QTimer::start));
    connect(&m_timer, &QTimer::timeout, this, &FilterField::parse);
}

QSize FilterField::sizeHint() const
{
    const int frameAndButton = Measures::units(48);
    return {fontMetrics().horizontalAdvance(shortHint()) + frameAndButton,
            QLineEdit::sizeHint().height()};
}

void FilterField::resizeEvent(QResizeEvent *event)
{
    QLineEdit::resizeEvent(event);
    const QString hint = tr("Filter by name, address or field, such as zone:eu-1a");
    const bool fits = fontMetrics().horizontalAdvance(hint) + Measures::units(48) <= width();
    setPlaceholderText(fits ? hint : shortHint());
}

void FilterField::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Escape:
        return clear();
    case Qt::Key_Down:
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (m_timer.isActive()) {
            m_timer.stop();
            parse();
        }
        return Q_EMIT resultsWanted();
    default:
        QLineEdit::keyPressEvent(event);
    }
}

void FilterField::parse()
{
    const Result<InstanceFilter> filter = InstanceFilter::parse(text());
    const QString error = filter ? QString() : filter.error().detail;
    setProperty("invalid", !error.isEmpty());
    style()->polish(this); // for the style sheet to see the property
    QToolTip::showText(mapToGlobal(rect().bottomLeft()), error, this); // an empty text hides it
    Q_EMIT faultChanged(error);
    if (filter)
        Q_EMIT filterChanged(*filter);
}

} // namespace EtcdRegistry
