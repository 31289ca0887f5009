"""A daemon's doors, for the scripts beside this file: its socket, and its console."""
import http.client
import json
import ssl
import time
import urllib.parse

from nslab.had import UnixConnection


def ask(path, method, target, body=None):
    """Status and answer of one call, and how many seconds it took."""
    began = time.monotonic()
    connection = UnixConnection(path)
    try:
        connection.request(method, target, body=None if body is None else json.dumps(body))
        response = connection.getresponse()
        answer = json.loads(response.read())
        return response.status, answer, time.monotonic() - began
    finally:
        connection.close()


def link(path):
    """Into the console of the daemon behind a socket; never one that leads away from loopback."""
    status, answer, _ = ask(path, "POST", "/v1/console", {})
    if status != 200:
        raise RuntimeError(answer["message"])
    host = urllib.parse.urlsplit(answer["link"]).hostname
    if host != "127.0.0.1":
        raise RuntimeError(f"the console is at {host}; expected console-address 127.0.0.1")
    return answer["link"]


class Console:
    """A session of this process's user at the console of the daemon behind a socket."""

    def __init__(self, path):
        self.link = urllib.parse.urlsplit(link(path))
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.check_hostname = False
        self.tls.verify_mode = ssl.CERT_NONE  # a daemon of this lab, with a certificate of its own
        self.headers = {"X-Ha-Console": "1"}
        connection = self.connect()
        response = self.send(connection, "POST", "/v1/session", {"token": self.link.fragment})
        self.headers["Cookie"] = response.getheader("Set-Cookie").split(";")[0]
        self.role = json.loads(response.read())["role"]
        connection.close()

    def connect(self):
        return http.client.HTTPSConnection(self.link.hostname, self.link.port, timeout=120, context=self.tls)

    def send(self, connection, method, target, body=None):
        connection.request(method, target, None if body is None else json.dumps(body), self.headers)
        return connection.getresponse()
