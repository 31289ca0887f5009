"""The console's overview and graphs with eight VMs. Its screenshot is the one in the README."""

import json

from stack import layout, records
from stack.backup_faults import REPOSITORY
from stack.backup_tutorial import PASSWORD_FILE
from stack.browser import Browser, chromium
from stack.chores import two_vms
from stack.console_user import DIALOG, FILES, TOKEN, ConsoleUser, require, url
from stack.scenarios import STOCK, scenario
from stack.stock import SHARE
from stack.two_disks import PLATFORM, hactl
from stack.xen_tutorial import Run

HALTING_BOOT_SECTOR = b"\xfa\xf4".ljust(510, b"\0") + b"\x55\xaa"
MORE_VMS = {
    "db": "--memory 256M --set disk-bus=scsi",
    "dns": "--memory 64M --start-on alice",
    "files": "--memory 128M --set disk-bus=sata",
    "wiki": "--memory 96M",
    "staging": "--memory 128M --no-start",
    "template": "--memory 128M --no-start",
}


def create_vms(run: Run) -> None:
    alice = run.lab.alice
    two_vms(run)
    if "template" in run.lab.hactl(alice, "vm list"):
        return
    (SHARE / "idle.raw").write_bytes(HALTING_BOOT_SECTOR.ljust(1 << 20, b"\0"))
    for number, (vm, options) in enumerate(MORE_VMS.items(), 61):
        guest = f"--image /mnt/idle.raw --disk 16M --cpus 1 --address 10.0.0.{number}/24 {PLATFORM}"
        hactl(run, alice, f"vm create {vm} {guest} {options} --if-missing")
    alice.must(f"hactl vm backup setup {REPOSITORY} --password-file {PASSWORD_FILE} --password-saved --schedule 12:00")
    hactl(run, alice, "vm backup run")


def new_token(run: Run, name: str, options: str) -> str:
    run.lab.ask(run.lab.alice, f"token revoke {name}")
    return str(json.loads(run.lab.hactl(run.lab.alice, f"token create {name} {options} -o json"))["token"])


def as_owner(user: ConsoleUser) -> None:
    browser = user.browser
    answers = ("6 of 8 VMs running", "All VMs are replicated", "Busiest VM", "Another VM fits")
    for answer in (*answers, "Failover is ready"):
        browser.await_text(".verdict", answer)
    browser.await_text(".protection", "Failover: yes.*Restore: (yes|not verified)")
    require(browser.text(".server"), "alice online [2-4] VMs.*Storage.*bob online [2-4] VMs")
    require(browser.text("tbody"), r"dns \S+ started on alice")
    browser.save_screenshots("overview")
    browser.click("Memory", "//thead")
    browser.await_text("tbody", "^db")
    user.go("VMs")
    browser.await_text("tbody", "%")
    browser.save_screenshots("vms")
    user.go("VMs", "mail")
    user.command("Move", "Move mail")
    browser.click("Move", "//*[@class='heading']")
    browser.await_text("dialog", "mail moves to .* and keeps running.*promote .*migrate mail.*demote ")
    browser.click("Cancel", DIALOG)
    marks = "return /migration of mail.*backup of mail/.test(document.body.textContent)"
    browser.wait("the marks in the graphs", lambda: browser.run(marks))
    browser.save_screenshots("vm")
    browser.click(layout.other(records.latest("mail").node), "//main")
    browser.await_text(".charts", "peak")
    browser.save_screenshots("server")
    browser.click("Patch servers")
    user.preview()
    require(browser.text("dialog"), "^(?!.*are not VMs)")
    browser.save_screenshots("patch")


def as_colleague(browser: Browser, token: str) -> None:
    browser.open(url("bob"))
    browser.fill("Token", token)
    browser.click("Log in")
    browser.await_text("tbody td:first-child", "^wiki$")
    browser.save_screenshots("colleague")
    for button, confirmation, state in ("Power off", "Power wiki", "stopped"), ("Start", "Start wiki", "started"):
        browser.click(button)
        browser.click(confirmation, DIALOG)
        browser.await_text("tbody", state)


def overview(run: Run) -> None:
    """The overview of eight VMs answers the owner's questions. A colleague can power off only one VM."""
    create_vms(run)
    # A server accepts a new token only after a moment.
    owner, colleague = new_token(run, "owner", "--role admin"), new_token(run, "colleague", "--vm wiki")
    hactl(run, run.lab.alice, "console --enable")
    with chromium(FILES / "screenshots") as browser:
        TOKEN.touch(0o600)
        TOKEN.write_text(owner)
        user = ConsoleUser(run, browser)
        browser.open(url("alice"))
        user.log_in("alice")
        as_owner(user)
        as_colleague(browser, colleague)
        require(" ".join(browser.errors()), "^$")


scenario("overview", hosts=STOCK)(overview)
