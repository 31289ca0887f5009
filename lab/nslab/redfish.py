"""A minimal Redfish service in front of a lab's BMC. It shares no code with the product's simulator."""

import base64
import contextlib
import hashlib
import json
import socket
import socketserver
import ssl
import sys
from http.server import BaseHTTPRequestHandler
from pathlib import Path

from nslab.ipmi import USER
from nslab.system import run

SYSTEMS = "/redfish/v1/Systems"
SYSTEM = f"{SYSTEMS}/1"
RESET = f"{SYSTEM}/Actions/ComputerSystem.Reset"


def fingerprint(directory: Path) -> str:
    """Creates the certificate if necessary. Like most BMCs, it has an RSA key."""
    certificate = directory / "certificate"
    if not certificate.exists():
        request = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=bmc"]
        run("openssl", *request, "-keyout", directory / "key", "-out", certificate)
    return "sha256:" + hashlib.sha256(ssl.PEM_cert_to_DER_cert(certificate.read_text())).hexdigest()


def configure(directory: Path, address: str, password: str) -> list[str]:
    """Writes the configuration and returns the command that runs the service in the foreground."""
    fingerprint(directory)
    (directory / "password").touch(mode=0o600)
    (directory / "password").write_text(password)
    library = Path(__file__).resolve().parents[1]
    return ["env", f"PYTHONPATH={library}", sys.executable, "-B", "-m", "nslab.redfish", str(directory), address]


class Server(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = True

    def __init__(self, directory: Path, address: str) -> None:
        self.directory = directory
        login = f"{USER}:{(directory / 'password').read_text()}"
        self.authorization = "Basic " + base64.b64encode(login.encode()).decode()
        super().__init__((address, 443), Handler)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(directory / "certificate", directory / "key")
        self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)

    def chassis(self, request: str) -> str:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(str(self.directory / "socket"))
            connection.sendall(f"{request}\n".encode())
            return connection.makefile().readline().strip()


class Handler(BaseHTTPRequestHandler):
    server: Server
    timeout = 30
    disable_nagle_algorithm = True

    def handle(self) -> None:
        with contextlib.suppress(OSError):  # The client may have lost its power meanwhile.
            super().handle()

    def do_GET(self) -> None:
        if self.path.rstrip("/") == "/redfish/v1":
            self.reply(200, {"Systems": {"@odata.id": SYSTEMS}})
        elif self.headers["Authorization"] != self.server.authorization:
            self.reply(401, {})
        elif self.path == SYSTEMS:
            self.reply(200, {"Members": [{"@odata.id": SYSTEM}]})
        elif self.path == SYSTEM:
            state = {"power:0": "Off", "power:1": "On"}.get(self.server.chassis("status"))
            self.reply(200, {"PowerState": state, "Actions": {"#ComputerSystem.Reset": {"target": RESET}}})
        else:
            self.reply(404, {})

    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        step = {"ForceOff": "off", "On": "on"}.get(body.get("ResetType"))
        if self.headers["Authorization"] != self.server.authorization:
            self.reply(401, {})
        elif self.path == RESET and step:
            self.server.chassis(step)
            self.reply(200, {})
        else:
            self.reply(400, {})

    def reply(self, status: int, document: object) -> None:
        body = json.dumps(document).encode()
        self.send_response(status)
        if status == 401:
            self.send_header("WWW-Authenticate", 'Basic realm="bmc"')
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


if __name__ == "__main__":
    Server(Path(sys.argv[1]), sys.argv[2]).serve_forever()
