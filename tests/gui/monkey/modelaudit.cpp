// SPDX-License-Identifier: MIT
#include "modelaudit.h"

#include "steplog.h"

#include <QAbstractItemModelTester>
#include <QAbstractItemView>
#include <QApplication>
#include <QPointer>
#include <QTest>

#include <memory>

namespace EtcdRegistry {

/// The tester reads every cell at each signal, so it is left off larger models.
constexpr int maxTestedRows = 80;

namespace {

struct SenderReader : QObject
{
    static QObject *senderOf(const QObject *receiver)
    {
        return (receiver->*&SenderReader::sender)();
    }
};

bool isHandlingSignalOf(const QAbstractItemView *view, const QAbstractItemModel *model)
{
    return view
           && (SenderReader::senderOf(view) == model
               || SenderReader::senderOf(view->selectionModel()) == model);
}

} // namespace

void ModelAudit::findModels()
{
    const QWidgetList widgets = QApplication::allWidgets();
    for (const QWidget *widget : widgets) {
        const auto *view = qobject_cast<const QAbstractItemView *>(widget);
        QAbstractItemModel *model = view ? view->model() : nullptr;
        const QByteArray name = model ? model->metaObject()->className() : "";
        const bool isQts = name.startsWith('Q') && !name.startsWith("QAbstract");
        if (!model || isQts || view->inherits("QHeaderView"))
            continue;
        auto *tester = model->findChild<QAbstractItemModelTester *>();
        if (model->rowCount() > maxTestedRows) {
            delete tester;
        } else if (!tester) {
            tester = new QAbstractItemModelTester(
                model, QAbstractItemModelTester::FailureReportingMode::Fatal, model);
            tester->setUseFetchMore(false); // it would do so from inside the model's signals
        } else if (model->rowCount() > 0) {
            m_testedClasses.insert(name);
        }
        if (!m_models.contains(model))
            forbidNestedChanges(model, view);
    }
}

void ModelAudit::forbidNestedChanges(QAbstractItemModel *model, const QAbstractItemView *view)
{
    m_models.insert(model);
    connect(model, &QObject::destroyed, this, [this, model] { m_models.remove(model); });
    // The view gets each signal first. A change that it makes then is over before the count rises.
    const auto openChanges = std::make_shared<int>(0);
    const auto begin = [model, view = QPointer(view), openChanges] {
        const bool isNested = ++*openChanges > 1 || isHandlingSignalOf(view, model);
        if (!isNested || QTest::currentTestFailed())
            return;
        StepLog::print();
        QFAIL(qPrintable(QStringLiteral("%1 was changed from inside one of its own signals")
                             .arg(QLatin1StringView(model->metaObject()->className()))));
    };
    const auto end = [openChanges] { --*openChanges; };
    using Model = QAbstractItemModel;
    for (const auto signal : {&Model::rowsAboutToBeInserted, &Model::rowsAboutToBeRemoved,
                              &Model::columnsAboutToBeInserted, &Model::columnsAboutToBeRemoved})
        connect(model, signal, this, begin);
    for (const auto signal : {&Model::rowsInserted, &Model::rowsRemoved, &Model::columnsInserted,
                              &Model::columnsRemoved})
        connect(model, signal, this, end);
    connect(model, &Model::layoutAboutToBeChanged, this, begin);
    connect(model, &Model::layoutChanged, this, end);
    connect(model, &Model::modelAboutToBeReset, this, begin);
    connect(model, &Model::modelReset, this, end);
}

} // namespace EtcdRegistry
