#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""An HTTP server on 127.0.0.1:$PORT that misbehaves on request.

The file PORT.mode in the working directory has "hang" or an HTTP status; without it, the status is
200. The body is the port. It writes its process ID to PORT.pid, and a line to PORT.log for each
request other than a health check. SIGUSR1 makes it exit with the status in PORT.exit.
"""
import http.server
import os
import pathlib
import signal
import time

PORT = os.environ["PORT"]


def read(suffix, default):
    path = pathlib.Path(PORT + suffix)
    return (path.read_text() if path.exists() else "") or default


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        mode = read(".mode", "200")
        if self.path != "/healthz":
            with open(PORT + ".log", "a") as log:
                log.write(mode + "\n")
        if mode == "hang":
            time.sleep(600)
        self.send_response(int(mode))
        self.send_header("Content-Length", str(len(PORT)))
        self.end_headers()
        self.wfile.write(PORT.encode())

    def log_message(self, *_):
        pass


signal.signal(signal.SIGINT, signal.SIG_DFL)
signal.signal(signal.SIGUSR1, lambda *_: os._exit(int(read(".exit", "0"))))
pathlib.Path(PORT + ".pid").write_text(str(os.getpid()))
http.server.ThreadingHTTPServer(("127.0.0.1", int(PORT)), Handler).serve_forever()
