"""A shop. POST /orders charges the customer at the bank, and tries three times."""

import os
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen


def charge() -> bool:
    # Without a key, the bank takes a repeat for a further payment.
    key = str(uuid.uuid4())
    headers = {"Idempotency-Key": key} if os.environ["SENDS_KEY"] == "yes" else {}
    request = Request(os.environ["BANK_URL"] + "/charges", b'{"cents": 500}', headers)
    for _ in range(3):
        try:
            urlopen(request).close()
        except OSError as error:
            print("The bank has not answered:", error, flush=True)
        else:
            return True
    return False


class Shop(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.send_response(204 if charge() else 503)
        self.end_headers()


ThreadingHTTPServer(("", 8080), Shop).serve_forever()
