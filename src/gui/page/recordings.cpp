// SPDX-License-Identifier: MIT
#include "gui/page/recordings.h"

#include "base/userfile.h"
#include "demo/demosession.h"
#include "demo/recording.h"
#include "gui/scenario/scenariofile.h"
#include "gui/widgets/noticebar.h"
#include "model/base/savefile.h"
#include "model/session/session.h"

namespace EtcdRegistry {

Recordings::Recordings(DemoSession &demo, Session &session, NoticeBar *notice, QWidget *window)
    : QObject(window)
    , m_demo(demo)
    , m_session(session)
    , m_notice(notice)
    , m_window(window)
    , m_player(new DemoPlayer(demo, session.registry(), this))
{
    connect(m_player, &DemoPlayer::finished, this, &Recordings::changed);
    connect(&session.model(), &RegistryModel::leaving, this, &Recordings::stop);
}

Recordings::~Recordings() = default;

void Recordings::record()
{
    m_recorder = std::make_unique<DemoRecorder>(m_demo, m_session.registry());
    Q_EMIT changed();
    Q_EMIT done(tr("Recording started. Save the recording to stop."));
}

void Recordings::save()
{
    const QByteArray text = m_recorder->recorded().toText();
    m_recorder.reset();
    Q_EMIT changed();
    write(text);
}

void Recordings::write(const QByteArray &text)
{
    chooseScenarioFile(
        m_window, QFileDialog::AcceptSave, tr("demo.json"), [this, text](const QString &path) {
            const QString error = saveFile(path, text);
            if (!error.isEmpty())
                m_notice->show(error, tr("Save as..."), [this, text] { write(text); });
        });
}

void Recordings::play(int pace)
{
    chooseScenarioFile(m_window, QFileDialog::AcceptOpen, {},
                       [this, pace](const QString &path) { load(path, pace); });
}

void Recordings::load(const QString &path, int pace)
{
    const auto refuse = [&](const QString &message) {
        m_notice->show(message, tr("&Try again"), [this, path, pace] { load(path, pace); });
    };
    const Result<QByteArray> text = readUserFile(path, FileKind::Scenario);
    if (!text)
        return refuse(text.error().detail);
    const auto parsed = Scenario::parse(*text, m_session.connection(), DemoPlayer::effects(m_demo),
                                        Scenario::Purpose::Run);
    if (const auto *fault = std::get_if<Scenario::Fault>(&parsed))
        return refuse(
            tr("%1 can't be played. %2").arg(QDir::toNativeSeparators(path), fault->message()));
    m_notice->dismiss();
    m_player->play(std::get<Scenario>(parsed), pace);
    Q_EMIT changed();
}

void Recordings::stop()
{
    if (isPlaying())
        m_player->stop();
}

bool Recordings::isPlaying() const
{
    return m_player->isPlaying();
}

} // namespace EtcdRegistry
