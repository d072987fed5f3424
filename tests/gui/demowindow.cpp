// SPDX-License-Identifier: MIT
#include "demowindow.h"

#include "gui/browser/nodespanel.h"
#include "gui/browser/servicetree.h"
#include "gui/journal/journalpanel.h"
#include "gui/style/theme.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/signlabel.h"
#include "gui/widgets/tableview.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QFileInfo>
#include <QSettings>
#include <QTest>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

QString textOf(const QAbstractItemModel &model, const QModelIndex &parent = {})
{
    QString text;
    for (int row = 0; row < model.rowCount(parent); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column) {
            const QModelIndex index = model.index(row, column, parent);
            const QString spoken = index.data(Qt::AccessibleTextRole).toString();
            text += (spoken.isEmpty() ? index.data().toString() : spoken) + u' ';
        }
        text += u'\n' + textOf(model, model.index(row, 0, parent));
    }
    return text;
}

} // namespace

DemoWindow::DemoWindow()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    m_settings = std::make_unique<Settings>(settingsFile());
    m_settings->journalFolder.set(journalFolder());
    m_settings->store().save();
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->resize(1024, 700);
    m_window->show();
}

bool DemoWindow::start(const DemoOptions &options)
{
    QSignalSpy connected(m_window.get(), &MainWindow::connected);
    m_window->startDemo(options);
    return connected.wait(hangLimit)
           && eventually([this] { return m_window->session()->isComplete(); });
}

void DemoWindow::close()
{
    m_window->close();
    m_window.reset();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    m_settings.reset();
}

QSet<QString> DemoWindow::settingsKeys() const
{
    const QStringList keys = QSettings(settingsFile(), QSettings::IniFormat).allKeys();
    return {keys.begin(), keys.end()};
}

bool DemoWindow::hasJournal() const
{
    return QFileInfo::exists(journalFolder());
}

void DemoWindow::press(const QString &id) const
{
    if (auto *button = panel().findChild<QPushButton *>("demo-"_L1 + id))
        QTest::mouseClick(button, Qt::LeftButton);
    else
        panel().action(id)->trigger();
}

QStringList DemoWindow::troubles() const
{
    QStringList found{text(Banner),
                      child<QWidget>(*m_window, u"problemsPage"_s)->accessibleDescription()};
    for (const ServiceCounts &service : m_window->session()->services()) {
        if (stateOf(service) != ServiceState::Healthy
            || service.counts.worst() != InstanceState::Alive)
            found += service.service + u' ' + serviceSummary(service);
    }
    found.removeAll(QString());
    return found;
}

QString DemoWindow::putRight() const
{
    auto *button = child<QPushButton>(*m_window, u"demo-put-right"_s);
    button->click();
    if (!eventually([button] { return button->isEnabled(); }))
        return u"It takes too long"_s;
    return child<SignLabel>(*m_window, u"demoWatch"_s)->text();
}

QString DemoWindow::text(Place place) const
{
    switch (place) {
    case Tree:
        return textOf(*m_window->findChild<ServiceTree *>()->model());
    case Journal:
        return textOf(*m_window->findChild<JournalPanel *>()->findChild<TableView *>()->model());
    case Nodes:
        return textOf(*m_window->findChild<NodesPanel *>()->findChild<TableView *>()->model());
    case Banner:
        break;
    }
    QString text;
    for (const QLabel *cause : m_window->findChildren<QLabel *>(u"cause"_s))
        text += cause->text();
    for (const NoticeBar *bar : m_window->findChildren<NoticeBar *>()) {
        if (bar->isVisible())
            text += bar->findChild<SignLabel *>()->text() + u'\n';
    }
    return text;
}

DemoWindow::Registered DemoWindow::registered() const
{
    Registered all;
    for (const Row &row : m_window->session()->rows())
        all.insert(row.instance->key(), row.instance->document());
    return all;
}

} // namespace EtcdRegistry
