"""A node's disk: a directory, or an ext4 image that loses unsynced data when the power fails."""

import os
import shutil
from pathlib import Path

from nslab.system import Guard, run

FREEZE = 'fsfreeze --freeze "$0" || exit; echo ready; read -r _; fsfreeze --unfreeze "$0"'


class Disk:
    """The node mounts it at /run/disk."""

    def __init__(self, node_directory: Path) -> None:
        self.directory = node_directory / "disk"
        self.image = node_directory / "disk.img"
        self._freezer: Guard | None = None
        self.directory.mkdir()

    def convert_to_image(self) -> None:
        """Copies the directory into an image. Later changes to the directory have no effect."""
        run("mkfs.ext4", "-q", "-m0", "-d", self.directory, self.image, "16M")

    def drop_unsynced_data(self) -> None:
        """Call this before the node's mounts go away: an unmount would write the page cache to the image."""
        if self.image.exists():
            copy = self.image.with_suffix(".copy")
            shutil.copyfile(self.image, copy)
            copy.replace(self.image)  # The loop device keeps the old file.

    def _open(self, pid: int) -> int | None:
        """Opens the mounted disk only if it is this image. While a node boots, the path may lead to the host."""
        try:
            descriptor = os.open(f"/proc/{pid}/root/run/disk", os.O_RDONLY)
        except OSError:
            return None
        device = os.fstat(descriptor).st_dev
        backing = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/loop/backing_file")
        if backing.exists() and backing.read_text().strip() == str(self.image):
            return descriptor
        os.close(descriptor)
        return None

    def freeze(self, pid: int) -> None:
        """Blocks every write until thaw() is called."""
        if self._freezer is None and (descriptor := self._open(pid)) is not None:
            try:
                self._freezer = Guard("sh", "-c", FREEZE, f"/proc/self/fd/{descriptor}", descriptors=(descriptor,))
            finally:
                os.close(descriptor)

    def thaw(self) -> None:
        if self._freezer is not None:
            self._freezer.close()
            self._freezer = None

    def fill(self, pid: int) -> None:
        """Uses up all free space with the file /run/disk/filler. Skips a frozen disk, where it would block."""
        if self._freezer or (descriptor := self._open(pid)) is None:
            return
        try:
            filler = os.open("filler", os.O_WRONLY | os.O_CREAT | os.O_APPEND, dir_fd=descriptor)
            with open(filler, "ab", buffering=0) as file:
                while True:
                    file.write(bytes(1024))
        except OSError:
            return  # The disk is full.
        finally:
            os.close(descriptor)
