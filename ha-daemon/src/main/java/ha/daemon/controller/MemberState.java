package ha.daemon.controller;

import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.OperationKey;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What the leader knows of one member of its term. */
final class MemberState {
  /**
   * Commands that a node is given before it has done the first of them: more than it runs at once
   * (see {@code ExecutorSettings}), and few enough to be looked through for each of them.
   */
  private static final int MOST_AT_ONCE = 200;

  private final Incarnation incarnation;
  private final NodeHistory history;
  private final Arrivals arrivals;
  private final Set<ResourceId> prepared = new TreeSet<>();
  private final Map<String, InFlight> inFlight = new LinkedHashMap<>();
  private final Map<String, Sent> unaccepted = new LinkedHashMap<>();
  private int looks;
  private long version;
  private boolean leaving;

  /** A command on its way. */
  private record Sent(ControllerMessage.MemberCommand command, MonoTime at) {}

  MemberState(Incarnation incarnation, NodeReport report) {
    this.incarnation = incarnation;
    history = new NodeHistory(report.history());
    arrivals = new Arrivals(report.arrivals());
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

  Arrivals arrivals() {
    return arrivals;
  }

  /** Resources of which the member has forgotten what it knew, for a migration to come. */
  Set<ResourceId> prepared() {
    return prepared;
  }

  Collection<InFlight> inFlight() {
    return inFlight.values();
  }

  /** What a plan is made from, as it is now. */
  MemberFacts facts() {
    return new MemberFacts(leaving, history, List.copyOf(inFlight.values()));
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

  // ---- commands on their way -------------------------------------------------------------------

  void sent(ControllerMessage.MemberCommand command, MonoTime now) {
    unaccepted.put(command.commandId(), new Sent(command, now));
  }

  /** The command with that number has arrived; empty if that was known. */
  Optional<ControllerMessage.MemberCommand> accepted(String commandId) {
    return Optional.ofNullable(unaccepted.remove(commandId)).map(Sent::command);
  }

  /** Operations that were ordered and not heard of since. */
  List<ControllerMessage.RunOperation> unacceptedRuns() {
    return unaccepted.values().stream()
        .map(Sent::command)
        .filter(ControllerMessage.RunOperation.class::isInstance)
        .map(ControllerMessage.RunOperation.class::cast)
        .toList();
  }

  /** Commands that were sent that long ago and not heard of since. */
  List<ControllerMessage.MemberCommand> unheard(Duration since, MonoTime now) {
    return unaccepted.values().stream()
        .filter(s -> now.since(s.at()).compareTo(since) >= 0)
        .map(Sent::command)
        .toList();
  }

  /** Whether something is on its way that must not be overtaken by an operation. */
  boolean isAwaited(ResourceId resource) {
    return unaccepted.values().stream()
        .map(Sent::command)
        .anyMatch(command -> command.resource().base().equals(resource.base()));
  }

  // ---- operations ----------------------------------------------------------------------------

  void began(InFlight operation) {
    count(operation, 1);
    count(inFlight.put(operation.operationId(), operation), -1);
  }

  private void count(@Nullable InFlight operation, int more) {
    looks += operation != null && isLook(operation.operation()) ? more : 0;
  }

  Optional<InFlight> inFlight(String operationId) {
    return Optional.ofNullable(inFlight.get(operationId));
  }

  /**
   * Whether it can be given one more of that kind. Changes do not wait for looks, of which there
   * are many at once after a boot.
   */
  boolean hasRoomFor(boolean look) {
    return (look ? looks : inFlight.size() - looks) < MOST_AT_ONCE;
  }

  static boolean isLook(String operation) {
    return operation.equals("monitor");
  }

  /** Whether something is being done to it whose result will say how it is. */
  boolean isBusyWith(ResourceId resource) {
    return inFlight.values().stream()
        .anyMatch(f -> f.resource().equals(resource) && f.interval().isZero());
  }

  void ended(String operationId) {
    count(inFlight.remove(operationId), -1);
    unaccepted.remove(operationId);
  }

  void cancelled(OperationKey key) {
    history.removeRecurring(key);
    inFlight.values().stream()
        .filter(f -> f.key().equals(key))
        .map(InFlight::operationId)
        .toList()
        .forEach(this::ended);
  }
}
