package ha.core.controller.member;

import ha.agents.executor.OperationRequest;
import ha.api.Replica;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.ControllerMessage.Change;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.event.Step;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.IncomingMigrations;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.InterruptedOperation;
import ha.core.controller.state.NodeActivity;
import ha.core.controller.state.NodeHistory;
import ha.core.controller.state.NodeReport;
import ha.core.controller.state.Now;
import ha.core.controller.state.OperationNote;
import ha.core.controller.state.OrphanTracker;
import ha.core.controller.state.OrphanedResource;
import ha.core.controller.state.ResultText;
import ha.core.controller.state.WriteFreeze;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The member side of the controller. It executes the current leader's commands, keeps this
 * incarnation's history, and resends each change until the leader acknowledges it.
 */
public final class LocalNode {
  private static final Duration RESEND = Duration.ofMillis(500);
  private static final int REMEMBERED_COMMANDS = 2000;

  /**
   * Up to this many unacknowledged changes are sent together, so that a lost packet causes no
   * delay. The limit is low because duplicates slow down a leader that is already behind.
   */
  private static final int SAID_AGAIN = 3;

  private static final int MAX_REPORT = 500;

  private final NodeName self;
  private final NodeHistory history = new NodeHistory(List.of());

  /** Results from this daemon's earlier incarnations, for resources not probed since. */
  private final NodeHistory former = new NodeHistory(List.of());

  private final OrphanTracker leftovers = new OrphanTracker(List.of());

  /** Resources whose history was dropped while they may have been active, until the next result. */
  private final SortedSet<ResourceId> forgotten = new TreeSet<>();

  private final Map<String, InFlight> inFlight = new LinkedHashMap<>();

  /** The recurring monitor that was the last command for each resource, even if it was canceled. */
  private final Map<ResourceId, PlannedAction.Operation> lastMonitors = new TreeMap<>();

  private final LinkedHashSet<String> known = new LinkedHashSet<>();
  private final Deque<Change> unacknowledged = new ArrayDeque<>();
  private final LocalAttributes attributes = new LocalAttributes();
  private final IncomingMigrations arrivals = new IncomingMigrations(List.of());
  private final ProbeCoverage probed = new ProbeCoverage();
  private Incarnation incarnation;
  private Term term = Term.NONE;
  private Optional<NodeName> leader = Optional.empty();

  /** When the oldest change was last sent, or the leader last acknowledged one. */
  private MonoTime waitingSince = new MonoTime(0);

  private long version;
  private int calls;
  private long retreats;
  private boolean leaving;

  public LocalNode(NodeName self, Incarnation incarnation) {
    this.self = self;
    this.incarnation = incarnation;
  }

  /** Whether this is the node's current incarnation. */
  public boolean isCurrent(@Nullable Incarnation other) {
    return incarnation.equals(other);
  }

  /** Enters a new term and cancels the queued commands of earlier terms. */
  public void follow(
      Term newTerm, NodeName newLeader, SortedMap<String, String> committedAttributes, Step step) {
    term = newTerm;
    leader = Optional.of(newLeader);
    step.add(new CoreEffect.CancelQueued());
    attributes
        .unsettled(committedAttributes)
        .forEach((name, value) -> {
          attributes.set(name, value, ++version);
          unacknowledged.add(new Change.AttributeSet(version, name, value));
        });
    report(step);
  }

  public void suspend(Step step) {
    leader = Optional.empty();
    step.add(new CoreEffect.CancelQueued());
  }

  /**
   * Starts a new incarnation. The history is cleared, so that all resources are probed before any
   * decision (safety rule S3). A probe cannot show that a stop is still required or that a
   * migration may still arrive, so these facts are kept.
   */
  public void newIncarnation(Incarnation next) {
    incarnation = next;
    history.records().forEach(former::add);
    List<OperationRecord> unresolved = new ArrayList<>();
    for (ResourceId resource : history.active()) {
      OperationRecord last = history.latest(resource).getLast();
      if (InterruptedOperation.needsStop(last)) {
        unresolved.add(
            new InterruptedOperation(resource, last.agent(), last.operation()).asFailedProbe());
      } else if (InterruptedOperation.isRecordedBy(last)) {
        unresolved.add(last);
      } else {
        leftovers.add(new OrphanedResource(resource, last.agent()));
      }
    }
    history.clear();
    unresolved.forEach(this::restore);
    attributes.newIncarnation();
    unacknowledged.clear();
  }

  /** Takes over the state that an earlier daemon left, before this one joins a term. */
  public void inherit(CoreEvent.Inherited inherited, Step step) {
    inherited.leftovers().forEach(leftovers::add);
    for (InterruptedOperation one : inherited.interrupted()) {
      step.log(
          one.operation()
              + " of "
              + one.resource()
              + " did not complete before the daemon restarted; the resource must be stopped");
      restore(one.asFailedProbe());
    }
  }

  private void restore(OperationRecord record) {
    remember(record.numbered(++calls));
  }

  private void remember(OperationRecord result) {
    history.add(result);
    former.forget(result.resource());
    leftovers.ended(result);
    forgotten.remove(result.resource());
  }

  public boolean isLeaving() {
    return leaving;
  }

  /** The sequence number of the latest local change. */
  long version() {
    return version;
  }

  boolean isIdle() {
    return inFlight.isEmpty();
  }

  /** The resources that may be active, according to this and earlier incarnations. */
  SortedSet<ResourceId> active() {
    if (former.isEmpty()) {
      return history.active();
    }
    TreeSet<ResourceId> active = new TreeSet<>(former.active());
    active.addAll(history.active());
    return active;
  }

  /**
   * Also includes incoming live migrations. Only the source knows whether one will still arrive,
   * and a clean shutdown cannot be retracted (safety rule S2).
   */
  public SortedSet<ResourceId> activeOrExpected() {
    SortedSet<ResourceId> all = new TreeSet<>(active());
    arrivals.list().forEach(arrival -> all.add(arrival.resource()));
    return all;
  }

  /** The resources that may be active after a failed stop. */
  public SortedSet<ResourceId> stopFailed() {
    return history.stopFailed();
  }

  /** A counter that increases when the set of known or active resources changes. */
  long changes() {
    return history.changes() + former.changes();
  }

  /** Whether any resource may be active on this node. */
  public NodeActivity activity(Optional<IndexedDefinitions> indexed) {
    boolean changing = inFlight.values().stream().anyMatch(f -> !f.operation().equals("monitor"));
    if (changing || !active().isEmpty()) {
      return NodeActivity.SOMETHING;
    }
    if (!arrivals.isEmpty() || !forgotten.isEmpty() || !leftovers.isEmpty()) {
      return NodeActivity.UNVERIFIED;
    }
    return probed.isAll(history, indexed) ? NodeActivity.NOTHING : NodeActivity.UNKNOWN;
  }

  /** All results, for local use only. Reports contain only the current incarnation's results. */
  List<OperationRecord> evidence() {
    List<OperationRecord> all = new ArrayList<>(former.records());
    all.addAll(history.records());
    return all;
  }

  /** Executes a command at most once, but acknowledges every copy. */
  public void execute(ControllerMessage.MemberCommand command, Step step) {
    if (isNew(command)) {
      switch (command) {
        case ControllerMessage.RunOperation o -> begin(o.commandId(), o.action(), false, step);
        case ControllerMessage.Withdraw o -> {
          if (isNew(o.command())) {
            refuse(o.command(), step);
          }
        }
        case ControllerMessage.CancelRecurring o -> cancelRecurring(o, step);
        case ControllerMessage.Forget o -> forget(o.resource(), step);
        case ControllerMessage.ExpectArrival o -> {
          forget(o.resource(), step);
          arrivals.expect(o.arrival());
          step.add(new CoreEffect.ExpectMigration(o.resource()));
        }
      }
    }
    send(new ControllerMessage.CommandAccepted(term, command.commandId()), step);
  }

  private boolean isNew(ControllerMessage.MemberCommand command) {
    boolean news = known.add(command.commandId());
    if (known.size() > REMEMBERED_COMMANDS) {
      known.removeFirst();
    }
    return news;
  }

  /** Reports the operation as canceled, like one that the executor refused. */
  private void refuse(ControllerMessage.RunOperation command, Step step) {
    OperationRecord never = OperationRecord.cancelled(command.action(), "").numbered(++calls);
    changed(new Change.OperationEnded(++version, Optional.of(command.commandId()), never), step);
  }

  /** Removes and returns the monitors that were canceled for an operation that has not followed. */
  List<PlannedAction.Operation> takeCanceledMonitors() {
    List<PlannedAction.Operation> canceled =
        lastMonitors.values().stream()
            .filter(monitor ->
                history.monitors(monitor.resource()).isEmpty() && !operations().contains(monitor))
            .toList();
    lastMonitors.values().removeAll(canceled);
    return canceled;
  }

  void runWithoutLeader(PlannedAction.Operation action, Step step) {
    retreats++;
    begin("retreat." + incarnation + "." + retreats, action, true, step);
  }

  private void begin(
      String operationId, PlannedAction.Operation action, boolean withoutLeader, Step step) {
    if (!action.interval().isZero()) {
      lastMonitors.put(action.resource(), action);
    } else if (!action.operation().equals("notify")) {
      lastMonitors.remove(action.resource());
    }
    inFlight.put(operationId, new InFlight(operationId, term, step.wall(), action));
    step.add(
        new CoreEffect.RunAgent(new OperationRequest(operationId, term, action, withoutLeader)));
  }

  public void operationEnded(CoreEvent.OperationEnded event, Step step) {
    // Only the first result of a recurring operation answers its command.
    Optional<String> answered = event.operationId().filter(id -> inFlight.remove(id) != null);
    if (answered.isEmpty()
        && (history.hasOutlivedRole(event.result())
            || history.hasOutlivedMonitor(event.result()))) {
      return;
    }
    OperationRecord result = event.result().numbered(++calls);
    if (result.status() != OperationRecord.Status.CANCELLED) {
      arrivals.ended(result);
      result = arrivals.dated(result);
      remember(result);
    }
    changed(new Change.OperationEnded(++version, answered, result), step);
  }

  public void reportRemark(OperationNote remark, Step step) {
    changed(new Change.Remarked(++version, remark), step);
  }

  /** The search repeats, so nothing is kept for a later leader. */
  public void reportFound(ResourceId resource, Step step) {
    if (leader.isPresent()) {
      changed(new Change.FoundRunning(++version, resource), step);
    }
  }

  /** Warns about possible fencing while an administrator still has time to react. */
  public void reportForcedStop(ResourceId resource, String why, Step step) {
    List<String> others =
        active().stream().filter(other -> !other.equals(resource)).map(ResourceId::value).toList();
    String text =
        why
            + "; the stop is now forced. If that fails too, the node may be fenced"
            + (others.isEmpty() ? "" : ", which interrupts " + ResultText.few(others, ", "));
    reportRemark(new OperationNote.Unusual(resource, "stop", text), step);
  }

  public void setAttribute(CoreEvent.AttributeSet set, Step step) {
    if (attributes.differs(set.attribute(), set.value())) {
      attributes.set(set.attribute(), set.value(), ++version);
      changed(new Change.AttributeSet(version, set.attribute(), set.value()), step);
      if (set.attribute().startsWith(Replica.PREFIX)) {
        WriteFreeze.update(self, set.attribute(), attributes.all(), step.wall())
            .map(e -> new CoreEvent.AttributeSet(e.getKey(), Optional.of(e.getValue())))
            .ifPresent(freeze -> setAttribute(freeze, step));
      }
    }
  }

  /**
   * Handles a committed attribute of this node. Ignores values for earlier incarnations, which are
   * replayed at startup.
   */
  public void attributeCommitted(Incarnation origin, LedgerEntry.AttributeChanged entry) {
    if (origin.equals(incarnation)) {
      attributes.recorded(entry);
    }
  }

  /** Forwards the request to the leader. The agent can see whether it was applied. */
  public void requestAttributeChange(CoreEvent.AttributeOrdered order, Step step) {
    version++;
    if (order.node().equals(self) && !LastingAttributes.is(order.attribute())) {
      attributes.set(order.attribute(), order.value(), version);
    }
    changed(
        new Change.AttributeOrdered(version, order.node(), order.attribute(), order.value()), step);
  }

  public void leave(Step step) {
    if (!leaving) {
      leaving = true;
      changed(new Change.LeaveAsked(++version), step);
    }
  }

  private void cancelRecurring(ControllerMessage.CancelRecurring command, Step step) {
    OperationKey key =
        new OperationKey(command.resource(), command.operation(), command.interval());
    history.removeRecurring(key);
    inFlight.values().removeIf(f -> f.key().equals(key));
    step.add(new CoreEffect.CancelRecurring(key));
  }

  private void forget(ResourceId resource, Step step) {
    // Without its history no plan would cancel a monitor, and it would report a failure later.
    history.monitors(resource).forEach(key -> step.add(new CoreEffect.CancelRecurring(key)));
    leftovers.addIfActive(resource, history, arrivals);
    if (arrivals.expects(resource)) {
      forgotten.add(resource);
    }
    forgotten.addAll(history.forget(resource));
    arrivals.forget(resource);
  }

  private void changed(Change change, Step step) {
    unacknowledged.add(change);
    if (unacknowledged.size() <= SAID_AGAIN) {
      report(step);
    } else {
      send(new ControllerMessage.Report(term, incarnation, List.of(change)), step);
    }
  }

  public void tick(Step step) {
    if (!unacknowledged.isEmpty() && step.mono().since(waitingSince).compareTo(RESEND) >= 0) {
      report(step);
    }
  }

  /** The leader has all changes up to a version. {@code record} has the committed attributes. */
  public void acknowledged(long upTo, SortedMap<String, String> record, Now now) {
    attributes.acknowledged(upTo, record);
    while (!unacknowledged.isEmpty() && unacknowledged.peek().version() <= upTo) {
      unacknowledged.remove();
      waitingSince = now.mono();
    }
  }

  private void report(Step step) {
    if (!unacknowledged.isEmpty()) {
      waitingSince = step.mono();
      List<Change> first = unacknowledged.stream().limit(MAX_REPORT).toList();
      send(new ControllerMessage.Report(term, incarnation, first), step);
    }
  }

  private void send(ControllerMessage message, Step step) {
    leader.ifPresent(to -> step.send(to, message));
  }

  public SortedMap<String, String> attributes() {
    return attributes.all();
  }

  public NodeReport nodeReport() {
    return new NodeReport(
        version,
        history.reported(),
        new ArrayList<>(inFlight.values()),
        attributes.all(),
        leaving,
        arrivals.list(),
        leftovers.list());
  }

  /** The operations that have no result yet. */
  public List<PlannedAction.Operation> operations() {
    return inFlight.isEmpty()
        ? List.of()
        : inFlight.values().stream().map(InFlight::action).toList();
  }
}
