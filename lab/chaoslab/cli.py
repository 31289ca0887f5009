"""Injects random pairs of faults into clusters of real daemons while their configuration changes."""

import argparse
import threading
import traceback
from collections.abc import Sequence
from pathlib import Path

from chaoslab import cluster, faults, rounds, single_failures  # noqa: F401 (it registers cases)
from chaoslab.cases import CASES
from nslab import builds, lab
from nslab.system import SetupError, interrupt_on_termination, require

PASSED, VIOLATION, NOT_SET_UP, INTERRUPTED = 0, 1, 2, 130
EPILOG = "Exit status: 0 no violation, 1 violation, 2 setup failed, 130 interrupted. See docs/development/labs.md."


def parse(arguments: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="lab/chaos", description=__doc__, epilog=EPILOG)
    add = parser.add_argument
    add("--seed", type=int, default=1, help="chooses the clusters, faults and changes (default: 1)")
    add("--minutes", type=float, default=10, help="start no new round after this time (default: 10)")
    add("--build", default=builds.ROOT, help="a built checkout, a distribution or a commit (default: this checkout)")
    add("--old", metavar="BUILD", help="an older build; adds clusters of mixed versions")
    add("--case", action="append", choices=[*CASES, "all"], metavar="NAME", help="run a regression case, or all")
    add("--list", action="store_true", help="list the shapes, faults and cases")
    add("--shape", action="append", choices=rounds.SHAPES | rounds.MIXED_SHAPES, metavar="NAME", help="only this shape")
    add("--fault", action="append", choices=faults.KINDS, metavar="NAME", help="inject this fault in every round")
    add("--redfish", action="store_true", help="fence over Redfish instead of IPMI; an --old build must support it")
    add("--latency", type=float, metavar="SECONDS", help="of every BMC (default: random from 0 to 10)")
    add("--detection", type=float, default=6, metavar="SECONDS", help="failure detection timeout (default: 6)")
    add("--first-cluster", type=int, default=1, metavar="N", help="skip the seed's earlier clusters")
    add("--keep", action="store_true", help="keep the logs even without a violation")
    add("--verbose", action="store_true", help="print every fault, request and power event")
    options = parser.parse_args(arguments)
    if options.first_cluster < 1 or options.minutes < 0 or options.detection < 2 or (options.latency or 0) < 0:
        parser.error("the minimum is 1 for --first-cluster, 2 for --detection, and 0 for --minutes and --latency")
    if not options.old and any(shape in rounds.MIXED_SHAPES for shape in options.shape or ()):
        parser.error("a shape with mixed versions needs --old")
    if options.fault:
        shapes = options.shape or [*rounds.SHAPES, *(rounds.MIXED_SHAPES if options.old else ())]
        options.shape = [shape for shape in shapes if set(options.fault) <= set(rounds.applicable_faults(shape))]
        if not options.shape:
            parser.error("these faults do not apply to this shape; BMC faults need a shape without a watchdog")
    return options


def print_list() -> None:
    print("Shapes:", *rounds.SHAPES, *rounds.MIXED_SHAPES)
    print("Faults:", *faults.KINDS)
    print("Cases:")
    for name, case in CASES.items():
        print(f"  {name:24} {case.summary}")


def run_case(name: str, build: Path, options: argparse.Namespace) -> list[str]:
    case = CASES[name]
    with cluster.new_cluster(case.shape, build, case.detection, options.redfish) as tested:
        tested.lab.verbose = options.verbose
        try:
            own = case.script(tested)
        except SetupError:
            if not tested.safety_violations():
                raise
            own = []
        violations = tested.safety_violations() + own
        print(f"{'FAILED' if violations else 'ok':6} {name}: {case.summary}", flush=True)
        for violation in violations:
            print(f"       VIOLATION {violation}")
        if violations or options.keep:
            print(f"       Logs: {tested.keep_logs()}", flush=True)
        return violations


def run(options: argparse.Namespace, totals: rounds.Totals) -> None:
    require(lab.PACKAGES | cluster.PACKAGES)
    build = builds.prepare(options.build)
    if options.case:
        for name in CASES if "all" in options.case else options.case:
            totals.violations += run_case(name, build, options)
        return
    if not options.old and not options.shape:
        print("Mixed versions are not tested. To include them, add --old with an older build or commit.")
    settings = rounds.Settings(
        seed=options.seed,
        build=build,
        old_build=builds.prepare(options.old) if options.old else None,
        detection=options.detection,
        shapes=options.shape or (),
        faults=options.fault or (),
        latency=options.latency,
        redfish=options.redfish,
        keep=options.keep,
        verbose=options.verbose,
    )
    rounds.run(settings, options.first_cluster, options.minutes, totals)


def main(arguments: Sequence[str] | None = None) -> int:
    options = parse(arguments)
    if options.list:
        print_list()
        return PASSED
    interrupt_on_termination()
    totals, status = rounds.Totals(), PASSED

    def report_thread_failure(failure: threading.ExceptHookArgs) -> None:
        nonlocal status
        traceback.print_exception(failure.exc_value)
        print("A background task of the lab failed, so this run does not count as passed.", flush=True)
        status = NOT_SET_UP

    threading.excepthook = report_thread_failure
    try:
        run(options, totals)
    except KeyboardInterrupt:
        print("Interrupted.")
        status = INTERRUPTED
    except SetupError as error:
        print(f"Could not be set up: {error}")
        status = NOT_SET_UP
    except Exception:  # Python's own exit status 1 would look like a violation.
        traceback.print_exc()
        print("Could not be set up: the lab itself failed.")
        status = NOT_SET_UP
    if totals.rounds:
        print(
            f"Seed {options.seed}: {totals.rounds} rounds, {totals.fences} fences, {totals.takeovers} checks of"
            f" liveness during faults, {totals.revisions} acknowledged revisions, {len(totals.violations)} violations"
        )
    return VIOLATION if totals.violations else status
