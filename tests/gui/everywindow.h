// SPDX-License-Identifier: MIT
#pragma once

#include "crowdedcluster.h"
#include "pseudolanguage.h"

#include <QFont>
#include <QSize>
#include <QTemporaryDir>

class QWidget;

namespace EtcdRegistry {

/// Opens every window and dialog of the program, with something to show in each: the one list of
/// them for tests and pictures.
class EveryWindow
{
public:
    struct Look
    {
        bool isDark = false;
        int percent = 100; ///< the font's size
        bool isPseudo = false;
        QSize room{1280, 800};  ///< of the screen, at 100 percent
        bool isChinese = false; ///< needs a Chinese font

        QString name() const; ///< "light-100-en-1280x800"
    };
    using Visit = std::function<void(const QString &name, QWidget &window)>;

    /// Call it before there is a QApplication: the screen is as large as any room needs.
    static void useLargeScreen();

    EveryWindow();
    ~EveryWindow(); ///< the program looks as before

    /// Starts an etcd with a copy of the demo's instances, none of which can become late; false: it
    /// can't be started.
    bool start();
    /// Starts the crowded cluster instead, for one visit that ends with a dead host and node. The
    /// window is then on a screen of the look's size, which alone limits its dialogs.
    bool startCrowded();
    /// Shows them one by one, the main window several times in different states.
    void visit(const Look &look, const Visit &visit);

private:
    void saveProfile() const;
    void apply(const Look &look);

    QTemporaryDir m_folder;
    EtcdCluster m_etcd{{.v2 = false}};
    std::unique_ptr<CrowdedCluster> m_crowded;
    QString m_connection;
    PseudoLanguage m_pseudo;
    QFont m_font;
};

} // namespace EtcdRegistry
