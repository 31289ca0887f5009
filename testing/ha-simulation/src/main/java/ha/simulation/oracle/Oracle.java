package ha.simulation.oracle;

import ha.core.controller.state.InterruptedOperation;
import ha.membership.agreement.AgreementView;
import ha.membership.ledger.CorruptLedgerException;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Snapshot;
import ha.policy.Scheduler;
import ha.simulation.cluster.Blueprint;
import ha.simulation.world.Instance;
import ha.simulation.world.Machine;
import ha.simulation.world.Outcome;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import ha.simulation.world.WorldObserver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the safety rules after each event, and keeps the first violation. */
public final class Oracle implements WorldObserver {
  private static final int DECISIONS_PER_CHECK = 16;
  private static final String PROMOTED = "!promoted";

  private final World world;
  private final Holders holders = new Holders();
  private final Records records = new Records();
  private final TreeMap<Term, String> leaders = new TreeMap<>();
  private final Map<Seat, SortedMap<NodeName, Incarnation>> members = new HashMap<>();
  private final TreeSet<String> known = new TreeSet<>();
  private final TreeSet<String> suspended = new TreeSet<>();
  private final Maintenances maintenances = new Maintenances();
  private final RunVerdict verdict;
  private final Fences fences;
  private final KeptOff keptOff;
  private final StartOrderRule ordering;
  private final HandoverRule handovers;
  private ClusterRecord newest = ClusterRecord.EMPTY;
  private long decisions;

  public Oracle(World world) {
    this.world = world;
    this.verdict = new RunVerdict(world);
    this.fences = new Fences(world, verdict);
    this.keptOff = new KeptOff(verdict);
    this.handovers = new HandoverRule(world, verdict);
    this.ordering = new StartOrderRule(world, verdict, holders);
  }

  public RunVerdict verdict() {
    return verdict;
  }

  private void report(String rule, String text) {
    verdict.report(rule, text);
  }

  // ---- S1: exclusive -------------------------------------------------------------------------

  @Override
  public void activityChanged(String resource) {
    List<Machine> active = new ArrayList<>();
    List<Machine> promoted = new ArrayList<>();
    boolean byHand = false;
    for (Machine machine : world.machines()) {
      Instance instance = machine.truth().get(resource);
      if (instance != null && machine.isPowered()) {
        if (instance.isActive()) {
          active.add(machine);
        }
        if (instance.isPromoted()) {
          promoted.add(machine);
        }
        byHand |= instance.isByHand();
      }
    }
    if (byHand) {
      suspended.add(resource);
      verdict.excuse(Limit.MANUAL_START);
    } else if (active.size() <= 1) {
      suspended.remove(resource);
    }
    if (verdict.isMisled() || suspended.contains(resource)) {
      return;
    }
    if (active.size() > 1 && world.blueprint().isExclusive(resource)) {
      report("S1", resource + " is active on " + active);
    }
    if (!handovers.allows(resource, promoted.size())) {
      report("S1", resource + " is promoted on " + promoted);
    }
  }

  // ---- operations: S2, S3, S5, S7, S11 -------------------------------------------------------

  @Override
  public void operationBegins(
      SimulatedDaemon daemon, Term term, PlannedAction.Operation action, boolean retreat) {
    String base = Blueprint.service(action);
    handovers.begins(daemon, action);
    boolean begins =
        switch (action.operation()) {
          case "start", "promote", "migrate_from" -> true;
          default -> false;
        };
    if (action.operation().equals("migrate_to")) {
      holders.add(base, world.machine(action.migrationTarget().orElseThrow()));
    }
    if (!begins) {
      return;
    }
    // ADR 11: S2 and the volume's own rules still apply to a node that writes alone.
    if (retreat && writesAlone(daemon, base)) {
      takenOver(daemon.machine(), action, base);
      holders.add(action.operation().equals("promote") ? base + PROMOTED : base, daemon.machine());
      return;
    }
    if (retreat) {
      report(
          "S3", action.operation() + " of " + base + " on " + daemon.machine() + " as a retreat");
    }
    ofItsTerm(daemon, term, action);
    takenOver(daemon.machine(), action, base);
    // A migrated resource already runs. The probes were required before it was sent.
    if (!action.operation().equals("migrate_from")) {
      probed(daemon, term, action.resource().base());
    }
    if (action.operation().equals("start") && !verdict.isMisled()) {
      ordering.starts(daemon, base, newestRecord());
    }
    String what = action.operation().equals("promote") ? base + PROMOTED : base;
    holders.add(what, daemon.machine());
  }

  private boolean writesAlone(SimulatedDaemon daemon, String resource) {
    return world.volumes().stream()
        .filter(volume -> volume.user().equals(resource) || volume.name().value().equals(resource))
        .anyMatch(volume -> daemon.core().agreement().ownVolumes().contains(volume.name()));
  }

  private void ofItsTerm(SimulatedDaemon daemon, Term term, PlannedAction.Operation action) {
    if (verdict.mayFork()) {
      return;
    }
    Term newest = leaders.isEmpty() ? Term.NONE : leaders.lastKey();
    Term own = daemon.core().controller().term();
    String ordered =
        "%s of %s on %s was ordered in term %s"
            .formatted(action.operation(), action.resource(), daemon.machine(), term);
    if (newest.newerThan(term)) {
      report("S5", ordered + ", but term " + newest + " is open");
    }
    if (!own.equals(term)) {
      report("S5", ordered + ", but the node is in " + own);
    }
  }

  private void takenOver(Machine machine, PlannedAction.Operation action, String base) {
    boolean promotes = action.operation().equals("promote");
    boolean exclusive =
        promotes || (world.blueprint().isExclusive(base) && action.operation().equals("start"));
    String what = promotes ? base + PROMOTED : base;
    if (exclusive
        && !verdict.isMisled()
        && !suspended.contains(base)
        && holders.isElsewhere(what, machine, handovers.source(action))) {
      report(
          "S2",
          action.operation()
              + " of "
              + base
              + " on "
              + machine
              + " although "
              + holders.of(what).stream().map(world::machine).toList()
              + " may hold it and was not read off, left or looked at");
    }
  }

  /** After a false fence confirmation, two nodes can each open a term with the same number. */
  private record Seat(Term term, NodeName member) {}

  private void probed(SimulatedDaemon daemon, Term term, String base) {
    SortedMap<NodeName, Incarnation> all = members.get(new Seat(term, daemon.machine().name()));
    if (all == null) {
      report(
          "S3",
          "start of "
              + base
              + " on "
              + daemon.machine()
              + " in term "
              + term
              + ", which nobody opened");
      return;
    }
    all.forEach((node, incarnation) -> {
      boolean looksAt = !world.blueprint().definitions().witnesses().contains(node);
      if (looksAt
          && !known.contains(knowledge(node, incarnation, base))
          && !isInProgress(node, base)) {
        report(
            "S3",
            "start of "
                + base
                + " on "
                + daemon.machine()
                + " in term "
                + term
                + " before "
                + node
                + " (life "
                + incarnation
                + ") was looked at");
      }
    });
  }

  /** The node reports the operation, also an interrupted one, so the leader assumes the worst. */
  private boolean isInProgress(NodeName node, String base) {
    return world.machine(node).daemon().stream()
        .map(d -> d.core().controller().report())
        .anyMatch(report ->
            report.inFlight().stream().anyMatch(f -> f.resource().base().equals(base))
                || report.history().stream()
                    .anyMatch(r ->
                        r.resource().base().equals(base) && InterruptedOperation.isRecordedBy(r)));
  }

  private static String knowledge(NodeName node, Incarnation incarnation, String base) {
    return node + " " + incarnation + " " + base;
  }

  @Override
  public void ordered(SimulatedDaemon daemon, PlannedAction.Operation action, boolean retreat) {
    boolean looks = action.operation().equals("monitor");
    long now = world.timeline().nowNanos();
    boolean forbidden =
        maintenances.isKnown(
            daemon.machine(), newestRecord(), StartOrderRule.MAX_COMMAND_DELAY, now);
    if (forbidden && !looks && !retreat) {
      report(
          "S11",
          action.operation()
              + " of "
              + action.resource()
              + " on "
              + daemon.machine()
              + " during maintenance of the cluster");
    }
  }

  /** The latest state that any node has had. A plan based on it can outlive its leader. */
  private ClusterRecord newestRecord() {
    return world.machines().stream()
        .flatMap(m -> m.daemon().stream())
        .map(d -> d.core().controller().record())
        .reduce(newest, (a, b) -> b.position().compareTo(a.position()) > 0 ? b : a);
  }

  @Override
  public void operationEnded(Machine machine, PlannedAction.Operation action, Outcome outcome) {
    String base = Blueprint.service(action);
    Instance instance = machine.instance(base);
    handovers.ended(action);
    boolean stopped = action.operation().equals("stop") && outcome.isOk();
    boolean absent = outcome.is(OcfExitCode.NOT_RUNNING);
    if ((stopped || absent) && !instance.isActive()) {
      holders.remove(base, machine);
      holders.remove(base + PROMOTED, machine);
    }
    boolean demoted = action.operation().equals("demote") && outcome.isOk();
    boolean looked = action.operation().equals("monitor") && outcome.isOk();
    if ((demoted || looked) && !instance.isPromoted()) {
      holders.remove(base + PROMOTED, machine);
    }
    if (action.operation().equals("migrate_to")) {
      Machine target = world.machine(action.migrationTarget().orElseThrow());
      if (target.instance(base).isUp() && !instance.isActive()) {
        holders.remove(base, machine);
      } else if (!target.instance(base).isActive()) {
        holders.remove(base, target);
      }
    }
    machine.instance(base).looked(world.timeline().nowNanos());
    // After an inconclusive probe, the state counts as known: the resource is assumed to run.
    if (outcome.status() == Status.DONE || action.operation().equals("monitor")) {
      String name = action.resource().base();
      machine.daemon().ifPresent(d -> known.add(knowledge(machine.name(), d.life(), name)));
    }
  }

  // ---- incarnations, terms, cluster state: S4, S5 --------------------------------------------

  @Override
  public void born(SimulatedDaemon daemon) {
    maintenances.forget(daemon.machine());
    keptOff.release(daemon.machine());
  }

  @Override
  public void stepped(SimulatedDaemon daemon) {
    ClusterRecord record = daemon.core().controller().record();
    if (!records.isNews(daemon, record)) {
      return;
    }
    newest = newestRecord();
    keptOff.applied(daemon.machine(), record.position(), world.timeline().nowNanos());
    if (!verdict.mayFork()) {
      records.compare(daemon, record).ifPresent(text -> report("S4", text));
    }
    maintenances.learnt(daemon.machine(), record, world.timeline().nowNanos());
  }

  @Override
  public void termBegan(SimulatedDaemon daemon) {
    AgreementView view = daemon.core().agreement().view();
    fences.opened(daemon, view.members());
    boolean leads = view.mayAct() && view.leader().equals(Optional.of(daemon.machine().name()));
    if (!leads) {
      return;
    }
    Term term = daemon.core().controller().term();
    String who = daemon.machine() + " (life " + daemon.life() + ")";
    boolean twice = !leaders.computeIfAbsent(term, t -> who).equals(who);
    if (view.members().size() == 1 && cannotSeePeer(daemon.machine())) {
      verdict.excuse(Limit.RESTORED_LAST_MAN);
    }
    if (twice && !verdict.mayFork()) {
      report("S5", leaders.get(term) + " and " + who + " both lead term " + term);
    }
    world.counters().count("terms");
    view.members().keySet().forEach(node -> members.put(new Seat(term, node), view.members()));
    if (!verdict.mayFork()) {
      records
          .lacks(daemon.core().controller().record())
          .ifPresent(text -> report("S4", who + " leads term " + term + " " + text));
    }
  }

  /** Whether a restored machine cannot read the power of a peer that is running. */
  private boolean cannotSeePeer(Machine leader) {
    boolean hasBmc = world.blueprint().fencesBy("ipmi");
    return leader.isDiskTampered()
        && world.machines().stream()
            .filter(peer -> peer != leader && peer.isPowered())
            .anyMatch(peer -> !hasBmc || !peer.bmc().answers(leader));
  }

  @Override
  public void restored(Machine machine) {
    verdict.excuse(Limit.RESTORED_STATE);
  }

  /** The latest cluster state that any node has committed. */
  public ClusterRecord committed() {
    return records.newest();
  }

  @Override
  public void acknowledged(Revision revision) {
    records.acknowledged(revision);
  }

  @Override
  public void left(SimulatedDaemon daemon, boolean recorded) {
    if (recorded) {
      holders.removeAllBut(active(daemon.machine()), daemon.machine());
    }
  }

  private static Set<String> active(Machine machine) {
    Set<String> active = new TreeSet<>();
    machine
        .truth()
        .forEach((resource, instance) -> {
          if (instance.isActive() && !instance.isByHand()) {
            active.add(resource);
            active.add(resource + PROMOTED);
          }
        });
    return active;
  }

  // ---- fencing: S8 ---------------------------------------------------------------------------

  @Override
  public void fenceOrdered(SimulatedDaemon daemon, NodeName node) {
    boolean itself = daemon.machine().name().equals(node);
    ClusterRecord record = daemon.core().controller().record();
    if (daemon.life().equals(record.members().get(daemon.machine().name()))) {
      fences.tookPart(daemon);
    }
    fences.ordered(daemon, node);
    world.counters().count(itself ? "fence orders of oneself" : "fence orders of others");
  }

  @Override
  public void fenced(Machine machine, Machine by, long orderedNanos) {
    fences.fenced(machine, by, orderedNanos);
  }

  @Override
  public void keptOff(Machine machine, SimulatedDaemon acceptedBy) {
    long now = world.timeline().nowNanos();
    if (acceptedBy.core().controller().leader().isEmpty()) {
      keptOff.acceptedWithoutLeader(machine, acceptedBy.machine(), now);
      return;
    }
    List<SimulatedDaemon> running =
        world.machines().stream().flatMap(m -> m.daemon().stream()).toList();
    keptOff.recorded(machine, newestRecord().position(), running);
    running.forEach(
        d -> keptOff.applied(d.machine(), d.core().controller().record().position(), now));
  }

  @Override
  public void poweredOn(Machine machine, Machine by, long orderedNanos) {
    keptOff.poweredOn(machine, by, orderedNanos);
  }

  @Override
  public void poweredOnByHand(Machine machine) {
    keptOff.release(machine);
  }

  /** The machine still holds whatever is really active there, so a takeover violates S2. */
  @Override
  public void presumedReset(Machine machine) {
    holders.removeAllBut(active(machine), machine);
  }

  @Override
  public void readOff(Machine machine) {
    holders.removeAll(machine);
  }

  @Override
  public void vouched(Machine machine) {
    if (machine.isPowered()) {
      verdict.excuse(Limit.FALSE_CONFIRMATION);
    } else {
      holders.removeAll(machine);
    }
  }

  // ---- decisions: S10 ------------------------------------------------------------------------

  @Override
  public void decided(Definitions definitions, Snapshot snapshot, Instant at, Plan plan) {
    if (world.trace().isKept()) {
      world
          .trace()
          .detail(
              "engine",
              plan.actions().size()
                  + " actions: "
                  + plan.decisions().stream()
                      .map(d -> d.resource() + " " + d.kind() + d.to().map(n -> " " + n).orElse(""))
                      .toList());
    }
    ordering.decided(plan, newestRecord());
    decisions++;
    if (decisions % DECISIONS_PER_CHECK == 0) {
      Plan again = Scheduler.decide(definitions, snapshot, at);
      if (!again.equals(plan)) {
        report("S10", "the same facts gave another plan");
      }
    }
  }

  // ---- S9, and bugs --------------------------------------------------------------------------

  @Override
  public void unreadable(Machine machine, CorruptLedgerException problem) {
    report("S9", machine + ": " + problem.getMessage());
  }

  @Override
  public void threw(SimulatedDaemon daemon, Object event, RuntimeException problem) {
    StringBuilder where = new StringBuilder();
    for (StackTraceElement frame : problem.getStackTrace()) {
      if (where.length() < 400) {
        where.append("\n    at ").append(frame);
      }
    }
    String on = event.getClass().getSimpleName();
    report("BUG", daemon.machine() + " threw " + problem + " on " + on + where);
  }
}
