// SPDX-License-Identifier: MIT
#pragma once

#include "gui/browser/browser.h"
#include "gui/browser/filterfield.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/servicetree.h"
#include "gui/style/theme.h"
#include "gui/widgets/tableview.h"
#include "measure.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTemporaryDir>
#include <QThread>
#include <QVBoxLayout>

#include <algorithm>
#include <cstdio>

/// What the benchmarks of views share.
namespace EtcdRegistry::ViewBench {

constexpr int runs = 7;
constexpr qint64 patience = 20000; // ms

/// The browser of a session that never starts: its rows come from here.
class Window : public QWidget
{
public:
    Window()
        : m_settings(m_folder.filePath(QStringLiteral("settings")))
        , m_session(ConnectionString::parse(QStringLiteral("http://127.0.0.1:1")).value())
        , m_filter(new FilterField)
        , m_browser(new Browser(m_session, m_settings, QString()))
    {
        m_browser->instances()->setMode(InstancePanel::Mode::Instances);
        auto *layout = new QVBoxLayout(this);
        layout->addWidget(m_filter);
        layout->addWidget(m_browser);
        connect(m_filter, &FilterField::filterChanged, m_browser, &Browser::setFilter);
        qApp->installEventFilter(this);
        resize(1280, 800);
        show();
    }
    ~Window() override { delete m_browser; } // before what it shows

    Session &session() { return m_session; }
    FilterField *filter() const { return m_filter; }
    ServiceTree *tree() const { return m_browser->findChild<ServiceTree *>(); }
    TableView *table() const { return m_browser->instances()->table(); }
    const InstanceModel &model() const
    {
        return static_cast<const InstanceModel &>(*table()->model());
    }

    void show(const Rows &rows)
    {
        QWidget::show();
        m_session.model().apply(
            std::make_shared<const RowsUpdate>(updateOf(std::exchange(m_rows, rows), rows)));
    }
    using QWidget::show;

    /// From the action, which is an event like any other, until the views have painted what makes
    /// `done` true.
    template <typename Action, typename Done>
    double measure(Action action, Done done)
    {
        m_painted = false;
        m_done = done;
        QElapsedTimer timer;
        timer.start();
        QMetaObject::invokeMethod(this, action, Qt::QueuedConnection);
        while (!m_painted && timer.elapsed() < patience)
            turn();
        m_done = [] { return false; };
        if (!m_painted)
            qFatal("it has not shown");
        return double(timer.nsecsElapsed()) / 1e6;
    }

    /// What is under way ends, and garbage is thrown away.
    void settle(int ms = 50)
    {
        QElapsedTimer timer;
        timer.start();
        while (timer.elapsed() < ms || model().isWorking())
            turn();
    }

    struct Stall
    {
        double longest = 0; ///< turn of the event loop, in ms
        double cpu = 0;     ///< the most that was computed in one
    };
    Stall stall() { return std::exchange(m_stall, {}); } ///< since it was asked

protected:
    bool eventFilter(QObject *object, QEvent *event) override
    {
        // It is seen as soon as this turn has ended. The heading is painted with the views.
        if (event->type() == QEvent::Paint && object != m_filter && m_done())
            m_painted = true;
        return false;
    }

private:
    void turn()
    {
        using Ms = std::chrono::duration<double, std::milli>;
        QElapsedTimer timer;
        timer.start();
        const auto before = threadCpuTime();
        QCoreApplication::processEvents();
        m_stall.longest = std::max(m_stall.longest, double(timer.nsecsElapsed()) / 1e6);
        m_stall.cpu = std::max(m_stall.cpu, Ms(threadCpuTime() - before).count());
        QThread::usleep(100);
    }

    QTemporaryDir m_folder;
    Settings m_settings;
    Session m_session;
    Rows m_rows;
    FilterField *m_filter;
    Browser *m_browser;
    std::function<bool()> m_done = [] { return false; };
    bool m_painted = false;
    Stall m_stall;
};

/// One thing that a user does, in the ways that it can be done: the slowest way counts.
class Bench
{
public:
    Bench(const char *name, double target)
        : m_name(name)
        , m_target(target)
    {}
    ~Bench()
    {
        Line(QString::fromLatin1(m_name))
            .value(m_value, "ms", QStringLiteral("target"), m_target)
            .add("stall_ms", m_stall.longest)
            .add("stall_cpu_ms", m_stall.cpu)
            .add("stall_baseline_ms", m_baseline.longest())
            .print();
    }

    template <typename Run>
    void way(Window &window, const QString &name, Run run)
    {
        std::vector<double> values;
        values.reserve(runs);
        window.stall();
        for (int i = 0; i < runs; ++i)
            values.push_back(run());
        const double value = median(values);
        const Window::Stall stall = window.stall();
        std::fprintf(stderr, "%s, %s: %.1f ms, longest turn %.1f ms, of that computing %.1f ms\n",
                     m_name, qPrintable(name), value, stall.longest, stall.cpu);
        m_value = std::max(m_value, value);
        m_stall.longest = std::max(m_stall.longest, stall.longest);
        m_stall.cpu = std::max(m_stall.cpu, stall.cpu);
    }

private:
    const char *m_name;
    double m_target;
    double m_value = 0;
    Window::Stall m_stall;
    StallBaseline m_baseline;
};

inline void type(QObject *to, const QString &text)
{
    for (const QChar c : text)
        QCoreApplication::postEvent(
            to, new QKeyEvent(QEvent::KeyPress, c == u'\b' ? Qt::Key_Backspace : 0, {}, c));
}

} // namespace EtcdRegistry::ViewBench
