"""A VM is installed, changed, backed up and removed in the web console. The lab checks the results on the hosts."""

import argparse
import hashlib
import re
import shutil
import subprocess
from collections.abc import Callable
from typing import Protocol

from stack import image_faults, layout, stock
from stack.backup_faults import set_up_repository
from stack.browser import BACKSPACE, chromium
from stack.console_user import DIALOG, FILES, TOKEN, ConsoleUser, panel, require, row, url
from stack.machine import LabError
from stack.scenarios import STOCK, scenario
from stack.two_disks import NAS, hactl
from stack.vm_tutorial import init_and_join
from stack.xen_tutorial import TIMEOUT, Run

SCENARIO = "console"
VM, COPY = "desk", "copy"
ISO, SECOND_ISO = FILES / "keyboard.iso", FILES / "tools.iso"
NOVNC = stock.SHARE / "novnc.deb"
# See keyboard-guest.S. A VGA color has six bits.
READ_SUM = """const canvas = document.querySelector(".vnc canvas");
if (!canvas?.width || document.activeElement !== canvas) return null;
const [, green, blue] = canvas.getContext("2d").getImageData(canvas.width - 1, 0, 1, 1).data;
return green >> 2 === 8 ? blue >> 2 : null"""


class StepRun(Run, Protocol):
    options: argparse.Namespace


def build() -> None:
    """Call this before the process enters the lab's network namespace."""
    FILES.mkdir(exist_ok=True)
    stock.SHARE.mkdir(exist_ok=True)
    if not ISO.exists():
        subprocess.run([stock.SCRIPTS / "build-keyboard-iso", ISO], check=True)
        shutil.copy(ISO, SECOND_ISO)
    stock.download_packages("novnc", "novnc")
    shutil.copy(next((stock.IMAGES / "novnc").glob("novnc_*.deb")), NOVNC)


def prepare(run: Run) -> None:
    """Creates a cluster unless one is up, and then a backup repository and a token."""
    lab = run.lab
    if not lab.status():
        lab.boot_fresh_hosts()
        lab.together(lambda node: node.must("virsh domcapabilities", TIMEOUT))
        init_and_join(lab)
    if lab.alice.run("test -e console-prepared")[0] == 0:
        return
    # The console needs only the files of noVNC, not the programs that its package depends on.
    lab.together(lambda node: node.must(f"dpkg-deb --extract /mnt/{NOVNC.name} /", TIMEOUT))
    if not lab.status().get("backups"):
        shutil.rmtree(NAS / SCENARIO, ignore_errors=True)
        NAS.mkdir(exist_ok=True)
        set_up_repository(run, f"/mnt/nas/{SCENARIO}")
    hactl(run, lab.alice, "console --enable")
    TOKEN.touch(mode=0o600)
    TOKEN.write_text(re.findall(r"ha_\w+", lab.hactl(lab.alice, "token create lab --role admin"))[0])
    lab.alice.must("touch console-prepared")


def find_host(user: ConsoleUser) -> str:
    """Opens the VM's page, and waits until the VM runs."""
    user.go("VMs", VM)
    user.browser.await_text(".heading", r"started on \w+", TIMEOUT)
    return str(re.findall(r"started on (\w+)", user.browser.text(".heading"))[0])


def type_on_screen(user: ConsoleUser, text: str) -> tuple[int, int]:
    """Returns the sum of all keys since the guest's boot, before and after."""
    browser, host = user.browser, find_host(user)
    browser.click("Screen", "//main")
    browser.await_text(".vnc", f"Connected to {host}")
    browser.wait("the guest to boot", lambda: browser.run(READ_SUM) is not None)
    before = browser.run(READ_SUM)
    after = (before + sum(text.encode())) % 64
    browser.press(text)
    browser.wait(f"the guest to show '{text}'", lambda: browser.run(READ_SUM) == after)
    user.run.say(f"the guest on {host} has received '{text}'")
    return before, after


def drives(user: ConsoleUser) -> str:
    return str(user.lab.nodes[find_host(user)].must(f"virsh domblklist {VM}"))


def upload(user: ConsoleUser) -> None:
    user.go("Images")
    require(user.upload(ISO), "was added")
    user.browser.await_text("tbody tr", f"{ISO.name} .* alice, bob")
    user.browser.save_screenshots("images")
    checksum = hashlib.sha256(ISO.read_bytes()).hexdigest()
    user.lab.together(lambda node: require(node.must(f"sha256sum {image_faults.LIBRARY}/{ISO.name}"), checksum))


def create(user: ConsoleUser) -> None:
    browser = user.browser
    user.go("VMs")
    browser.click("Create")
    browser.fill("Name", VM)
    browser.choose("Image or ISO", ISO.name)
    for label, value in (("Memory", "0.125"), ("CPUs", "1"), ("Disk in", "0.03125")):
        browser.fill(label, value)
    if "Blank disk" in browser.text("dialog"):
        browser.fill("Blank disk", "/dev/vda")
    browser.click("More options")
    browser.choose("Hypervisor", "QEMU")
    browser.fill("CPU model", "qemu64")
    user.submit(f"Create {VM}", "create")
    browser.await_text("tbody tr", f"{VM} started on", TIMEOUT)
    browser.save_screenshots("vms")


def screen(user: ConsoleUser) -> None:
    type_on_screen(user, "hello world")
    user.browser.save_screenshots("screen")


def add_disk(user: ConsoleUser) -> None:
    user.go("VMs", VM)
    user.browser.click("Add disk")
    user.browser.fill("Name", "data")
    user.browser.fill("Size", "0.03125")
    user.submit("Add data", "add-disk")
    user.browser.await_text("tbody tr", r"data \S+ 32 MiB vdb")
    require(drives(user), "vdb +/dev/drbd")


def snapshot(user: ConsoleUser) -> None:
    user.go("VMs", VM)
    user.browser.click("Take snapshot")
    user.browser.fill("Name", "before")
    user.submit("Take the snapshot", "snapshot")
    user.browser.await_text("tbody tr", "before crash-consistent .* alice, bob")
    user.browser.save_screenshots("vm")


def migrate(user: ConsoleUser) -> None:
    _, typed = type_on_screen(user, " moving")
    source = find_host(user)
    user.command("Move", f"Move {VM}")
    user.browser.await_text(".heading", f"on {layout.other(source)}")
    if type_on_screen(user, " moved")[0] != typed:
        raise LabError("the guest has lost its memory in the migration")


def lose_node(user: ConsoleUser) -> None:
    """The page comes from alice. If the VM runs there too, it fails over. The cluster powers alice on again."""
    browser = user.browser
    find_host(user)
    user.run.say("alice loses power")
    user.lab.alice.lose_power()
    browser.await_text(".truth", "No updates from alice.*Continue on bob")
    browser.save_screenshots("node-lost")
    browser.click("Continue on bob")
    browser.await_text("h1", "Not logged in")
    browser.save_screenshots("login")
    user.log_in("bob")
    browser.await_text(".heading", f"^{VM} started on bob", TIMEOUT)
    browser.save_screenshots("after-failover")
    type_on_screen(user, "still here")
    user.go("VMs", VM)
    user.lab.rejoin("alice")
    browser.await_text("tbody tr", r"alice \S+ up to date", TIMEOUT)


def change_cd(user: ConsoleUser) -> None:
    browser = user.browser
    user.go("VMs", VM)
    browser.click("Eject")
    user.submit("Eject the CD")
    browser.await_text("tbody tr", "CD drive - empty")
    if ".iso" in drives(user):
        raise LabError("the guest still has its CD")
    browser.click("Insert CD")
    browser.click("Upload an ISO")
    require(user.upload(SECOND_ISO), "was added")
    browser.await_text("dialog option:checked", SECOND_ISO.name)
    user.submit("Insert the CD", "insert-cd")
    require(drives(user), SECOND_ISO.name)


def vlan(user: ConsoleUser) -> None:
    browser, host = user.browser, user.lab.nodes[find_host(user)]
    for typed, shown, bridge in (("20", "br0 ?VLAN 20", "hb20-br0"), (BACKSPACE, "br0(?! ?VLAN)", "br0")):
        browser.click("Change", row("lan"))
        browser.fill("VLAN", typed)
        user.submit("Change lan", "vlan")
        browser.await_text("tbody tr", shown)
        require(host.must(f"virsh domiflist {VM}"), f" {bridge} ")


def clone(user: ConsoleUser) -> None:
    """The clone stays stopped, so that it can be renamed."""
    browser = user.browser
    user.go("VMs", VM)
    browser.click("Clone", "//*[@class='heading']")
    browser.fill("Name of the clone", "twin")
    browser.choose("Start the clone", "No")
    user.submit("Create twin", "clone")
    user.go("VMs", "twin")
    browser.click("Rename", "//*[@class='heading']")
    browser.fill("New name", COPY)
    user.submit(f"Rename to {COPY}", "rename")
    browser.await_text("tbody tr", f"{COPY} stopped")
    remove_vm(user, COPY)
    user.lab.together(lambda node: node.must("! lvs | grep twin"))


def back_up(user: ConsoleUser) -> None:
    user.go("VMs", VM)
    user.browser.click("Back up now")
    user.submit(f"Back up {VM}", "backup")
    user.browser.await_text(".bounded", "Restore")
    user.browser.save_screenshots("vm-with-backup")


def roll_back(user: ConsoleUser) -> None:
    user.go("VMs", VM)
    user.browser.click("Roll back")
    user.submit(f"Roll back {VM}", "rollback", confirm=VM)
    require(drives(user), ISO.name)  # as at the time of the snapshot
    user.browser.click("Delete", panel("Snapshots"))
    user.submit("Delete before")
    user.browser.await_text("main", "The VM has no snapshots")


def restore(user: ConsoleUser) -> None:
    user.go("VMs", VM)
    user.browser.click("Restore", panel("Backups"))
    user.browser.choose("Restore as", "A replacement")
    user.submit(f"Overwrite {VM}", "restore", confirm=VM)
    require(drives(user), SECOND_ISO.name)  # as at the time of the backup


def remove(user: ConsoleUser) -> None:
    remove_vm(user, VM)


def remove_vm(user: ConsoleUser, vm: str) -> None:
    user.go("VMs", vm)
    user.browser.click("Remove", "//*[@class='heading']")
    user.browser.click("Also delete its disks", DIALOG)
    user.submit(f"Remove {vm}", "remove", confirm=vm)
    user.browser.wait(f"{vm} to disappear", lambda: vm not in user.browser.text("tbody td:first-child a").split())
    user.lab.together(lambda node: node.must(f"! (lvs; virsh list --all; drbdsetup status) | grep {vm}"))


def restore_removed(user: ConsoleUser) -> None:
    user.go("VMs")
    user.browser.click("Restore")
    user.browser.fill("Name of the new VM", COPY)
    user.submit(f"Restore as {COPY}", "restore-as-new")
    user.browser.await_text("tbody tr", f"{COPY} started on", TIMEOUT)
    remove_vm(user, COPY)


def remove_images(user: ConsoleUser) -> None:
    user.go("Images")
    for iso in (ISO, SECOND_ISO):
        user.browser.click("Remove", row(iso.name))
        user.submit(f"Remove {iso.name}")
    user.browser.await_text("main", "The library has no images")
    image_faults.require_no_files(user, condition="")


STEPS: dict[str, Callable[[ConsoleUser], None]] = {
    step.__name__.replace("_", "-"): step
    for step in (
        *(image_faults.full_library, image_faults.full_disk, image_faults.interrupted_upload),
        *(upload, create, screen, add_disk, snapshot, migrate, lose_node, change_cd, back_up, roll_back, restore),
        *(vlan, clone, remove, restore_removed, remove_images, image_faults.import_ova),
    )
}


def console(run: StepRun) -> None:
    """A VM is installed, changed, backed up, failed over and removed in Chromium. See --step."""
    prepare(run)
    with chromium(FILES / "screenshots") as browser:
        user = ConsoleUser(run, browser)
        browser.open(url("alice"))
        user.log_in("alice")
        for name in run.options.steps or STEPS:
            run.say(f"step {name}")
            try:
                STEPS[name](user)
            except LabError:
                browser.save_screenshots("failure")
                raise
            # noVNC 1.6 leaves a frame open when it probes the browser's video decoder.
            if errors := [error for error in browser.errors() if "VideoFrame" not in error]:
                raise LabError(f"the browser reports errors: {errors}")


scenario(SCENARIO, hosts=STOCK)(console)
