// SPDX-License-Identifier: MIT
#pragma once

#include "layout/registryid.h"

#include <QWidget>

#include <memory>

namespace EtcdRegistry {

class ClusterKeys;
class KeyHistory;
class LinkButton;
class ViewSwitch;
struct Entry;

namespace Ui {
class KeyDetails;
}

/// The selected key: a revision of its value as JSON, text, hex or changes, and then its facts,
/// with links to its instance and lease.
class KeyDetails : public QWidget
{
    Q_OBJECT
public:
    KeyDetails(ClusterKeys &keys, KeyHistory &history, QWidget *parent = nullptr);
    ~KeyDetails() override;

Q_SIGNALS:
    void editRequested();
    void restoreRequested(const EtcdRegistry::Entry &earlier);
    void instanceRequested(const EtcdRegistry::InstanceId &id);
    void leaseRequested(qint64 id);

private:
    static constexpr int changesMode = 3; ///< after those of DocumentSource::Format

    void follow();
    void showValue();
    void showParts(int count);

    ClusterKeys &m_keys;
    KeyHistory &m_history;
    const std::unique_ptr<Ui::KeyDetails> m_ui;
    ViewSwitch *m_modes;
    LinkButton *m_instanceLink = nullptr;
    LinkButton *m_leaseLink = nullptr;
    InstanceId m_instance;
    QString m_key;                            ///< that is shown, like the next
    std::pair<int, int> m_presentation{0, 1}; ///< the mode and the part
};

} // namespace EtcdRegistry
