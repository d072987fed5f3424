// SPDX-License-Identifier: MIT
#include "nginx.h"

#include "process/freeport.h"
#include "waiting.h"

#include <QFile>
#include <QStandardPaths>
#include <QTcpSocket>
#include <QTest>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

Nginx::Nginx(const QUrl &server, const QString &listen, const QString &pass)
    : m_listen(listen)
    , m_pass(pass.arg(server.authority()))
    , m_port(freePort())
{}

Nginx::~Nginx()
{
    m_process.terminate();
    m_process.waitForFinished();
}

bool Nginx::start()
{
    const QString program = QStandardPaths::findExecutable(u"nginx"_s);
    if (program.isEmpty())
        return false;
    QFile file(m_folder.filePath(u"nginx.conf"_s));
    if (!file.open(QFile::WriteOnly))
        return false;
    QString text = u"daemon off; pid D/pid; error_log D/error; events {} http { access_log off;"_s;
    for (const QString &what : {u"client_body"_s, u"proxy"_s, u"fastcgi"_s, u"uwsgi"_s, u"scgi"_s})
        text += what + u"_temp_path D/"_s + what + u';';
    text += u"server { listen %1 %2; location / { %3 } } }"_s.arg(host(), m_listen, m_pass);
    file.write(text.replace(u" D/"_s, u' ' + m_folder.path() + u'/').toUtf8());
    file.close();
    m_process.start(program, {u"-c"_s, file.fileName(), u"-e"_s, m_folder.filePath(u"error"_s)});
    return eventually([this] {
        QTcpSocket socket;
        socket.connectToHost(u"127.0.0.1"_s, m_port);
        return socket.waitForConnected(1000);
    });
}

} // namespace EtcdRegistry
