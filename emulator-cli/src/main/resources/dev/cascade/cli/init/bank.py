"""A stub of a bank, which accepts each call."""

from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Bank(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()


ThreadingHTTPServer(("", 8080), Bank).serve_forever()
