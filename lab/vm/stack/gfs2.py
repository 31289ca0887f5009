"""GFS2 in place of OCFS2: its lock manager, and Corosync, which carries the messages of that."""

from stack.machine import LabError
from stack.recordings import words
from stack.scenarios import begin, comes_back, scenario, takes_over, who_runs_web

SAYS = {
    "dlm-status": "dlm_tool status",
    "dlm-lockspaces": "dlm_tool ls",
    "corosync-quorum": "corosync-quorumtool -s",
    "corosync-nodes": "corosync-cmapctl nodelist.",
}


@scenario("gfs2")
def gfs2(run):
    """GFS2, dlm and Corosync: both hosts write, one loses its power; its locks are given away once it is off."""
    begin(run, "xen-gfs2")
    lab = run.lab
    for node in lab.each():
        node.must("grep ' /srv/xen gfs2 ' /proc/mounts")
    says(run, "gfs2 on both")
    victim, survivor, moved = who_runs_web()
    run.act(f"{victim} loses its power; it runs {', '.join(moved)}")
    lab.nodes[victim].lose_power()
    takes_over(run, survivor, moved)
    says(run, "gfs2 without a host")
    asked_first(lab.nodes[survivor], victim)
    run.say(f"the locks of {victim} were held until it was known to be off")
    comes_back(run, victim)
    says(run, "gfs2 on both again")


def says(run, state):
    """Keeps what the tools say on each host that is on."""
    for node in run.lab.each():
        if node.pid():
            for name, command in SAYS.items():
                words(run, state, node, name, command)


def asked_first(node, victim):
    """The lock manager went on because the cluster had said so, and the cluster had read that the host is off."""
    log = node.must("journalctl -o cat --no-pager | grep -E ' OFF: (ALREADY_OFF|OFF_CONFIRMED)|^locks: '", timeout=120).splitlines()
    off = next((i for i, line in enumerate(log) if " OFF: " in line), None)
    free = next((i for i, line in enumerate(log) if line.startswith(f"locks: {victim} no longer holds any locks")), None)
    if off is None or free is None or free < off:
        raise LabError(f"the locks of {victim} were not held until it was off: {log}")
