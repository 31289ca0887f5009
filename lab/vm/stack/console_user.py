"""An administrator who uses the web console of the stock hosts in Chromium."""

import re
import time
from pathlib import Path
from typing import Any

from stack import layout
from stack.browser import Browser
from stack.machine import LabError
from stack.xen_tutorial import TIMEOUT, Run

FILES = layout.LAB / "console"  # the token, the uploads and the screenshots
TOKEN = FILES / "token"
DIALOG = "//dialog"
OWN_JOBS = """const [{ get }, { me }] = [await import("/base/api.js"), await import("/base/live.js")];
const { jobs } = await get("jobs").catch(() => ({ jobs: [] }));
return jobs.filter((job) => job.author.startsWith(me().user + "@"))"""
PREVIEW_ATTEMPTS = 4


def url(node: str) -> str:
    return f"https://10.0.0.{layout.number(node)}:7806/"


def row(text: str) -> str:
    """The XPath of the table row that starts with this text."""
    return f"//tr[starts-with(normalize-space(), '{text}')]"


def panel(title: str) -> str:
    return f"//section[header/h2[starts-with(., '{title}')]]"


class ConsoleUser:
    def __init__(self, run: Run, browser: Browser) -> None:
        self.run, self.lab, self.browser = run, run.lab, browser

    def log_in(self, node: str) -> None:
        """Expects the login form of this node."""
        self.browser.fill("Token", TOKEN.read_text())
        self.browser.click("Log in")
        self.browser.await_text(".truth", f"Live.*from {node}", TIMEOUT)

    def go(self, tab: str, vm: str = "") -> None:
        self.browser.click(tab, "//nav")
        if vm:
            self.browser.click(vm, row(vm))
            self.browser.await_text("h2", "Replicas")

    def start_upload(self, file: Path) -> None:
        self.browser.choose_file(file)
        self.browser.click("Upload", "//*[contains(@class, 'upload')]")

    def upload(self, file: Path) -> str:
        """Returns the result that the page shows."""
        self.start_upload(file)
        return self.upload_result()

    def upload_result(self) -> str:
        self.browser.await_text(".upload [role=status]", ".", TIMEOUT)
        result: str = self.browser.text(".upload [role=status]")
        self.run.say(result)
        return result

    def preview(self) -> None:
        """Repeats a preview whose preflight checks have timed out on a busy machine."""
        for _ in range(PREVIEW_ATTEMPTS):
            self.browser.click("Preview", DIALOG)
            self.browser.await_text("dialog .preview, dialog [role=alert]", ".")
            refusal = self.browser.text("dialog [role=alert]")
            if not refusal:
                return
            self.run.say(refusal)
            if not re.search("in time|still being read", refusal):
                break
            time.sleep(3)
        raise LabError(f"the preview was refused: {refusal}")

    def submit(self, action: str, screenshot: str = "", confirm: str = "") -> None:
        """Starts the job of the open dialog, and waits until it is done."""
        self.preview()
        known = max((job["id"] for job in self.jobs()), default=0)
        if confirm:
            self.browser.fill("Type", confirm)
        if screenshot:
            self.browser.save_screenshots(screenshot)
        self.browser.click(action, DIALOG)
        self.browser.wait("an answer", lambda: not self.browser.text("dialog") or self.browser.text("dialog .refusal"))
        if refusal := self.browser.text("dialog .refusal"):
            raise LabError(f"the job was refused: {refusal}")
        self.await_jobs(known)

    def jobs(self) -> list[dict[str, Any]]:
        return list(self.browser.run(OWN_JOBS))

    def await_jobs(self, known: int) -> None:
        jobs: list[dict[str, Any]] = []

        def have_ended() -> bool:
            jobs[:] = [job for job in self.jobs() if job["id"] > known]
            return bool(jobs) and not any(job["state"] in ("RUNNING", "ROLLING_BACK") for job in jobs)

        self.lab.wait("the job has ended", have_ended, TIMEOUT, pause=3)
        for job in jobs:
            self.run.say(f"job {job['id']}, {job['plan']['kind']}: {job['state']}")
            if job["state"] != "DONE":
                raise LabError(f"job {job['id']} has failed: {job['failures']}")

    def command(self, label: str, title: str) -> None:
        """Runs a command of the VM's page that is no job, such as Move."""
        self.browser.click(label, "//*[@class='heading']")
        self.browser.click(title, DIALOG)
        self.browser.await_text("dialog .outcome", "All actions have finished", TIMEOUT)
        self.browser.click("Close", DIALOG)


def require(text: str, pattern: str) -> None:
    if not re.search(pattern, text):
        raise LabError(f"expected '{pattern}' in: {text}")
