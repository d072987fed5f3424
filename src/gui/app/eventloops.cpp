// SPDX-License-Identifier: MIT
#include <QByteArray>

/// GLib's event loop makes a system call for each posted event, which is a fifth of the CPU time of
/// an idle tab. Only the GUI thread needs it, for the GTK theme and the keychain.
static void useQtEventLoopsInThreads()
{
    qputenv("QT_NO_THREADED_GLIB", "1");
}
Q_CONSTRUCTOR_FUNCTION(useQtEventLoopsInThreads)
