// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/tableview.h"
#include "model/base/timetext.h"
#include "model/rows/instancestate.h"

#include <QHash>

#include <optional>

namespace EtcdRegistry {

struct HistorySummary;

/// "14:16", or "01-03 10:02" unless it is today: for a time within the last days.
QString briefTimeText(const QDateTime &time);

/// A row of an IncidentTable. Its texts are plain lines. A value; any thread.
struct IncidentRow
{
    enum class Style : quint8 {
        Entry,
        Part,    ///< of the fold above it, and indented
        Wide,    ///< it has only a title
        Heading, ///< wide, and set apart from the rows above it
        Link,    ///< wide; it stands for further parts
    };

    QString id{}; ///< stable from one setRows() to the next
    Style style = Style::Entry;
    std::optional<bool> isOpen{}; ///< no value: it is no fold
    std::optional<InstanceState> sign{};
    TimeBounds began{};
    QString lasted{};
    QString title{};
    QString place{}; ///< dimmed, beside the title
    QString effect{};
    QString details{};                       ///< the tool tip
    QString kind{};                          ///< for screen readers: "Alarm", "Question"
    const HistorySummary *summary = nullptr; ///< that it shows, if any

    static IncidentRow of(const HistorySummary &summary); ///< which must outlive the row
    static QString idOf(const HistorySummary &summary);
    bool isWide() const { return style >= Style::Wide; }
};

/// The list of incidents in History, in Problems and on a service's page. It remembers which folds
/// are open, and its owner supplies the rows to match. GUI thread only.
class IncidentTable : public TableView
{
    Q_OBJECT
public:
    enum class Form : quint8 { History, Problems, Service }; ///< it decides the columns

    IncidentTable(Form form, const QString &id, const QString &name, QWidget *parent = nullptr);

    void setRows(QList<IncidentRow> rows); ///< keeps the selection and the scroll position
    const QList<IncidentRow> &rows() const;
    void selectRow(qsizetype row); ///< and scrolls to it
    int fittingHeight() const;     ///< in pixels, for all rows

    bool isOpen(const QString &id, bool byDefault = false) const;
    void setOpen(const QString &id, bool isOpen); ///< emits foldsChanged()

Q_SIGNALS:
    void foldsChanged();
    void opened(int row); ///< a row that is not wide, by Enter or a double click

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    class Delegate;
    class Model;

    void toggle(int row);

    const Form m_form;
    Model *m_model;
    QHash<QString, bool> m_isOpen;
};

} // namespace EtcdRegistry
