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
from nslab.sensors import Part, Sensors
from nslab.system import run

SYSTEMS = "/redfish/v1/Systems"
SYSTEM = f"{SYSTEMS}/1"
CHASSIS = "/redfish/v1/Chassis/1"
RESET = f"{SYSTEM}/Actions/ComputerSystem.Reset"


def fingerprint(directory: Path) -> str:
    """Creates the certificate if necessary. Like most BMCs, it has an RSA key."""
    certificate = directory / "certificate"
    if not certificate.exists():
        request = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=bmc"]
        run("openssl", *request, "-keyout", directory / "key", "-out", certificate)
    return "sha256:" + hashlib.sha256(ssl.PEM_cert_to_DER_cert(certificate.read_text())).hexdigest()


def configure(directory: Path, address: str, password: str, chassis_program: str = "") -> list[str]:
    """Writes the configuration and returns the command that runs the service in the foreground.

    A chassis program, which is called like that of ipmi_sim, replaces the socket in the directory.
    """
    Sensors(directory).repair_all()
    fingerprint(directory)
    (directory / "password").touch(mode=0o600)
    (directory / "password").write_text(password)
    library = Path(__file__).resolve().parents[1]
    arguments = [str(directory), address, chassis_program]
    return ["env", f"PYTHONPATH={library}", sys.executable, "-B", "-m", "nslab.redfish", *arguments]


class Server(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = True

    def __init__(self, directory: Path, address: str, chassis_program: str) -> None:
        self.chassis_program = chassis_program
        self.directory = directory
        login = f"{USER}:{(directory / 'password').read_text()}"
        self.authorization = "Basic " + base64.b64encode(login.encode()).decode()
        super().__init__((address, 443), Handler)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(directory / "certificate", directory / "key")
        self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)

    def sensor(self, part: Part) -> dict[str, object]:
        value = Sensors(self.directory).read(part)
        status = {"State": "Enabled", "Health": "OK" if value == part.healthy else "Critical"}
        reading = {"ReadingCelsius": value} if part is Part.TEMPERATURE else {}
        return {"Name": part.label, "Status": status, **reading}

    def chassis(self, request: str) -> str:
        if self.chassis_program:
            words = {"status": "get power", "off": "set power 0", "on": "set power 1"}[request]
            return run(self.chassis_program, *words.split()).stdout.strip()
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
        sensor = self.server.sensor
        if self.path.rstrip("/") == "/redfish/v1":
            self.reply(200, {"Systems": {"@odata.id": SYSTEMS}})
        elif self.headers["Authorization"] != self.server.authorization:
            self.reply(401, {})
        elif self.path == SYSTEMS:
            self.reply(200, {"Members": [{"@odata.id": SYSTEM}]})
        elif self.path == SYSTEM:
            state = {"power:0": "Off", "power:1": "On"}.get(self.server.chassis("status"))
            actions = {"#ComputerSystem.Reset": {"target": RESET}}
            self.reply(200, {"PowerState": state, "Actions": actions, "Links": {"Chassis": [{"@odata.id": CHASSIS}]}})
        elif self.path == CHASSIS:
            self.reply(200, {name: {"@odata.id": f"{CHASSIS}/{name}"} for name in ("Power", "Thermal")})
        elif self.path == f"{CHASSIS}/Power":
            self.reply(200, {"PowerSupplies": [sensor(Part.POWER_SUPPLY_1), sensor(Part.POWER_SUPPLY_2)]})
        elif self.path == f"{CHASSIS}/Thermal":
            self.reply(200, {"Fans": [sensor(Part.FAN)], "Temperatures": [sensor(Part.TEMPERATURE)]})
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
    Server(Path(sys.argv[1]), sys.argv[2], sys.argv[3]).serve_forever()
