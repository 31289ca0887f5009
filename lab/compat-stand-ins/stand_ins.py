"""The calls that the compatibility kit's own stand-in tools do not know."""

import importlib
from collections.abc import Callable


def qemu_img(usual: Callable[..., object], *words: str) -> None:
    """A simulated image has no partition table, so the temporary copy of its start stays zero."""
    if not (words[0] == "convert" and "--target-is-zero" in words and "/ha-image-" in words[-1]):
        usual(*words)


# The kit provides this module.
importlib.import_module("tools").stand_in("qemu-img")(qemu_img)
