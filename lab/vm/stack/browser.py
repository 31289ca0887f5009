"""Drives Chromium with the WebDriver protocol, and finds controls by their labels as a user does."""

import base64
import contextlib
import http.client
import json
import os
import re
import shutil
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from stack.machine import LabError

TIMEOUT = 180  # seconds
DESKTOP, PHONE, HEIGHT = 1280, 390, 800
ELEMENT = "element-6066-11e4-a52e-4f735466cecf"
SELECT_ALL = "\ue009a\ue000"
BACKSPACE = "\ue003"
NOT_YET = ("no such element", "stale element reference", "element not interactable", "element click intercepted")
OPTIONS = [
    *("--headless", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run", "--no-proxy-server"),
    *("--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic"),
    "--no-sandbox",  # The lab runs as root.
]


class WebDriverError(LabError):  # type: ignore[misc]
    pass


class Browser:
    def __init__(self, port: int, screenshots: Path) -> None:
        self._port, self._screenshots, self._session = port, screenshots, "/session"
        options = {"binary": shutil.which("chromium"), "args": OPTIONS}
        wanted = {
            "acceptInsecureCerts": True,
            "timeouts": {"script": TIMEOUT * 1000},
            "goog:chromeOptions": options,
            "goog:loggingPrefs": {"browser": "SEVERE"},
        }
        self._session += "/" + self._call("", {"capabilities": {"alwaysMatch": wanted}})["sessionId"]
        self._resize(DESKTOP, HEIGHT)

    def _call(self, path: str, body: object = None, method: str = "POST") -> Any:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self._port, timeout=2 * TIMEOUT)) as driver:
            driver.request(method, self._session + path, None if body is None else json.dumps(body))
            response = driver.getresponse()
            value = json.load(response)["value"]
        if response.status != 200:
            raise WebDriverError(value["error"], value["message"])
        return value

    def quit(self) -> None:
        self._call("", method="DELETE")

    def open(self, url: str) -> None:
        self._call("/url", {"url": url})

    def run(self, script: str, *arguments: object) -> Any:
        """Runs the body of an asynchronous function in the page."""
        wrapped = f"return (async function () {{ {script} }}).apply(null, arguments)"
        return self._call("/execute/sync", {"script": wrapped, "args": arguments})

    def text(self, selector: str) -> str:
        script = "return [...document.querySelectorAll(arguments[0])].map((e) => e.innerText).join(' ')"
        return " ".join(self.run(script, selector).split())

    def wait(self, what: str, condition: Callable[[], object], seconds: float = TIMEOUT) -> None:
        deadline = time.monotonic() + seconds
        while True:
            try:
                if condition():
                    return
            except WebDriverError as error:
                if error.args[0] not in NOT_YET:
                    raise
            if time.monotonic() > deadline:
                shown = self.text("dialog") or self.text("body")
                raise LabError(f"waited {seconds} s for {what}; the page shows: {shown[:1500]}")
            time.sleep(1)

    def await_text(self, selector: str, pattern: str, seconds: float = TIMEOUT) -> None:
        self.wait(f"'{pattern}' in {selector}", lambda: re.search(pattern, self.text(selector)), seconds)

    def _act(self, xpath: str, action: str, **body: str) -> None:
        def attempt() -> bool:
            element = self._call("/element", {"using": "xpath", "value": xpath})
            self.run("arguments[0].scrollIntoView({ block: 'center' })", element)
            self._call(f"/element/{element[ELEMENT]}/{action}", body)
            return True

        self.wait(xpath, attempt)

    def click(self, label: str, within: str = "") -> None:
        """Clicks a button, a link, a checkbox or a folded section. `within` is an XPath."""
        control = "self::button[not(@disabled)] or self::a or self::summary or self::label"
        self._act(f"{within}//*[{control}][starts-with(normalize-space(), '{label}')]", "click")

    def fill(self, label: str, text: str) -> None:
        self._act(f"{labeled(label)}/input", "value", text=SELECT_ALL + text)

    def choose(self, label: str, option: str) -> None:
        self._act(f"{labeled(label)}//option[starts-with(., '{option}')]", "click")

    def choose_file(self, file: Path) -> None:
        self._act("//input[@type='file'][not(@disabled)]", "value", text=str(file))

    def press(self, keys: str) -> None:
        """Types into the element that has the focus."""
        actions = [{"type": kind, "value": key} for key in keys for kind in ("keyDown", "keyUp")]
        self._call("/actions", {"actions": [{"type": "key", "id": "keyboard", "actions": actions}]})

    def limit_upload(self, bytes_per_second: int = -1) -> None:
        conditions = {"latency": 0, "download_throughput": -1, "upload_throughput": bytes_per_second}
        self._call("/chromium/network_conditions", {"network_conditions": conditions})

    def _resize(self, width: int, height: int) -> None:
        metrics = {"width": width, "height": height, "deviceScaleFactor": 1, "mobile": False}
        self._call("/goog/cdp/execute", {"cmd": "Emulation.setDeviceMetricsOverride", "params": metrics})
        self.run("await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)))")

    def save_screenshots(self, name: str) -> None:
        """Saves the whole page as on a phone and on a desktop, and checks that it fits both."""
        height = "return document.querySelector('dialog')?.scrollHeight + 100 || document.body.scrollHeight"
        fits = "return [...document.querySelectorAll('html, dialog')].every((e) => e.scrollWidth <= e.clientWidth)"
        for width in (PHONE, DESKTOP):
            self._resize(width, HEIGHT)
            self._resize(width, max(HEIGHT, self.run(height)))
            image = base64.b64decode(self._call("/screenshot", method="GET"))
            (self._screenshots / f"{name}-{width}.png").write_bytes(image)
            if not self.run(fits):
                raise LabError(f"the page '{name}' is wider than {width} pixels")
        self._resize(DESKTOP, HEIGHT)

    def errors(self) -> list[str]:
        """The exceptions and policy violations since the last call. The pages handle failed requests themselves."""
        entries = self._call("/se/log", {"type": "browser"})
        return [entry["message"] for entry in entries if entry["source"] != "network"]


def labeled(label: str) -> str:
    return f"//label[starts-with(normalize-space(), '{label}')]"


@contextlib.contextmanager
def chromium(screenshots: Path) -> Iterator[Browser]:
    if not (shutil.which("chromium") and shutil.which("chromedriver")):
        raise LabError("this scenario needs the packages chromium and chromium-driver")
    screenshots.mkdir(parents=True, exist_ok=True)
    with subprocess.Popen(["chromedriver", "--port=0"], stdout=subprocess.PIPE, text=True, process_group=0) as driver:
        try:
            ports = (re.search(r"successfully on port (\d+)", line) for line in driver.stdout or ())
            browser = Browser(int(next(filter(None, ports))[1]), screenshots)
            try:
                yield browser
            finally:
                browser.quit()
        finally:
            os.killpg(driver.pid, signal.SIGTERM)
