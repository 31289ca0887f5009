"""The calls that the compatibility kit's own stand-in tools do not know."""

import importlib
from collections.abc import Callable

# The kit provides this module.
tools = importlib.import_module("tools")




def qemu_img(usual: Callable[..., object], *words: str) -> None:
    """A simulated image has no partition table, so the temporary copy of its start stays zero."""
    if not (words[0] == "convert" and "--target-is-zero" in words and "/ha-image-" in words[-1]):
        usual(*words)


def mount(usual: Callable[..., object], *words: str) -> None:
    """Supports a remount. As in Linux, the mount table shows OCFS2's barrier option."""
    options = ",".join(tools.values(words, "-o")).split(",")
    if "remount" not in options:
        usual(*words)
    if "barrier=1" in options:
        lines = tools.read(tools.MOUNTS).splitlines()
        table = [line + ",barrier=1" if line.split()[4] == words[-1] else line for line in lines]
        tools.replace(tools.MOUNTS, "\n".join(table) + "\n")


tools.stand_in("qemu-img")(qemu_img)
tools.stand_in("mount")(mount)
