#!/usr/bin/env python3
"""Times the same faults on had and on Corosync with Pacemaker, alternating, in one run.

compare.py [--crash 5] [--cut 3] [--move 3] [--ask 7] [--token 1000] [--fence ns|ipmi]
           [--detection 1s ...] [--only had|peer] [--keep] [--out FILE]

Two labs of two nodes stand side by side: the same namespaces, the same power daemon, the same OCF
scripts (IPaddr2, then a Dummy), the same fence agent, the same observer (ICMP echo to the service address
from outside the nodes, every 20 ms; every 10 ms in moves). Each fault hits one stack, then the other,
and only when the node that the former took is back: both labs share the processors.

Needs root, HA_HOME (an unpacked distribution; default: packaging/target/ha) and the peer's lab in
PEER_LAB (default: lab/peer in a directory "shared" beside the checkout). Raw figures go to FILE as JSON,
a table to standard output. Exit status 1 if a service started before its old node's power was off.
"""
import argparse
import glob
import json
import os
import pathlib
import random
import re
import statistics
import subprocess
import sys
import time
from datetime import datetime, timezone

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PEER_LAB = pathlib.Path(os.environ.get("PEER_LAB", ROOT.parent / "shared/lab/peer")).resolve()
os.environ.setdefault("HA_HOME", str(ROOT / "packaging/target/ha"))
os.environ.setdefault("PEERLAB_DIR", "/tmp/ha-compare")
sys.dont_write_bytecode = True
sys.path[:0] = [str(HERE), str(PEER_LAB)]

import lab as peer_lab  # noqa: E402
import measure  # noqa: E402
import obs  # noqa: E402
import prepare  # noqa: E402

mono = time.monotonic
REBOOT_DELAY_S = 2  # a fenced node comes back after the recovery that is being timed
UNWATCHED_S = 0.6  # reading logs during a move would take a processor from it
EXECUTES_START = r"executing - rsc:vip action:start"


def lab_command(*arguments):
    subprocess.run(
        [sys.executable, PEER_LAB / "lab.py", *arguments], check=True, stdout=subprocess.DEVNULL
    )


def fix_address(lab):
    """Gives the observer's bridge a hardware address of its own.

    Else it has the lowest of its ports' addresses, and when a node's port goes, answers are sent to an
    address that nobody has, until the survivor asks again: 5 s of silence that neither stack can help.
    """
    address = f"02:77:{lab.cfg['subnet']:02x}:ff:00:00"
    subprocess.run(["ip", "-n", lab.br, "link", "set", "br0", "address", address], check=True)


class HadLog:
    """What a node's had writes from now on, in monotonic time."""

    def __init__(self, lab, node):
        self.path = pathlib.Path(lab.dir) / node / "log/had.log"
        self.start = self.path.stat().st_size if self.path.exists() else 0
        self.offset = time.time() - mono()

    def lines(self):
        if not self.path.exists():
            return []
        found = []
        with open(self.path, errors="replace") as file:
            file.seek(self.start)
            for line in file:
                stamp, _, text = line.rstrip().partition(" ")
                try:
                    wall = datetime.strptime(stamp, "%Y-%m-%dT%H:%M:%S.%fZ")
                except ValueError:
                    continue
                seconds = wall.replace(tzinfo=timezone.utc).timestamp()
                found.append((seconds - self.offset, text))
        return found

    def first(self, pattern, after=0.0):
        expression = re.compile(pattern)
        return next((t for t, x in self.lines() if t >= after and expression.search(x)), None)

    def wait(self, pattern, patience, after=0.0):
        end = mono() + patience
        while mono() < end:
            found = self.first(pattern, after)
            if found is not None:
                return found
            time.sleep(0.05)
        return None


def power_off_at(lab, node, since):
    """When the power daemon had switched the node off, by its own record."""
    times = [
        e["t"]
        for e in map(json.loads, open(os.path.join(lab.dir, "events.jsonl")))
        if e["ev"] == "off" and e.get("node") == node and e["t0"] >= since - 0.1
    ]
    return min(times) if times else None


def since(t, t0):
    return None if t is None else round(t - t0, 3)


def await_answer(ping, after, patience):
    """Until the observer, who is starved like everybody else, has had an answer."""
    end = mono() + patience
    while mono() < end and not (ping.ok and ping.ok[-1][1] > after):
        time.sleep(0.05)


def took(lab, *command):
    """Of a command on the first node, entering the node included."""
    began = mono()
    lab.run(lab.nodes[0], *command)
    return since(mono(), began)


def await_caches():
    """Start-up caches are made in the background when a program is first run."""
    making = "/var/cache/ha/*" + os.environ["HA_HOME"].replace("/", "-") + ".aot.making"
    end = mono() + 120
    time.sleep(0.2)
    while glob.glob(making) and mono() < end:
        time.sleep(0.2)


class Had:
    name = "had"

    def __init__(self, arguments):
        self.arguments = arguments
        self.lab_name = "h"

    def up(self):
        boot = str(HERE / "boot-had")
        lab_command(
            "up", "--name", self.lab_name, "--subnet", "21", "--nodes", "2", "--boot", boot, "--noboot"
        )
        self.lab = peer_lab.Lab(self.lab_name)
        fix_address(self.lab)
        timings = {k: getattr(self.arguments, k.replace("-", "_")) for k in prepare.TIMINGS}
        prepare.prepare(self.lab.dir, self.arguments.fence, timings)
        if self.arguments.fence == "ipmi":
            import ipmi

            ipmi.start(self.lab)
        self.lab.ask(f"delay {REBOOT_DELAY_S}")
        self.victim = self.lab.nodes[-1]
        self.stays = self.lab.nodes[0]
        self.address = f"10.77.{self.lab.cfg['subnet']}.100"

    def status(self, node):
        return self.get(node, "status")

    def get(self, node, what):
        answer = self.lab.run(
            node, "curl", "-s", "-m", "5", "--unix-socket", "/run/had/api.sock",
            "http://had/v1/" + what, check=False,
        )
        try:
            return json.loads(answer.stdout)
        except ValueError:
            return None

    def ready(self):
        """Until both run, with the start-up caches that each server has after its first minute."""
        await_caches()
        for node in self.lab.nodes:
            self.lab.ask("on " + node)
        self.settle(self.victim)
        self.lab.run(self.stays, os.environ["HA_HOME"] + "/bin/hactl", "status", check=False)
        await_caches()

    def start_began(self, log):
        """When the executor of the node that stays began the address's start, by its history."""
        history = self.get(self.stays, "situation")["snapshot"]["nodes"][self.stays]["history"]
        began = next(r["lastRun"] for r in history if (r["resource"], r["operation"]) == ("vip", "start"))
        wall = datetime.strptime(began[:26].rstrip("Z"), "%Y-%m-%dT%H:%M:%S.%f")
        return wall.replace(tzinfo=timezone.utc).timestamp() - log.offset

    def place(self):
        """Where the address runs, once everything has settled; else None."""
        status = self.status(self.stays)
        if not status or not status.get("settled") or status.get("problems"):
            return None
        if {n["standing"] for n in status["nodes"]} != {"MEMBER"}:
            return None
        where = {}
        for child in status["resources"][0]["children"]:
            for instance in child["instances"]:
                if instance["state"] == "STARTED" and not instance["running"]:
                    where[child["id"]] = instance["node"]
        return where.get("vip") if where.get("vip") == where.get("d1") else None

    def settle(self, want=None, patience=120):
        end, good = mono() + patience, 0
        while mono() < end:
            if not self.lab.pid(self.victim) and end - mono() < patience - 15:
                self.lab.ask("on " + self.victim)  # whoever was off already is not switched on
            place = self.place()
            good = good + 1 if place and want in (None, place) else 0
            if good >= 2:
                return True
            time.sleep(0.3)
        return False

    def fault(self, kind):
        lab, victim = self.lab, self.victim
        if not self.settle(victim):
            return {"error": "not settled"}
        time.sleep(random.uniform(0, 0.3))  # anywhere between two beats
        log, other = HadLog(lab, self.stays), HadLog(lab, victim)
        ping = obs.Ping(lab.br, self.address)
        time.sleep(0.3)
        load = os.getloadavg()[0]
        t0 = lab.crash(victim) if kind == "crash" else lab.link(victim, "down")
        done = log.wait(r"start of d1 on \S+: ok", 45, t0)
        await_answer(ping, mono(), 5)
        ping.stop()
        gap = ping.gap(t0)
        off = power_off_at(lab, victim, t0)
        confirmed = log.first(r"OFF: (ALREADY_OFF|OFF_CONFIRMED)", t0)
        began = self.start_began(log)
        self.settle(victim)
        return {
            "load1": load,
            "lease_out": since(log.first(r"no authority: the lease ran out", t0), t0),
            "detected": since(log.first(rf"{victim} is lost|Left term \d+: lost {victim}", t0), t0),
            "fenced": since(confirmed, t0),
            "term_open": since(log.first(r"this node leads term", t0), t0),
            "off_to_start": since(began, confirmed),
            "vip_started": since(log.first(r"start of vip on \S+: ok", t0), t0),
            "all_started": since(done, t0),
            "service_gap": round(gap[0], 3),
            "first_answer": since(gap[2], t0),
            "power_off": since(off, t0),
            # While its power goes off, a crashing node itself still answers.
            "started_before_off": unsafe(off, began, gap[2] if kind == "cut" else None),
            "victim_let_go": since(other.first(r"no authority", t0), t0) if kind == "cut" else None,
        }

    def ask(self):
        hactl = os.environ["HA_HOME"] + "/bin/hactl"
        return {"status": took(self.lab, hactl, "status"), "explain": took(self.lab, hactl, "explain", "vip")}

    def move(self):
        lab = self.lab
        source = self.place()
        target = self.victim if source == self.stays else self.stays
        logs = [HadLog(lab, n) for n in lab.nodes]
        ping = obs.Ping(lab.br, self.address, 0.01)
        time.sleep(0.2)
        load, t0 = os.getloadavg()[0], mono()
        home = os.environ["HA_HOME"]
        lab.run(source, home + "/bin/hactl", "migrate", "service", "--to", target, "--no-wait", "--yes")
        returned = mono()
        time.sleep(UNWATCHED_S)
        if not self.settle(target):
            return {"error": "not settled"}
        ping.stop()

        def seen(pattern):
            return since(min(filter(None, (log.first(pattern, t0) for log in logs)), default=None), t0)

        return {
            "load1": load,
            "command": since(returned, t0),
            "stopped": seen(r"stop of vip on \S+: ok"),
            "vip_started": seen(r"start of vip on \S+: ok"),
            "all_started": seen(r"start of d1 on \S+: ok"),
            "service_gap": round(ping.gap(t0)[0], 3),
        }

    def down(self, keep):
        lab_command("down", "--name", self.lab_name, *(["--keep"] if keep else []))


class Collected:
    """Stands for the peer harness's output file: keeps its newest line."""

    def __init__(self):
        self.newest = None

    def write(self, line):
        self.newest = json.loads(line)

    def flush(self):
        pass


class Peer:
    name = "peer"

    def __init__(self, arguments):
        self.arguments = arguments
        self.lab_name = "q"

    def up(self):
        lab_command(
            "up", "--name", self.lab_name, "--subnet", "22", "--nodes", "2", "--wait",
            "--token", str(self.arguments.token),
        )
        self.lab = peer_lab.Lab(self.lab_name)
        fix_address(self.lab)
        if self.arguments.fence == "ipmi":
            import ipmi

            ipmi.start(self.lab)
        measure.L = self.lab
        measure.OUT = Collected()
        measure.say = lambda *a: None
        measure.settle()

    def ready(self):
        measure.fault("crash", 0, fencer=self.arguments.fence)  # no run: only the definitions
        measure.settle({"vip": None, "d1": None})

    def fault(self, kind):
        began, logs = mono(), measure.logs(self.lab.nodes)
        measure.fault(kind, 1, fencer=self.arguments.fence)
        figures = dict(measure.OUT.newest)
        victim = figures.get("victim")
        if victim is None:
            return figures
        off = power_off_at(self.lab, victim, began)
        # The harness counts from the fault, whose own time it does not hand out; of a crash the power
        # daemon's record has it.
        figures["detected"] = figures.pop("membership")
        figures["power_off_seen"] = off is not None
        confirmed = measure.first(logs, rf"Peer {victim} was terminated")
        start = measure.first(logs, EXECUTES_START, confirmed, nodes=set(logs) - {victim})
        figures["off_to_start"] = since(start, confirmed)
        self.lab.ask("on " + victim)
        measure.settle({"vip": victim, "d1": victim})
        return figures

    def ask(self):
        return {
            "status": took(self.lab, "crm_mon", "-1"),
            "explain": took(self.lab, "crm_resource", "--why", "-r", "vip"),
        }

    def move(self):
        lab = self.lab
        source = measure.where(measure.mon())["vip"]
        target = next(node for node in lab.nodes if node != source)
        logs, ping = measure.logs(lab.nodes), obs.Ping(lab.br, measure.vip(), 0.01)
        time.sleep(0.2)
        load, t0 = os.getloadavg()[0], mono()
        lab.run(source, "crm_resource", "--move", "-r", "g", "--node", target)
        returned = mono()
        time.sleep(UNWATCHED_S)
        done = measure.waitfor(logs, rf"Result of start operation for d1 on {target}: ok", 30)
        await_answer(ping, mono(), 5)
        ping.stop()
        measure.settle({"vip": target, "d1": target})
        return {
            "load1": load,
            "command": since(returned, t0),
            "stopped": since(measure.first(logs, r"Result of stop operation for vip .*: ok"), t0),
            "vip_started": since(measure.first(logs, r"Result of start operation for vip .*: ok"), t0),
            "all_started": since(done, t0),
            "service_gap": round(ping.gap(t0)[0], 3),
        }

    def down(self, keep):
        lab_command("down", "--name", self.lab_name, *(["--keep"] if keep else []))


def unsafe(off, began, answered):
    """Whether anything of the service began, or answered elsewhere, before the power was off."""
    if off is None:
        return True
    return any(t is not None and t < off for t in (began, answered))


FAILOVER = ["detected", "fenced", "off_to_start", "vip_started", "all_started", "service_gap"]
STAGES = {
    "crash": FAILOVER,
    "cut": FAILOVER,
    "move": ["command", "stopped", "vip_started", "all_started", "service_gap"],
    "ask": ["status", "explain"],
}
WORDS = {"off_to_start": "first start begins after off confirmed"}


def spread(values):
    values = [v for v in values if v is not None]
    if not values:
        return "-"
    return f"{statistics.median(values):.3f} ({min(values):.3f} .. {max(values):.3f})"


def table(runs):
    lines = ["| fault | stage | " + " | ".join(("had", "peer", "peer / had")) + " |"]
    lines.append("|---|---|---|---|---|")
    for kind, stages in STAGES.items():
        good = {
            s: [r for r in runs if r["kind"] == kind and r["stack"] == s and "error" not in r]
            for s in ("had", "peer")
        }
        for stage in stages:
            own = [r.get(stage) for r in good["had"]]
            theirs = [r.get(stage) for r in good["peer"]]
            ratio = "-"
            if any(own) and any(theirs):
                medians = [statistics.median(filter(None, x)) for x in (theirs, own)]
                ratio = f"{medians[0] / medians[1]:.1f}"
            counted = f"{kind} ({len(own)} / {len(theirs)})"
            cells = (counted, WORDS.get(stage, stage), spread(own), spread(theirs), ratio)
            lines.append("| " + " | ".join(cells) + " |")
    loads = [r["load1"] for r in runs if "load1" in r]
    lines.append("")
    lines.append(f"Load (1 min): {spread(loads)}.")
    return "\n".join(lines)


def save(path, arguments, runs):
    text = json.dumps({"settings": vars(arguments), "runs": runs}, indent=1)
    pathlib.Path(path).write_text(text + "\n")


def run(stacks, arguments):
    runs = []
    plan = [(k, i) for k in STAGES for i in range(getattr(arguments, k))]
    for kind, number in plan:
        for stack in stacks:
            try:
                figures = stack.fault(kind) if STAGES[kind] is FAILOVER else getattr(stack, kind)()
            except Exception as e:  # one failed run must not cost the others
                figures = {"error": repr(e)}
            figures = {**figures, "stack": stack.name, "kind": kind, "run": number}
            runs.append(figures)
            print(time.strftime("%T"), json.dumps(figures), file=sys.stderr, flush=True)
            save(arguments.out, arguments, runs)
    return runs


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    for kind, count in (("crash", 5), ("cut", 3), ("move", 3), ("ask", 7)):
        parser.add_argument("--" + kind, type=int, default=count)
    parser.add_argument("--token", type=int, default=1000)
    parser.add_argument("--fence", choices=("ns", "ipmi"), default="ns")
    parser.add_argument("--only", choices=("had", "peer"))
    parser.add_argument("--keep", action="store_true", help="keep the logs")
    parser.add_argument("--out", default="compare.json")
    for name in prepare.TIMINGS:
        parser.add_argument("--" + name)
    arguments = parser.parse_args()
    os.makedirs(os.environ["PEERLAB_DIR"], exist_ok=True)
    stacks = [s(arguments) for s in (Had, Peer) if arguments.only in (None, s.name)]
    started = []
    try:
        for stack in stacks:
            started.append(stack)
            stack.up()
        for stack in stacks:
            stack.ready()
        runs = run(stacks, arguments)
    finally:
        for stack in started:
            stack.down(arguments.keep)
    print(table(runs))
    if any(r.get("started_before_off") for r in runs):
        print("A service started before the power was off.", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
