package ha.core.controller.leader;

import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.Step;
import ha.core.controller.plan.PreparedPlan;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.IncomingMigration;
import ha.core.controller.state.IncomingMigrations;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.MemberFacts;
import ha.core.controller.state.NodeHistory;
import ha.core.controller.state.NodeReport;
import ha.core.controller.state.OrphanTracker;
import ha.membership.agreement.AgreementEffect;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's state for one member, including its commands. Each command is resent until the
 * member accepts it.
 */
public final class MemberState {
  /**
   * The maximum number of outstanding operations of one kind. It exceeds the node's concurrency
   * (see {@code ExecutorSettings}), but is small enough for linear searches.
   */
  private static final int MAX_CONCURRENT = 200;

  static final Duration RESEND = Duration.ofSeconds(1);

  private final NodeName node;
  private final Term term;
  private final Supplier<String> commandIds;
  private final Incarnation incarnation;
  private final NodeHistory history;
  private final IncomingMigrations arrivals;
  private final OrphanTracker leftovers;
  private final Set<ResourceId> prepared = new TreeSet<>();
  private final Set<ResourceId> announcedLate = new TreeSet<>();
  private final Map<String, InFlight> inFlight = new LinkedHashMap<>();
  private final Map<String, Sent> unaccepted = new LinkedHashMap<>();
  private final TreeMap<String, String> hostProblems = new TreeMap<>();
  private int looks;
  private long version;
  private boolean leaving;

  /** A command that was sent but not yet accepted. */
  private record Sent(ControllerMessage.MemberCommand command, MonoTime at) {}

  MemberState(
      NodeName node, AgreementEffect.Member member, Term term, Supplier<String> commandIds) {
    this.node = node;
    this.term = term;
    this.commandIds = commandIds;
    incarnation = member.incarnation();
    NodeReport report = NodeReport.of(member.report());
    history = new NodeHistory(report.history());
    arrivals = new IncomingMigrations(report.arrivals());
    leftovers = new OrphanTracker(report.leftovers());
    report.inFlight().forEach(this::began);
    version = report.version();
    leaving = report.leaving();
  }

  Incarnation incarnation() {
    return incarnation;
  }

  NodeHistory history() {
    return history;
  }

  /** Whether a live migration of the resource from this node is in progress. */
  boolean isSending(ResourceId resource) {
    return isRunning("migrate_to", resource);
  }

  boolean isStarting(ResourceId resource) {
    return isRunning("start", resource);
  }

  private boolean isRunning(String operation, ResourceId resource) {
    return inFlight().stream()
        .anyMatch(f -> f.operation().equals(operation) && f.resource().equals(resource));
  }

  IncomingMigrations arrivals() {
    return arrivals;
  }

  /** Adds the result of an operation that was run. */
  void add(OperationRecord result) {
    history.add(result);
    arrivals.ended(result);
    leftovers.ended(result);
  }

  /** Resources that are active, being changed, or expected to arrive. */
  SortedSet<ResourceId> mayBeActive() {
    SortedSet<ResourceId> all = new TreeSet<>(history.active());
    inFlight.values().stream()
        .filter(f -> f.interval().isZero())
        .forEach(f -> all.add(f.resource()));
    arrivals.list().forEach(arrival -> all.add(arrival.resource()));
    return all;
  }

  /** Assumes that leftovers still run if no probe can find them, so that the plan stops them. */
  void adoptLeftovers(IndexedDefinitions indexed) {
    leftovers.takeUndefined(indexed).forEach(leftover -> history.add(leftover.asRunning()));
  }

  /** Resources whose history the member has deleted for an upcoming migration. */
  Set<ResourceId> prepared() {
    return prepared;
  }

  Collection<InFlight> inFlight() {
    return inFlight.values();
  }

  /** A snapshot of this member for planning. */
  MemberFacts facts() {
    return new MemberFacts(leaving, history, List.copyOf(inFlight.values()));
  }

  /** Sets or removes the attribute of a {@link ha.core.controller.state.HostProblem}. */
  void hostProblem(String attribute, Optional<String> value) {
    value.ifPresentOrElse(
        v -> hostProblems.put(attribute, v), () -> hostProblems.remove(attribute));
  }

  public NodeReport report() {
    return new NodeReport(
        version,
        history.reported(),
        List.copyOf(inFlight.values()),
        hostProblems,
        leaving,
        arrivals.list(),
        leftovers.list());
  }

  long version() {
    return version;
  }

  void version(long seen) {
    version = seen;
  }

  boolean isLeaving() {
    return leaving;
  }

  void leave() {
    leaving = true;
  }

  // ---- unacknowledged commands -----------------------------------------------------------------

  void run(PlannedAction.Operation action, Step step) {
    String id = commandIds.get();
    began(new InFlight(id, term, step.wall(), action));
    send(new ControllerMessage.RunOperation(term, id, action), step);
  }

  /**
   * Withdraws unneeded commands that are not yet accepted. They may have started, so they stay in
   * flight until a result or cancellation is reported.
   */
  void withdraw(Predicate<OperationKey> wanted, Step step) {
    for (Sent sent : List.copyOf(unaccepted.values())) {
      if (sent.command() instanceof ControllerMessage.RunOperation run
          && !wanted.test(run.action().key())) {
        unaccepted.remove(run.commandId());
        send(new ControllerMessage.Withdraw(term, commandIds.get(), run), step);
      }
    }
  }

  void cancel(PlannedAction.CancelRecurring c, Step step) {
    cancel(new OperationKey(c.resource(), c.operation(), c.interval()), step);
  }

  private void cancel(OperationKey key, Step step) {
    history.removeRecurring(key);
    inFlight.values().stream()
        .filter(f -> f.key().equals(key))
        .map(InFlight::operationId)
        .toList()
        .forEach(this::ended);
    send(
        new ControllerMessage.CancelRecurring(
            term, commandIds.get(), key.resource(), key.operation(), key.interval()),
        step);
  }

  void forget(ResourceId resource, Step step) {
    // The member cancels its monitors. A first result in transit would make one appear active.
    inFlight.values().stream()
        .map(InFlight::key)
        .filter(key ->
            key.recurs()
                && (key.resource().equals(resource)
                    || key.resource().base().equals(resource.value())))
        .toList()
        .forEach(key -> cancel(key, step));
    leftovers.addIfActive(resource, history, arrivals);
    history.forget(resource);
    arrivals.forget(resource);
    send(new ControllerMessage.Forget(term, commandIds.get(), resource), step);
  }

  void expect(IncomingMigration arrival, Step step) {
    send(new ControllerMessage.ExpectArrival(term, commandIds.get(), arrival), step);
  }

  /** Announces a migration that is already running to a daemon that has restarted since. */
  void expectAgain(IncomingMigration arrival, Step step) {
    if (!arrivals.expects(arrival.resource())) {
      arrivals.expect(arrival);
      history.forget(arrival.resource());
      announcedLate.add(arrival.resource());
      expect(arrival, step);
    }
  }

  private void send(ControllerMessage.MemberCommand command, Step step) {
    unaccepted.put(command.commandId(), new Sent(command, step.mono()));
    step.send(node, command);
  }

  /** Handles the member's acknowledgment of a command. */
  public void accepted(String commandId) {
    Sent sent = unaccepted.remove(commandId);
    if (sent != null
        && sent.command() instanceof ControllerMessage.ExpectArrival e
        && !announcedLate.remove(e.resource())) {
      arrivals.expect(e.arrival());
      history.undate(e.resource());
      prepared.add(e.resource());
    }
  }

  /** Resends unacknowledged commands. */
  void resend(Step step) {
    for (Sent sent : List.copyOf(unaccepted.values())) {
      if (step.mono().since(sent.at()).compareTo(RESEND) >= 0) {
        send(sent.command(), step);
      }
    }
  }

  /** Whether the resource has an unacknowledged command that an operation must not overtake. */
  boolean isAwaited(ResourceId resource) {
    return unaccepted.values().stream()
        .map(Sent::command)
        .anyMatch(command -> command.resource().base().equals(resource.base()));
  }

  // ---- operations ----------------------------------------------------------------------------

  private void began(InFlight operation) {
    count(operation, 1);
    count(inFlight.put(operation.operationId(), operation), -1);
  }

  private void count(@Nullable InFlight operation, int more) {
    looks += operation != null && PreparedPlan.isMonitor(operation.operation()) ? more : 0;
  }

  Optional<InFlight> inFlight(String operationId) {
    return Optional.ofNullable(inFlight.get(operationId));
  }

  /**
   * Monitors and other operations have separate limits, so that the many probes after a boot do not
   * delay changes.
   */
  boolean hasRoomFor(boolean look) {
    return (look ? looks : inFlight.size() - looks) < MAX_CONCURRENT;
  }

  /** Whether a non-recurring operation is in flight, whose result will show the state. */
  boolean isBusyWith(ResourceId resource) {
    return inFlight.values().stream()
        .anyMatch(f -> f.resource().equals(resource) && f.interval().isZero());
  }

  void ended(String operationId) {
    count(inFlight.remove(operationId), -1);
    unaccepted.remove(operationId);
  }
}
