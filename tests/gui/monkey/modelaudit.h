// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QSet>

class QAbstractItemModel;
class QAbstractItemView;

namespace EtcdRegistry {

/// Checks the item model of every view in the application, with QAbstractItemModelTester. The test
/// also fails if a model starts a change from inside one of its own signals.
class ModelAudit : public QObject
{
public:
    void findModels(); ///< call it often: views come and go
    /// The classes of the models that were tested while they had rows.
    const QSet<QByteArray> &testedClasses() const { return m_testedClasses; }

private:
    void forbidNestedChanges(QAbstractItemModel *model, const QAbstractItemView *view);

    QSet<const QObject *> m_models;
    QSet<QByteArray> m_testedClasses;
};

} // namespace EtcdRegistry
