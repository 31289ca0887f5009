package ha.daemon.controller.event;

import ha.agents.executor.OperationRequest;
import ha.daemon.blackbox.Note;
import ha.daemon.call.ApiCall;
import ha.daemon.call.ApiReply;
import ha.daemon.call.Considered;
import ha.daemon.call.Lane;
import ha.membership.agreement.AgreementEffect;
import ha.model.Incarnation;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.Turns;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.OperationRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

/** What a node wants done to the world, in this order, as the part says it that wants it. */
public sealed interface CoreEffect {
  /** Of the agreement, which knows nothing of a daemon: to nodes, the disk, devices and the log. */
  record OfAgreement(AgreementEffect.Outward effect) implements CoreEffect {}

  // ---- of the controller ---------------------------------------------------------------------

  /** What the controller wants done as well. */
  sealed interface OfController extends CoreEffect, ControllerEffect {}

  /** To another node's controller. */
  record SendController(NodeName to, ControllerMessage message) implements OfController {}

  /**
   * Run an agent here; {@link CoreEvent.OperationEnded} follows. The executor asks again, at the
   * last moment, whether the term is still this node's and the lease holds.
   */
  record RunAgent(OperationRequest request) implements OfController {}

  /** End a recurring operation here. */
  record CancelRecurring(OperationKey operation) implements OfController {}

  /** Drop operations that wait here and have not begun. */
  record CancelQueued() implements OfController {}

  /**
   * Switch a node off, off and on, or on; {@link CoreEvent.FenceProgressed} follows. During {@code
   * delay} only its power is read: off already means confirmed. A device that answers late is told
   * to switch off in one of the {@code turns}.
   */
  record Fence(
      long request,
      NodeName node,
      Incarnation incarnation,
      FenceMode mode,
      Duration delay,
      Turns turns,
      String reason)
      implements OfController {
    /** At once: nobody else fences that node. */
    public static Fence now(
        long request, NodeName node, Incarnation incarnation, FenceMode mode, String reason) {
      return new Fence(request, node, incarnation, mode, Duration.ZERO, Turns.ANY_TIME, reason);
    }
  }

  /** A person knows that the node is off: end the fencing, whatever a device is doing. */
  record BreakOffFence(long request, String why) implements OfController {}

  /** It is on record that a node is off: agents that wait for it need not. */
  record NodeOff(NodeName node) implements OfController {}

  /** Runs the recurring monitor of the resource's local instances now. */
  record MonitorNow(ResourceId resource) implements OfController {}

  /** New definitions are in force: links, devices and timings may have changed. */
  record DefinitionsChanged(Definitions definitions) implements OfController {}

  /** Send {@link CoreEvent.WokenUp} at this moment; replaces an earlier one that is later. */
  record WakeAt(Instant moment) implements OfController {}

  /** These could not be stopped here, and may go on when this daemon ends: no success. */
  record StopsFailed(SortedSet<ResourceId> resources) implements OfController {
    public StopsFailed {
      resources = Collections.unmodifiableSortedSet(new TreeSet<>(resources));
    }
  }

  /**
   * Exit without goodbye, as a daemon does that dies: the others have to make sure of this node.
   */
  record GiveUp() implements OfController {}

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

  /** Something that recipients may want to know; only where the definitions name any. */
  sealed interface ToTell extends OfController {
    /** Those in force when it happened. */
    Definitions definitions();
  }

  /** An entry counts. A daemon that begins, or comes back, hears of old ones, too. */
  record TellEntry(
      LedgerEntry entry, ClusterRecord before, ClusterRecord after, Definitions definitions)
      implements ToTell {}

  /** An operation has ended here. */
  record TellResult(OperationRecord result, Definitions definitions) implements ToTell {}

  /** One sentence for the log. */
  record Say(String sentence) implements OfController {}

  // ---- of the rest of the core ---------------------------------------------------------------

  /** A call of the API that only the leader can answer. */
  record ForwardCall(NodeName to, long number, ApiCall call) implements CoreEffect {}

  /** The answer to a call that {@code to} passed on. */
  record ForwardAnswer(NodeName to, long number, ApiReply reply) implements CoreEffect {}

  /** The answer to a call that came in here. */
  record Answer(long number, ApiReply reply) implements CoreEffect {}

  /** Find out what only nodes themselves know; {@link CoreEvent.FactsGathered} follows. */
  sealed interface OfFacts extends CoreEffect {
    /** The call that it is for. */
    long number();
  }

  /** Tell what only this node knows of itself. */
  record GatherFacts(long number, ApiCall call) implements OfFacts {}

  /** Ask nodes what they lack. */
  record AskNodes(long number, Considered.Asking what) implements OfFacts {}

  /**
   * Work that may take long and changes nothing, done on the thread of its lane, one after the
   * other; the event that it returns follows.
   */
  record Elsewhere(Lane lane, Supplier<CoreEvent> work) implements CoreEffect {}

  /** Operations of older terms are refused from now on. */
  record TermBegan(Term term, boolean leads) implements CoreEffect {}

  /** Which nodes are reset by their own watchdogs, by the record; replaces what was known. */
  record WatchdogsKnown(SortedMap<NodeName, Watched> nodes) implements CoreEffect {}

  /** A life of a node and within what time it is reset once it may not act. */
  record Watched(Incarnation incarnation, Duration resetWithin) {}

  /** Ask a node's fence devices at once whether they would fence it. */
  record CheckFencing(NodeName node) implements CoreEffect {}

  /**
   * Do not fence after all, if nothing was sent yet; the request's end is told in any case.
   *
   * @param back the newest life of the node that is known: it ends with the node's power, too
   */
  record CancelFence(long request, Incarnation back, String reason) implements OfController {}

  /**
   * The cluster may run elsewhere what runs here. Stops of all of it are among the effects; the
   * exit that follows is no success.
   */
  record EndEverything(String reason) implements CoreEffect {}

  /** The daemon may exit; {@code recorded}: the others know that nothing runs here. */
  record Exit(boolean recorded, String detail) implements CoreEffect {}

  /** One line for the black box of this node. */
  record Noted(Note.Kind kind, String text) implements CoreEffect {}
}
