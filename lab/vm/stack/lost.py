"""A host is lost for good, and the other one has older data."""

import time

from stack.lab import DOMAINS
from stack.machine import LabError
from stack.scenarios import running, scenario, whole


@scenario("lost-for-good")
def lost_for_good(run):
    """Bob was off in order while alice wrote on; then alice burns: bob goes on with its older data, once told to."""
    running(run)
    lab = run.lab
    run.act("the machines are stopped, then had on bob; alice keeps the volume, and burns")
    for machine in DOMAINS:
        lab.hactl(lab.alice, f"stop {machine} --yes --no-wait --reason lab", timeout=300)
    lab.wait("no machine runs", lambda: not any(lab.domains().values()), 240, pause=2)
    lab.bob.must("systemctl stop had", timeout=300)
    run.say("bob has left")
    lab.alice.must("touch /srv/xen/newer; sync")
    lab.tell_wire("cut bmc-alice")
    lab.alice.lose_power()

    run.act("had starts on bob, hactl quorum force")
    lab.bob.must("systemctl start had", timeout=300)
    lab.hactl(lab.bob, "quorum force --off alice --yes --reason burnt", timeout=300)
    lab.wait("bob says that its data is outdated", lambda: "outdated" in lab.ask(lab.bob, "drbd status")[1], 120, pause=5)
    time.sleep(10)
    if lab.bob.run("mountpoint -q /srv/xen")[0] == 0:
        raise LabError("outdated data was used although nobody said so")
    run.say("the data on bob is outdated, and is not used")

    run.act("hactl drbd resolve disk --keep bob, on bob; the machines are started")
    # In the node, for it calls drbdadm.
    run.say(lab.bob.must("hactl drbd resolve disk --keep bob --yes --reason burnt", timeout=300).strip())
    for machine in DOMAINS:
        lab.hactl(lab.bob, f"start {machine} --yes --no-wait --reason lab", timeout=300)
    whole(run, 420, {machine: "bob" for machine in DOMAINS})
