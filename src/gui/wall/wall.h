// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include <memory>

class QCheckBox;
class QGridLayout;
class QLabel;
class QPushButton;

namespace EtcdRegistry {

class Captions;
class Session;
class Settings;
class WallLine;
class WallTiles;

/// Presentation mode: a window that shows to a whole room how a registry fares. It has the state of
/// the cluster, a headline, a tile for each service, and the journal as captions. On request it has
/// no addresses, for the eyes and for screen readers. It keeps the screen awake while it is shown.
/// Escape closes it, which deletes it. Must not outlive the session and the settings.
class Wall : public QWidget
{
    Q_OBJECT
public:
    /// `title`: of the session, for its users.
    Wall(Session &session, Settings &settings, const QString &title, QWidget *parent);

    /// Fills a screen: if there are several, another one than that of the program's window.
    void present();
    /// Takes a button for the presenter, which the key also presses.
    void addButton(QPushButton *button, Qt::Key key);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setUpLayout();
    void fitFonts();
    void setMasked(bool isMasked);
    void setMoving(bool isMoving);
    void showCluster();

    Session &m_session;
    const QString m_title;
    QLabel *m_titleLabel;
    WallLine *m_cluster;
    WallLine *m_headline;
    QCheckBox *m_mask;
    QGridLayout *m_buttons;
    WallTiles *m_tiles;
    Captions *m_captions;
    std::unique_ptr<QObject> m_screenAwake;
};

} // namespace EtcdRegistry
