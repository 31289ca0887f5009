"""Prepares a build of the product for use in nodes."""

import fcntl
import hashlib
import os
import shutil
import sys
import tempfile
from pathlib import Path

from nslab.system import SetupError, run

ROOT = Path(__file__).resolve().parents[2]
STORE = ROOT / "target/lab"

# Each launcher creates its startup cache in the background. The output pipe stays open until that has finished.
CREATE_CACHES = """
ip link set lo up && mount --bind "$0/cache" /var/cache && mount -t tmpfs tmpfs /run || exit
for command in "had --help" "hactl --help" "hactl status"; do "$0"/ha/bin/$command 3>&1 >/dev/null | cat; done
"""


def prepare(source: str | Path) -> Path:
    """
    Returns a directory with a copy of the distribution (ha) and its startup caches (cache).

    The source is an unpacked distribution, a built checkout or a Git commit. The copy protects a running lab from a
    rebuild. The caches keep the nodes from all creating their own at the first boot.
    """
    STORE.mkdir(parents=True, exist_ok=True)
    with open(STORE / "lock", "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        home = _distribution(Path(source)) if Path(source).is_dir() else _build_commit(str(source))
        digest = hashlib.sha256()
        for file in sorted([*home.glob("lib/*.jar"), *home.glob("bin/**/*")]):
            digest.update(file.read_bytes() if file.is_file() else b"")
        build = STORE / digest.hexdigest()[:12]
        if not (build / "complete").exists():
            print(f"Creating startup caches for {source} in {build}", file=sys.stderr)
            shutil.rmtree(build, ignore_errors=True)
            shutil.copytree(home, build / "ha", symlinks=True)
            (build / "cache/ha").mkdir(parents=True)
            run("unshare", "--mount", "--net", "sh", "-c", CREATE_CACHES, build, timeout=700)
            (build / "complete").touch()
        return build


def _distribution(directory: Path) -> Path:
    for home in (directory / "packaging/target/ha", directory):
        if (home / "bin/had").exists() and any(home.glob("lib/*.jar")):
            return home
    raise SetupError(f"{directory} is neither a distribution nor a built checkout; run 'mvn -DskipTests package' there")


def _build_commit(name: str) -> Path:
    found = run("git", "-C", ROOT, "rev-parse", "--verify", "--end-of-options", f"{name}^{{commit}}", check=False)
    if found.returncode != 0:
        raise SetupError(f"'{name}' is neither a directory nor a commit of this repository")
    commit = found.stdout.strip()
    home = STORE / f"commit-{commit[:12]}"
    if not home.exists():
        print(f"Building {name} with Maven. This takes a few minutes, once.", file=sys.stderr)
        with tempfile.TemporaryDirectory(dir=STORE) as checkout:
            run("git", "clone", "--quiet", "--shared", "--no-checkout", ROOT, checkout)
            run("git", "-C", checkout, "checkout", "--quiet", commit)
            # In a checkout, the launcher builds the distribution first.
            run(f"{checkout}/bin/hactl", "--version", timeout=1800, env={**os.environ, "HA_CACHE": "off"})
            _distribution(Path(checkout)).rename(home)
    return home
