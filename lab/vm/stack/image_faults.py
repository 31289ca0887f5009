"""Steps of the scenario "console" that give bad input to the image library and to the OVA import."""

import contextlib
import os
import shutil
import tarfile
from collections.abc import Iterator
from pathlib import Path

from nslab.system import run
from stack import layout, stock
from stack.console_user import FILES, ConsoleUser, require
from stack.machine import LabError, Machine
from stack.scenarios import writes
from stack.two_disks import hactl
from stack.xen_tutorial import TIMEOUT

LIBRARY = "/var/lib/ha-images"
INCOMING = f"{LIBRARY}/.incoming"
NO_ISO = "! -name '*.iso'"  # The ISOs belong to the other steps.
MIB = 1 << 20
OVF = layout.PROJECT / "ha-vm/src/test/resources/ova/virtualbox.ovf"
MAC = "08:00:27:ab:12:cd"


def random_image() -> Path:
    file: Path = FILES / "random.raw"
    if not file.exists():  # Chromium refuses a file that has changed since it was chosen.
        file.write_bytes(os.urandom(4 * MIB))
    return file


def has_files(node: Machine, condition: str = NO_ISO) -> bool:
    return bool(node.must(f"[ ! -d {LIBRARY} ] || find {LIBRARY} -type f {condition}").strip())


def require_no_files(user: ConsoleUser, condition: str = NO_ISO) -> None:
    nodes = user.lab.each()
    user.lab.wait("no files are left", lambda: not any(has_files(node, condition) for node in nodes), 60, pause=2)


@contextlib.contextmanager
def small_file_system(node: Machine, directory: str) -> Iterator[None]:
    node.must(f"install -d -m 711 {LIBRARY} && mount --mkdir -t tmpfs -o size=1M,mode=700 small {directory}")
    try:
        yield
    finally:
        node.must(f"umount {directory}")


def expect_no_space(user: ConsoleUser, node: Machine, directory: str, error: str) -> None:
    user.go("Images")
    with small_file_system(node, directory):
        require(user.upload(random_image()), error)
        require_no_files(user)


def full_library(user: ConsoleUser) -> None:
    expect_no_space(user, user.lab.bob, LIBRARY, "bob has only .*image-no-space")


def full_disk(user: ConsoleUser) -> None:
    """The preflight check does not see a file system on the subdirectory, so the write itself fails there."""
    expect_no_space(user, user.lab.alice, INCOMING, "No space left on device.*image-upload-failed")
    expect_no_space(user, user.lab.bob, INCOMING, "not added.*On bob.*No space left on device")
    user.browser.save_screenshots("full-disk")


def interrupted_upload(user: ConsoleUser) -> None:
    browser, alice = user.browser, user.lab.alice

    def begin() -> None:
        user.go("Images")
        user.start_upload(random_image())
        user.lab.wait("a part has arrived", lambda: has_files(alice, f"{NO_ISO} -size +0"), TIMEOUT, pause=1)

    browser.limit_upload(MIB // 32)
    begin()
    browser.save_screenshots("uploading")
    browser.click("Cancel the upload")
    require(user.upload_result(), "canceled")
    require_no_files(user)
    begin()
    user.go("VMs")
    require_no_files(user)
    browser.limit_upload()


def build_ova() -> Path:
    """The tiny guest as a compressed VMDK, with a descriptor in the style of VirtualBox."""
    parts = FILES / "ova"
    shutil.rmtree(parts, ignore_errors=True)
    parts.mkdir()
    (parts / "mail.ovf").write_text(OVF.read_text().replace('"EFI"', '"BIOS"').replace("1073741824", str(128 * MIB)))
    convert = ("qemu-img", "convert", "-f", "qcow2", "-O", "vmdk", "-o", "subformat=streamOptimized")
    run(*convert, stock.IMAGES / "tiny.qcow2", parts / "disk1.vmdk")
    ova: Path = stock.SHARE / "mail.ova"
    with tarfile.open(ova, "w", format=tarfile.USTAR_FORMAT) as archive:
        for name in ("mail.ovf", "disk1.vmdk"):
            archive.add(parts / name, name)
    return ova


def import_ova(user: ConsoleUser) -> None:
    """hactl runs on the host, because it reads the file itself."""
    alice, ova = user.lab.alice, build_ova()
    ova.with_name("truncated.ova").write_bytes(ova.read_bytes()[: ova.stat().st_size // 2])
    options = "--hypervisor qemu --set memory=192M --set cpu-model=qemu64 --set disk-bus=virtio"
    volumes = alice.must("lvs -o name")
    status, output = alice.run(f"hactl vm import /mnt/truncated.ova {options} 2>&1", TIMEOUT)
    user.run.say(output)
    require(output, r"(?s)truncated\.ova cannot be imported.*ova-invalid")
    if not status or alice.must("lvs -o name") != volumes:
        raise LabError("the truncated file was imported")
    user.run.say(alice.must(f"hactl vm import /mnt/{ova.name} {options} 2>&1", TIMEOUT))
    user.lab.wait("the imported guest writes", lambda: writes("web"), TIMEOUT)  # the name in its records
    user.go("VMs", "mail")
    user.browser.await_text("tbody tr", MAC)
    hactl(user.run, alice, "vm remove mail --delete-disks --confirm mail")
