package ha.simulation.oracle;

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
import ha.simulation.cluster.Blueprint.Need;
import ha.simulation.cluster.Blueprint.Spread;
import ha.simulation.world.Instance;
import ha.simulation.world.Machine;
import ha.simulation.world.Outcome;
import ha.simulation.world.SimulatedDaemon;
import ha.simulation.world.World;
import ha.simulation.world.WorldObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the rules as things happen; keeps the first violation. */
public final class Oracle implements WorldObserver {
  private static final Duration ORDERS_UNDER_WAY = Duration.ofSeconds(3);
  private static final int DECISIONS_PER_CHECK = 16;
  private static final String PROMOTED = "!promoted";

  private final World world;
  private final Holders holders = new Holders();
  private final Records records = new Records();
  private final TreeMap<Term, String> leaders = new TreeMap<>();
  private final TreeMap<Term, SortedMap<NodeName, Incarnation>> members = new TreeMap<>();
  private final TreeSet<String> known = new TreeSet<>();
  private final TreeSet<String> suspended = new TreeSet<>();
  private final Maintenances maintenances = new Maintenances();
  private final Fences fences = new Fences();
  private final LeftAlone leftAlone;
  private Optional<Violation> violation = Optional.empty();
  private ClusterRecord newest = ClusterRecord.EMPTY;
  private boolean misled;
  private long decisions;

  public Oracle(World world) {
    this.world = world;
    this.leftAlone = new LeftAlone(world.blueprint(), ORDERS_UNDER_WAY);
  }

  /** The first rule that did not hold. */
  public Optional<Violation> violation() {
    return violation;
  }

  /** A rule did not hold; only the first time counts. */
  public void report(String rule, String text) {
    if (violation.isEmpty()) {
      world.trace().note("ORACLE", rule + ": " + text);
      violation = Optional.of(new Violation(rule, text, world.timeline().now()));
    }
  }

  /** Whether a person, or an old disk, called a running machine off: then all is possible. */
  public boolean isMisled() {
    return misled;
  }

  /** How often a machine was fenced so far. */
  public int fencesOf(Machine machine) {
    return fences.count(machine);
  }

  private boolean isOnce(String base) {
    return world.blueprint().duty(base).map(d -> d.spread() == Spread.ONCE).orElse(false);
  }

  /** Whether the record may have two futures: an older disk, or a machine falsely called off. */
  private boolean mayFork() {
    return misled || world.machines().stream().anyMatch(Machine::isDiskTampered);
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
    } else if (active.size() <= 1) {
      suspended.remove(resource);
    }
    if (misled || suspended.contains(resource)) {
      return;
    }
    if (active.size() > 1 && isOnce(resource)) {
      report("S1", resource + " is active on " + active);
    }
    if (promoted.size() > 1) {
      report("S1", resource + " is promoted on " + promoted);
    }
  }

  // ---- operations: S2, S3, S5, S7, S11 -------------------------------------------------------

  @Override
  public void operationBegins(
      SimulatedDaemon daemon, Term term, PlannedAction.Operation action, boolean retreat) {
    String base = action.resource().base();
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
    if (retreat) {
      report(
          "S3", action.operation() + " of " + base + " on " + daemon.machine() + " as a retreat");
    }
    ofItsTerm(daemon, term, action);
    takenOver(daemon.machine(), action, base);
    // What arrives by a migration runs already; the looking was due before it was sent.
    if (!action.operation().equals("migrate_from")) {
      probed(daemon, term, base);
    }
    needed(daemon.machine(), action, base);
    String what = action.operation().equals("promote") ? base + PROMOTED : base;
    holders.add(what, daemon.machine());
  }

  private void ofItsTerm(SimulatedDaemon daemon, Term term, PlannedAction.Operation action) {
    if (mayFork()) {
      return;
    }
    Term newest = leaders.isEmpty() ? Term.NONE : leaders.lastKey();
    if (newest.newerThan(term)) {
      report(
          "S5",
          action.operation()
              + " of "
              + action.resource()
              + " on "
              + daemon.machine()
              + " was ordered in term "
              + term
              + ", but term "
              + newest
              + " is open");
    }
    if (!daemon.core().controller().term().equals(term)) {
      report(
          "S5",
          action.operation()
              + " of "
              + action.resource()
              + " on "
              + daemon.machine()
              + " was ordered in term "
              + term
              + ", but the node is in "
              + daemon.core().controller().term());
    }
  }

  private void takenOver(Machine machine, PlannedAction.Operation action, String base) {
    boolean promotes = action.operation().equals("promote");
    boolean exclusive = promotes || (isOnce(base) && action.operation().equals("start"));
    String what = promotes ? base + PROMOTED : base;
    if (exclusive && !misled && !suspended.contains(base) && holders.isElsewhere(what, machine)) {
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

  private void probed(SimulatedDaemon daemon, Term term, String base) {
    SortedMap<NodeName, Incarnation> all = members.get(term);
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
    all.forEach((node, life) -> {
      boolean looksAt = !world.blueprint().definitions().witnesses().contains(node);
      if (looksAt && !known.contains(knowledge(node, life, base)) && !isUnderWay(node, base)) {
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
                + life
                + ") was looked at");
      }
    });
  }

  /** What is being done there is known to whoever leads: it was reported, and is waited for. */
  private boolean isUnderWay(NodeName node, String base) {
    return world.machine(node).daemon().stream()
        .flatMap(d -> d.core().controller().report().inFlight().stream())
        .anyMatch(f -> f.resource().base().equals(base));
  }

  private static String knowledge(NodeName node, Incarnation life, String base) {
    return node + " " + life + " " + base;
  }

  private void needed(Machine machine, PlannedAction.Operation action, String base) {
    if (!action.operation().equals("start") || misled) {
      return;
    }
    long now = world.timeline().nowNanos();
    for (Need need : world.blueprint().rules()) {
      if (need.then().equals(base)
          && !isMet(need, machine)
          && !leftAlone.excuses(need, machine.name(), newestRecord(), now)) {
        report("S7", base + " starts on " + machine + " without " + need.first());
      }
    }
  }

  /** Or was until lately: whoever plans cannot have been told yet. */
  private boolean isMet(Need need, Machine machine) {
    long ordered = world.timeline().nowNanos() - ORDERS_UNDER_WAY.toNanos();
    long lost = ordered - world.settings().range().most().toNanos();
    return world.machines().stream()
        .filter(m -> !need.sameNode() || m == machine)
        .flatMap(m -> m.lately(need.first(), lost).stream())
        .anyMatch(i -> isUp(i, need) || i.isDeadUnseen(ordered));
  }

  private static boolean isUp(Instance instance, Need need) {
    return need.promoted() ? instance.isUpPromoted() : instance.isUp();
  }

  @Override
  public void ordered(SimulatedDaemon daemon, PlannedAction.Operation action, boolean retreat) {
    boolean looks = action.operation().equals("monitor");
    long now = world.timeline().nowNanos();
    boolean forbidden =
        maintenances.isKnown(daemon.machine(), newestRecord(), ORDERS_UNDER_WAY, now);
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

  /** The newest that anybody has had: what was planned on it may outlive whoever planned it. */
  private ClusterRecord newestRecord() {
    return world.machines().stream()
        .flatMap(m -> m.daemon().stream())
        .map(d -> d.core().controller().record())
        .reduce(newest, (a, b) -> b.position().compareTo(a.position()) > 0 ? b : a);
  }

  @Override
  public void operationEnded(Machine machine, PlannedAction.Operation action, Outcome outcome) {
    String base = action.resource().base();
    Instance instance = machine.instance(base);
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
    // A look that could not tell counts, too: what it leaves open is taken for running.
    if (outcome.status() == Status.DONE || action.operation().equals("monitor")) {
      machine.daemon().ifPresent(d -> known.add(knowledge(machine.name(), d.life(), base)));
    }
  }

  // ---- lives, terms, records: S4, S5 ---------------------------------------------------------

  @Override
  public void born(SimulatedDaemon daemon) {
    maintenances.forget(daemon.machine());
  }

  @Override
  public void stepped(SimulatedDaemon daemon) {
    ClusterRecord record = daemon.core().controller().record();
    if (!records.isNews(daemon, record)) {
      return;
    }
    newest = newestRecord();
    if (!mayFork()) {
      records.compare(daemon, record).ifPresent(text -> report("S4", text));
    }
    maintenances.learnt(daemon.machine(), record, world.timeline().nowNanos());
  }

  @Override
  public void termBegan(SimulatedDaemon daemon) {
    AgreementView view = daemon.core().agreement().view();
    fences.opened(daemon, view.members().values(), world.timeline().nowNanos());
    boolean leads = view.mayAct() && view.leader().equals(Optional.of(daemon.machine().name()));
    if (!leads) {
      return;
    }
    Term term = daemon.core().controller().term();
    String who = daemon.machine() + " (life " + daemon.life() + ")";
    boolean twice = !leaders.computeIfAbsent(term, t -> who).equals(who);
    misled |= (twice && mayFork()) || (view.members().size() == 1 && isToldOff(daemon.machine()));
    if (twice && !misled) {
      report("S5", leaders.get(term) + " and " + who + " both lead term " + term);
    }
    world.counters().count("terms");
    members.put(term, view.members());
    if (!mayFork()) {
      records
          .lacks(daemon.core().controller().record())
          .ifPresent(text -> report("S4", who + " leads term " + term + " " + text));
    }
  }

  /** Whether an older disk tells a machine that leads alone that others, which run, are off. */
  private boolean isToldOff(Machine leader) {
    return leader.isDiskTampered()
        && world.machines().stream().anyMatch(m -> m != leader && m.isPowered());
  }

  @Override
  public void acknowledged(Revision revision) {
    records.acknowledged(revision);
  }

  @Override
  public void left(SimulatedDaemon daemon, boolean recorded) {
    if (recorded) {
      TreeSet<String> kept = new TreeSet<>();
      daemon
          .machine()
          .truth()
          .forEach((resource, instance) -> {
            if (instance.isActive() && !instance.isByHand()) {
              world.counters().count("left something running");
              kept.add(resource);
              kept.add(resource + PROMOTED);
            }
          });
      holders.removeAllBut(kept, daemon.machine());
    }
  }

  // ---- fencing: S8 ---------------------------------------------------------------------------

  @Override
  public void fenceOrdered(SimulatedDaemon daemon, NodeName node) {
    boolean itself = daemon.machine().name().equals(node);
    ClusterRecord record = daemon.core().controller().record();
    if (daemon.life().equals(record.members().get(daemon.machine().name()))) {
      fences.tookPart(daemon, world.timeline().nowNanos());
    }
    fences.ordered(daemon, node).ifPresent(text -> report("S8", text));
    world.counters().count(itself ? "fence orders of oneself" : "fence orders of others");
  }

  @Override
  public void fenced(Machine machine, Machine by, long orderedNanos) {
    long now = world.timeline().nowNanos();
    fences
        .letIn(machine, by, orderedNanos, now)
        .filter(text -> !misled)
        .ifPresent(text -> report("S8", text));
    boolean pair = world.machines().size() == 2;
    fences
        .fenced(machine, by, orderedNanos, now)
        .filter(text -> pair)
        .ifPresent(text -> report("S8", text));
  }

  @Override
  public void readOff(Machine machine) {
    holders.removeAll(machine);
  }

  @Override
  public void vouched(Machine machine) {
    if (machine.isPowered()) {
      misled = true;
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
    leftAlone.decided(plan, newestRecord(), world.timeline().nowNanos());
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
