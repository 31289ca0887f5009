package ha.core.controller.event;

import ha.agents.executor.OperationRequest;
import ha.core.blackbox.Note;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.core.call.CallResult;
import ha.core.call.Lane;
import ha.fencing.device.FenceDevice;
import ha.membership.agreement.AgreementEffect;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.Turns;
import ha.model.definition.Definitions;
import ha.model.definition.DeviceTrait;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** An output of the core. The runtime executes effects in order. */
public sealed interface CoreEffect {
  /** Wraps an effect of the daemon-independent agreement: network, disk, fencing or logging. */
  record OfAgreement(AgreementEffect.Io effect) implements CoreEffect {}

  // ---- of the controller ---------------------------------------------------------------------

  /** An effect that the controller can also emit. */
  sealed interface OfController extends CoreEffect, ControllerEffect {}

  /** Sends a message to another node's controller. */
  record SendController(NodeName to, ControllerMessage message) implements OfController {}

  /**
   * Runs a local agent; {@link CoreEvent.OperationEnded} follows. The executor rechecks the term
   * and the lease immediately before it starts the operation.
   */
  record RunAgent(OperationRequest request) implements OfController {}

  /** Cancels a local recurring operation. */
  record CancelRecurring(OperationKey operation) implements OfController {}

  /** Cancels local operations that are queued but not started. */
  record CancelQueued() implements OfController {}

  /** A live migration may activate the resource on this node without a local operation. */
  record ExpectMigration(ResourceId resource) implements OfController {}

  /**
   * Powers a node off, on, or off and on; {@link CoreEvent.FenceProgressed} follows. During {@code
   * delay}, the power state is only read, and a node that is already off is confirmed. A device
   * that responds late receives the power-off only during one of the {@code turns}.
   */
  record Fence(
      long request,
      NodeName node,
      Incarnation incarnation,
      FenceMode mode,
      Duration delay,
      Turns turns,
      String reason,
      boolean selfFencing,
      List<List<DeviceId>> skippedLevels)
      implements OfController {
    public Fence(
        long request,
        NodeName node,
        Incarnation incarnation,
        FenceMode mode,
        Duration delay,
        Turns turns,
        String reason) {
      this(request, node, incarnation, mode, delay, turns, reason, true, List.of());
    }

    public Fence withoutSelfFencing() {
      return new Fence(
          request, node, incarnation, mode, delay, turns, reason, false, skippedLevels);
    }

    public Fence without(List<List<DeviceId>> levels) {
      return new Fence(request, node, incarnation, mode, delay, turns, reason, selfFencing, levels);
    }

    /** Whether this fence may use a level with these devices. */
    public boolean mayUse(List<? extends FenceDevice> level, Definitions definitions) {
      List<DeviceId> ids = level.stream().map(FenceDevice::id).toList();
      return mode == FenceMode.ON
          || (!skippedLevels.contains(ids)
              && (selfFencing
                  || ids.stream()
                      .map(id -> definitions.fenceDevices().get(id))
                      .noneMatch(
                          device -> device != null && device.has(DeviceTrait.SELF_FENCING))));
    }

    /** A fence without delay, for use when there is no fence race. */
    public static Fence now(
        long request, NodeName node, Incarnation incarnation, FenceMode mode, String reason) {
      return new Fence(request, node, incarnation, mode, Duration.ZERO, Turns.ANY_TIME, reason);
    }
  }

  /** Aborts a fence in any state, because an administrator has confirmed that the node is off. */
  record AbortFence(long request, String why) implements OfController {}

  /** A node is recorded as off, so agents can stop waiting for it. */
  record NodeOff(NodeName node) implements OfController {}

  /** Runs the recurring monitor of the resource's local instances now. */
  record MonitorNow(ResourceId resource) implements OfController {}

  /** A new configuration is active. Links, devices and timeouts may have changed. */
  record DefinitionsChanged(Definitions definitions) implements OfController {}

  /** Schedules {@link CoreEvent.RecheckDue}. Replaces a pending wake-up with a later time. */
  record WakeAt(Instant moment) implements OfController {}

  /** These resources could not be stopped and may outlive the daemon, so the exit is a failure. */
  record StopsFailed(SortedSet<ResourceId> resources) implements OfController {
    public StopsFailed {
      resources = Collections.unmodifiableSortedSet(new TreeSet<>(resources));
    }
  }

  /** Exits without a clean shutdown, as in a crash. The other nodes must fence this node. */
  record ExitUncleanly() implements OfController {}

  /**
   * A cluster shutdown has started on this node, or its settings have changed.
   *
   * @param guestDeadline guests that still run at this time are destroyed
   * @param powerOffAt if present, the server is powered off when the daemon exits, or at this time
   */
  record ShuttingDown(MonoTime guestDeadline, Optional<MonoTime> powerOffAt)
      implements OfController {
    public boolean powerOff() {
      return powerOffAt.isPresent();
    }
  }

  /** An input for alerts. Emitted only if alerts are configured. */
  sealed interface AlertInput extends OfController {
    /** The configuration that was active at the time. */
    Definitions definitions();
  }

  /** An entry was committed. A daemon that starts or rejoins also emits this for old entries. */
  record AlertEntry(
      LedgerEntry entry, ClusterRecord before, ClusterRecord after, Definitions definitions)
      implements AlertInput {}

  /** An operation has ended here. */
  record AlertResult(OperationRecord result, Definitions definitions) implements AlertInput {}

  /** One sentence for the log. */
  record Log(String sentence) implements OfController {}

  // ---- of the rest of the core ---------------------------------------------------------------

  /** Forwards an API call that only the leader can answer. */
  record ForwardCall(NodeName to, long number, ApiCall call, Term term) implements CoreEffect {}

  /** The reply to a call that {@code to} forwarded. */
  record ForwardAnswer(NodeName to, long number, ApiReply reply) implements CoreEffect {}

  /** The reply to a local API call. */
  record Answer(long number, ApiReply reply) implements CoreEffect {}

  /** Collects node-local information; {@link CoreEvent.LocalCallAnswered} follows. */
  sealed interface BlockingCall extends CoreEffect {
    /** The number of the API call. */
    long number();
  }

  /** Collects information about this node. */
  record AnswerLocally(long number, ApiCall call) implements BlockingCall {}

  /** Queries nodes for missing prerequisites. */
  record AskNodes(long number, CallResult.NeedsNodeQuery what) implements BlockingCall {}

  /**
   * Slow work without side effects. It runs sequentially on its lane's thread, and the returned
   * event is delivered to the core.
   */
  record RunOnWorker(Lane lane, Supplier<CoreEvent> work) implements CoreEffect {}

  /** Operations of older terms are refused from now on. */
  record TermBegan(Term term, boolean leads) implements CoreEffect {}

  /** The nodes recorded as protected by a watchdog. Replaces the previous set. */
  record WatchdogsChanged(SortedMap<NodeName, WatchdogInfo> nodes) implements CoreEffect {}

  /** An incarnation, and the maximum time from the loss of its lease to its watchdog reset. */
  record WatchdogInfo(Incarnation incarnation, Duration resetWithin) {}

  /** Checks a node's fence devices immediately. */
  record CheckFencing(NodeName node) implements CoreEffect {}

  /**
   * Cancels a fence if no command was sent yet. The end of the request is always reported.
   *
   * @param back the node's newest known incarnation, which a power-off would also end
   */
  record CancelFence(long request, Incarnation back, String reason) implements OfController {}

  /**
   * The cluster may be running this node's resources elsewhere. Other effects stop them all, and
   * the daemon then exits with a failure status.
   */
  record StopAllAndExit(String reason) implements CoreEffect {}

  /** The daemon may exit. If {@code recorded}, the other nodes know that nothing runs here. */
  record Exit(boolean recorded, String detail) implements CoreEffect {}

  /** One line for the black box of this node. */
  record BlackBoxNote(Note.Kind kind, String text) implements CoreEffect {}
}
