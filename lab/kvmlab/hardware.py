"""Hardware faults, which the simulated BMCs report, and the evacuation that follows."""

import time
from pathlib import Path

from kvmlab.cluster import Cluster, Failure, expect, hactl
from kvmlab.scenarios import Run
from nslab import had
from nslab.node import Node
from nslab.sensors import Part

DELAY = 6


def enable(cluster: Cluster) -> Path:
    """Turns evacuation on. Returns the file to which an alert agent appends each warning."""
    alerts = cluster.lab.directory / "alerts.log"
    alerts.write_text("")
    agent = cluster.lab.directory / "alert-agent"
    agent.write_text('#!/bin/sh\necho "$CRM_alert_desc" >>"$CRM_alert_recipient"\n')
    agent.chmod(0o755)
    cluster.config["cluster"] |= {"evacuation": True, "hardware-interval": "2s", "evacuation-delay": f"{DELAY}s"}
    cluster.config["alerts"] = {
        "file": {"agent": str(agent), "recipient": str(alerts), "user": "root", "kinds": ["warning"], "after": "2s"}
    }
    for node in cluster.config["nodes"].values():
        node["utilization"] = {"memory": 4096}
    cluster.apply()
    return alerts


def _has_problem(node: Node, code: str) -> bool:
    return any(problem["code"] == code for problem in had.request(node, "/v1/status", timeout=60)["problems"])


def evacuate(run: Run) -> None:
    """A failed power supply on both nodes only raises an alert. On one node, it moves the guest live."""
    alerts = enable(run.cluster)
    source, target = (run.cluster.lab.bmcs[node].sensors for node in (run.source, run.target))
    target.fail(Part.POWER_SUPPLY_2)
    source.fail(Part.POWER_SUPPLY_2)
    expect("the status reports that no node is healthier", lambda: _has_problem(run.source, "evacuation-no-target"))
    expect("the alert is delivered", lambda: f"{run.target.name} also has a hardware fault" in alerts.read_text())
    time.sleep(3 * DELAY)
    run.expect_outcome(run.source)

    target.repair_all()
    run.expect_outcome(run.target)
    history = run.source.run(had.hactl(run.source), "history", "-o", "json").stdout
    if f"hardware fault on {run.source.name}" not in history:
        raise Failure(f"the history does not give the reason for the move:\n{history}")

    # The faulty node must still be able to take over.
    hactl(run.source, "fence", "now", run.target.name, "--yes", "--reason", "lab")
    run.expect_outcome(run.source, restarts=1, lost=run.target)
    source.repair_all()
    expect("the fault is cleared", lambda: not _has_problem(run.source, "hardware-critical"))
