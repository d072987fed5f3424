// SPDX-License-Identifier: MIT
#include <QAbstractItemView>
#include <QCoreApplication>
#include <QEvent>
#include <QGenericPlugin>

#include <cstdlib>

/// Ends any Qt program as soon as it paints a view that has a row with a given text. As a plugin,
/// it measures the window of an earlier commit too: QT_QPA_GENERIC_PLUGINS=textprobe:TEXT
class TextProbe : public QGenericPlugin
{
    Q_OBJECT
    Q_PLUGIN_METADATA(IID QGenericPluginFactoryInterface_iid FILE "textprobe.json")
public:
    QObject *create(const QString & /*name*/, const QString &text) override
    {
        m_text = text;
        QCoreApplication::instance()->installEventFilter(this);
        return new QObject; // the application deletes it
    }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const auto *view = event->type() == QEvent::Paint
                               ? qobject_cast<QAbstractItemView *>(watched->parent())
                               : nullptr;
        if (const QAbstractItemModel *model = view ? view->model() : nullptr) {
            if (!model
                     ->match(model->index(0, 0), Qt::DisplayRole, m_text, 1,
                             Qt::MatchContains | Qt::MatchRecursive)
                     .isEmpty())
                std::_Exit(EXIT_SUCCESS);
        }
        return false;
    }

private:
    QString m_text;
};

#include "textprobe.moc"
