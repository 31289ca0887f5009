"""What a cluster may do, and must do, under a combination of faults."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from chaoslab.cluster import Shape
from nslab.system import Undo


@dataclass
class Fault:
    """An injected fault. The sets contain node names."""

    description: str
    duration: float  # seconds until it may be undone
    undo: Undo = lambda: None
    # The fault alone justifies fencing these nodes.
    faulty: set[str] = field(default_factory=set)
    # These nodes miss heartbeats. A single such fault may be harmless while two add up to a failure.
    disturbed: set[str] = field(default_factory=set)
    # These nodes cannot vote or run resources.
    unavailable: set[str] = field(default_factory=set)
    # The cluster may be unable to fence or to make progress until the fault is undone.
    blocks_takeover: bool = False
    # False while the cluster still has to react to the fault.
    handled: Callable[[], bool] = lambda: True


def _heartbeat_faults_add_up(faults: Sequence[Fault]) -> bool:
    return sum(bool(fault.disturbed) for fault in faults) > 1


def _unavailable(faults: Sequence[Fault]) -> set[str]:
    nodes = {node for fault in faults for node in fault.unavailable}
    if _heartbeat_faults_add_up(faults):
        nodes |= {node for fault in faults for node in fault.disturbed}
    return nodes


def may_be_fenced(faults: Sequence[Fault], shape: Shape, nodes: Sequence[str]) -> set[str]:
    allowed = {node for fault in faults for node in fault.faulty}
    if _heartbeat_faults_add_up(faults):
        # Two nodes cannot know which of them is at fault.
        allowed |= set(nodes) if shape.is_pair else {node for fault in faults for node in fault.disturbed}
    if (shape.watchdog or shape.fallback) and len(allowed) > shape.tolerated_losses:
        return set(nodes)  # Without quorum, every watchdog resets its node (docs/guides/fencing/configure.md).
    return allowed


def must_take_over(faults: Sequence[Fault], shape: Shape) -> bool:
    """True if all services must run again while the faults last."""
    return not any(fault.blocks_takeover for fault in faults) and len(_unavailable(faults)) <= shape.tolerated_losses
