#!/usr/bin/env python3
"""Times the same faults on had and on Corosync with Pacemaker, alternating, in one run.

compare.py [--crash 5] [--cut 3] [--move 3] [--ask 7] [--token 1000] [--fence ns|ipmi] [--detection 1s ...]
           [--slow 3] [--latency 3] [--slow-fence-delay 4300ms] [--slow-peer-delay 5]
           [--only had|peer] [--keep] [--out FILE]

Two labs of two nodes stand side by side: the same namespaces, the same BMCs, the same OCF
scripts (IPaddr2, then a Dummy), the same fence agent, the same observer (ICMP echo to the service address
from outside the nodes, every 20 ms; every 10 ms in moves). Each fault hits one stack, then the other,
and only when the node that the former took is back: both labs share the processors.

The first set of rows uses BMCs that cut the power immediately. The second set (--slow runs of each fault) uses BMCs
that take --latency seconds, and gives each stack the shortest fence delay with which one node survives a split.

Needs root and the packages that docs/development/measurements.md lists.
HA_HOME names an unpacked distribution or a built checkout;
the default is this checkout. Raw figures go to FILE as JSON, a table to standard output.

Exit status: 1 if a service started before its old node's power was off, or if a fault did not leave exactly one
survivor; 2 if a lab could not be set up or a run failed.
"""
import argparse
import contextlib
import json
import os
import pathlib
import random
import re
import statistics
import sys
import time
from datetime import datetime, timezone

HERE = pathlib.Path(__file__).resolve().parent
sys.dont_write_bytecode = True
sys.path[:0] = [str(HERE), str(HERE.parent)]

import pacemaker  # noqa: E402
import prepare  # noqa: E402
from failover import Setup, inject, new_lab, one_survived  # noqa: E402
from nslab import had  # noqa: E402
from nslab.lab import VIRTUAL_IP  # noqa: E402
from nslab.power import Action  # noqa: E402
from nslab.system import SetupError, interrupt_on_termination, require  # noqa: E402
from ping import Ping  # noqa: E402

mono = time.monotonic
UNWATCHED_S = 0.6  # reading logs during a move would take a processor from it
EXECUTES_START = r"executing - rsc:vip action:start"
PEER_DELAY_S = 8  # with instant BMCs only the victim waits, so the value does not affect the figures
MAX_FAULTS_PER_CLUSTER = 8  # had pauses fencing after ten power-offs of a node in an hour
PACKAGES = {
    "/usr/lib/ocf/resource.d/heartbeat/IPaddr2": "resource-agents",
    "/usr/lib/ocf/resource.d/pacemaker/Dummy": "pacemaker-resource-agents",
}
IPMI_PACKAGES = {"ipmi_sim": "openipmi", "ipmitool": "ipmitool", "fence_ipmilan": "fence-agents"}


class HadLog:
    """What a node's had writes from now on, in monotonic time."""

    def __init__(self, node):
        self.path = node.directory / "log/had.log"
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
    """When the node had lost its power, by the lab's own record."""
    return next((e.time for e in lab.power.since(since) if e.action is Action.OFF and e.node == node.name), None)


def since(t, t0):
    return None if t is None or t0 is None else round(t - t0, 3)


def await_answer(ping, after, patience):
    """Until the observer, who is starved like everybody else, has had an answer."""
    end = mono() + patience
    while mono() < end and not (ping.replies and ping.replies[-1][1] > after):
        time.sleep(0.05)


def took(lab, *command):
    """Of a command on the first node, entering the node included."""
    began = mono()
    lab.nodes[0].run(*command)
    return since(mono(), began)


class Had:
    name = "had"

    def __init__(self, arguments):
        self.arguments = arguments
        self.lab = self.setup = None

    def up(self, setup):
        self.lab, self.setup, self.faults = new_lab("compare-had", self.arguments), setup, 0
        timings = {k: getattr(self.arguments, k.replace("-", "_")) for k in prepare.TIMINGS}
        # The default delay is meant for BMCs that take up to 10 s.
        timings["fence-delay"] = self.arguments.slow_fence_delay if setup.slow else timings["fence-delay"] or "1s"
        prepare.prepare(self.lab, self.arguments.fence, timings, setup.victim_wins)
        self.stays, self.victim = self.lab.nodes
        for node in self.lab.nodes:
            node.power_on()

    def ready(self, setup):
        if setup != self.setup or self.faults >= MAX_FAULTS_PER_CLUSTER:
            self.down()
            self.up(setup)
        if not self.settle():
            raise SetupError("had did not settle")

    def start_began(self, log):
        """When the executor of the node that stays began the address's start, by its history."""
        history = had.request(self.stays, "/v1/situation")["snapshot"]["nodes"][self.stays.name]["history"]
        began = next(r["lastRun"] for r in history if (r["resource"], r["operation"]) == ("vip", "start"))
        wall = datetime.strptime(began[:26].rstrip("Z"), "%Y-%m-%dT%H:%M:%S.%f")
        return wall.replace(tzinfo=timezone.utc).timestamp() - log.offset

    def place(self):
        """Where the address runs, once everything has settled; else None."""
        status = had.status(self.stays)
        if not status or not status.get("settled"):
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
            if end - mono() < patience - 15:
                self.victim.power_on()  # whoever was off already is not switched on
            place = self.place()
            good = good + 1 if place and (want is None or want.name == place) else 0
            if good >= 2:
                return True
            time.sleep(0.3)
        return False

    def fault(self, kind):
        lab, victim = self.lab, self.victim
        if not self.settle(victim):
            return {"error": "not settled"}
        time.sleep(random.uniform(0, 0.3))  # anywhere between two beats
        self.faults += 1
        log, other = HadLog(self.stays), HadLog(victim)
        ping = Ping(lab.namespace, VIRTUAL_IP)
        time.sleep(0.3)
        load = os.getloadavg()[0]
        t0, repair = inject(lab, victim, kind)
        done = log.wait(r"start of d1 on \S+: ok", 45, t0)
        await_answer(ping, mono(), 5)
        ping.stop()
        repair()
        if not one_survived(lab, victim, t0):
            return {"error": "not exactly one survivor", "one_survived": False}
        gap = ping.gap(t0)
        off = power_off_at(lab, victim, t0)
        confirmed = log.first(r"OFF: (ALREADY_OFF|OFF_CONFIRMED)|is the last man|last man standing", t0)
        began = self.start_began(log)
        self.settle(victim)
        return {
            "load1": load,
            "one_survived": True,
            "lease_out": since(log.first(r"no authority: the lease (ran out|expired)", t0), t0),
            "detected": since(log.first(rf"{victim.name} is lost|Left term \d+: lost (contact with )?{victim.name}", t0), t0),
            "fenced": since(confirmed, t0),
            "term_open": since(log.first(r"this node leads term", t0), t0),
            "off_to_start": since(began, confirmed),
            "vip_started": since(log.first(r"start of vip on \S+: ok", t0), t0),
            "all_started": since(done, t0),
            "service_gap": round(gap[0], 3),
            "first_answer": since(gap[1], t0),
            "power_off": since(off, t0),
            # While its power goes off, a crashing node itself still answers.
            "started_before_off": unsafe(off, began, gap[1] if kind == "cut" else None),
            "victim_let_go": since(other.first(r"no authority", t0), t0) if kind == "cut" else None,
        }

    def ask(self):
        hactl = had.hactl(self.stays)
        return {"status": took(self.lab, hactl, "status"), "explain": took(self.lab, hactl, "explain", "vip")}

    def move(self):
        lab = self.lab
        source, target = lab.nodes if self.place() == self.stays.name else reversed(lab.nodes)
        logs = [HadLog(n) for n in lab.nodes]
        ping = Ping(lab.namespace, VIRTUAL_IP, 0.01)
        time.sleep(0.2)
        load, t0 = os.getloadavg()[0], mono()
        source.run(had.hactl(source), "migrate", "service", "--to", target.name, "--no-wait", "--yes")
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

    def down(self):
        if self.lab:
            self.lab.close()


class Peer:
    name = "peer"

    def __init__(self, arguments):
        self.arguments = arguments
        self.lab = self.setup = None

    def up(self, _):
        self.lab = new_lab("compare-peer", self.arguments)
        pacemaker.install(self.lab, self.arguments.token)
        for node, bmc in self.lab.bmcs.items():
            if self.arguments.fence == "ipmi":
                bmc.start_ipmi()
            node.power_on()

    def ready(self, setup):
        if setup == self.setup:
            return
        # The victim is not the controller (DC): an election would slow Pacemaker down.
        controller = pacemaker.settle(self.lab).controller
        self.stays, self.victim = sorted(self.lab.nodes, key=lambda node: node.name != controller)
        winner = self.victim if setup.victim_wins else self.stays
        delay = self.arguments.slow_peer_delay if setup.slow else PEER_DELAY_S
        devices = pacemaker.fence_devices(self.lab, self.arguments.fence, {winner: delay})
        pacemaker.configure(self.lab, devices + pacemaker.service_group(), self.victim)
        self.settle(self.victim)
        self.setup = setup

    def settle(self, node):
        return pacemaker.settle(self.lab, {"vip": node, "d1": node})

    def fault(self, kind):
        lab, victim = self.lab, self.victim
        time.sleep(random.uniform(0.5, 1.5))  # anywhere in the token's round
        logs, corosync = pacemaker.Logs([self.stays]), pacemaker.Logs([self.stays], "corosync")
        ping = Ping(lab.namespace, VIRTUAL_IP)
        time.sleep(0.3)
        load = os.getloadavg()[0]
        t0, repair = inject(lab, victim, kind)
        done = logs.wait(r"Result of start operation for d1 on \S+: ok", 45)
        await_answer(ping, mono(), 5)
        ping.stop()
        repair()
        if not one_survived(lab, victim, t0):
            return {"error": "not exactly one survivor", "one_survived": False}
        gap = ping.gap(t0)
        off = power_off_at(lab, victim, t0)
        confirmed = logs.first(rf"Peer {victim.name} was terminated .*: OK")
        began = logs.first(EXECUTES_START)
        figures = {
            "load1": load,
            "one_survived": True,
            "detected": since(corosync.first(r"A new membership .* was formed. Members left"), t0),
            "fenced": since(confirmed, t0),
            "off_to_start": since(began, confirmed),
            "vip_started": since(logs.first(r"Result of start operation for vip on \S+: ok"), t0),
            "all_started": since(done, t0),
            "service_gap": round(gap[0], 3),
            "power_off": since(off, t0),
            "started_before_off": unsafe(off, began, gap[1] if kind == "cut" else None),
        }
        victim.power_on()
        self.settle(victim)
        return figures

    def ask(self):
        return {
            "status": took(self.lab, "crm_mon", "-1"),
            "explain": took(self.lab, "crm_resource", "--why", "-r", "vip"),
        }

    def move(self):
        lab = self.lab
        source, target = sorted(lab.nodes, key=lambda node: node.name != pacemaker.Status(lab).locations["vip"])
        logs, ping = pacemaker.Logs(lab.nodes), Ping(lab.namespace, VIRTUAL_IP, 0.01)
        time.sleep(0.2)
        load, t0 = os.getloadavg()[0], mono()
        source.run("crm_resource", "--move", "-r", "service", "--node", target.name)
        returned = mono()
        time.sleep(UNWATCHED_S)
        done = logs.wait(rf"Result of start operation for d1 on {target.name}: ok", 30)
        await_answer(ping, mono(), 5)
        ping.stop()
        self.settle(target)
        return {
            "load1": load,
            "command": since(returned, t0),
            "stopped": since(logs.first(r"Result of stop operation for vip .*: ok"), t0),
            "vip_started": since(logs.first(r"Result of start operation for vip .*: ok"), t0),
            "all_started": since(done, t0),
            "service_gap": round(ping.gap(t0)[0], 3),
        }

    def down(self):
        if self.lab:
            self.lab.close()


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
    "slow BMC, crash": FAILOVER,
    "slow BMC, cut": FAILOVER,
    "slow BMC, crash of the preferred node": FAILOVER,
}
SLOW_ROWS = {
    "slow BMC, crash": ("crash", Setup(slow=True)),
    "slow BMC, cut": ("cut", Setup(slow=True)),
    "slow BMC, crash of the preferred node": ("crash", Setup(slow=True, victim_wins=True)),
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
    plan = [(k, i) for k in STAGES for i in range(arguments.slow if k in SLOW_ROWS else getattr(arguments, k))]
    for kind, number in plan:
        fault, setup = SLOW_ROWS.get(kind, (kind, Setup()))
        for stack in stacks:
            stack.ready(setup)
        for stack in stacks:
            for bmc in stack.lab.bmcs.values():
                bmc.latency = arguments.latency if setup.slow else 0
            try:
                figures = stack.fault(fault) if STAGES[kind] is FAILOVER else getattr(stack, kind)()
            except Exception as e:  # one failed run must not cost the others
                figures = {"error": repr(e)}
            figures = {**figures, "stack": stack.name, "kind": kind, "run": number}
            runs.append(figures)
            print(time.strftime("%T"), json.dumps(figures), file=sys.stderr, flush=True)
            save(arguments.out, arguments, runs)
            if figures.get("one_survived") is False:
                return runs
    return runs


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    for kind, count in (("crash", 5), ("cut", 3), ("move", 3), ("ask", 7)):
        parser.add_argument("--" + kind, type=int, default=count)
    parser.add_argument("--slow", type=int, default=3, help="runs of each fault with slow BMCs")
    parser.add_argument("--latency", type=float, default=3, help="seconds that a slow BMC takes to cut the power")
    parser.add_argument("--slow-fence-delay", default="4300ms", help="had's fence-delay with slow BMCs")
    parser.add_argument("--slow-peer-delay", type=int, default=5, help="Pacemaker's pcmk_delay_base with slow BMCs")
    parser.add_argument("--token", type=int, default=1000)
    parser.add_argument("--fence", choices=("ns", "ipmi"), default="ns")
    parser.add_argument("--only", choices=("had", "peer"))
    parser.add_argument("--keep", action="store_true", help="keep the logs")
    parser.add_argument("--out", default="compare.json")
    for name in prepare.TIMINGS:
        parser.add_argument("--" + name)
    arguments = parser.parse_args()
    stacks = [s(arguments) for s in (Had, Peer) if arguments.only in (None, s.name)]
    interrupt_on_termination()
    try:
        require(PACKAGES | (IPMI_PACKAGES if arguments.fence == "ipmi" else {}))
        with contextlib.ExitStack() as cleanup:
            for stack in stacks:
                cleanup.callback(stack.down)
                stack.up(Setup())
            runs = run(stacks, arguments)
    except SetupError as error:
        print(f"Could not be set up: {error}", file=sys.stderr)
        return 2
    print(table(runs))
    if any(r.get("started_before_off") for r in runs):
        print("A service started before the power was off.", file=sys.stderr)
        return 1
    if any(r.get("one_survived") is False for r in runs):
        print("A fault did not leave exactly one survivor. Is the fence delay too short?", file=sys.stderr)
        return 1
    return 2 if any("error" in r for r in runs) else 0


if __name__ == "__main__":
    sys.exit(main())
