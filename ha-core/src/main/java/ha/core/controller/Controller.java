package ha.core.controller;

import ha.core.controller.event.ControllerEffect;
import ha.core.controller.event.ControllerEvent;
import ha.core.controller.event.ControllerMessage;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.core.controller.event.PendingPlans;
import ha.core.controller.event.Step;
import ha.core.controller.leader.Leadership;
import ha.core.controller.leader.MemberState;
import ha.core.controller.leader.ObsoleteFailures;
import ha.core.controller.leader.OverrideExpiry;
import ha.core.controller.leader.StartupHold;
import ha.core.controller.member.EarlyMessages;
import ha.core.controller.member.FencingPriority;
import ha.core.controller.member.LocalNode;
import ha.core.controller.member.LocalShutdown;
import ha.core.controller.member.RestartWithoutLeader;
import ha.core.controller.member.StopWithoutLeader;
import ha.core.controller.member.UncleanExit;
import ha.core.controller.plan.ReleasedReplicas;
import ha.core.controller.state.ControllerView;
import ha.core.controller.state.FenceCheckResult;
import ha.core.controller.state.FormerConfigurations;
import ha.core.controller.state.IndexedDefinitions;
import ha.core.controller.state.LeaderView;
import ha.core.controller.state.NodeActivity;
import ha.core.controller.state.NodeReport;
import ha.core.controller.state.Now;
import ha.membership.agreement.AgreementEffect;
import ha.model.Durations;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.EntryLimits;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OwedPower;
import ha.model.ledger.Position;
import ha.model.plan.PlannedAction;
import ha.model.vm.MigrationProgress;
import ha.model.vm.VmOperation.VmMigration;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The controller of one node. It applies committed log entries to the cluster state, always does
 * the work of a member, and does the leader's work while this node leads. It is deterministic; one
 * thread calls {@link #step}.
 */
public final class Controller {
  private final NodeName self;
  private final PendingPlans pendingPlans = new PendingPlans();
  private final Function<String, Optional<Definitions>> reader;
  private final LocalNode local;
  private final LocalShutdown shutdown;
  private final FencingPriority priority;
  private final StartupHold startupHold;
  private final StopWithoutLeader withoutLeader;
  private final RestartWithoutLeader restarts;
  private final UncleanExit uncleanExit = new UncleanExit();
  private final OverrideExpiry overrideExpiry = new OverrideExpiry();
  private final RecheckTimer recheck = new RecheckTimer();
  private final ClockJumpDetector clockJumps = new ClockJumpDetector();
  private final EarlyMessages earlyMessages = new EarlyMessages();
  private final UnrecordedPowerOns powerOns = new UnrecordedPowerOns();
  private ControllerView view;

  /** Present until this daemon joins its first term. */
  private Optional<ControllerView> viewOnDisk = Optional.empty();

  private Term term = Term.NONE;
  private Optional<NodeName> leader = Optional.empty();
  private @Nullable Leadership leadership;

  /**
   * @param record the cluster state loaded from disk
   * @param reader parses a configuration that was validated before it entered the log
   */
  public Controller(
      NodeName self,
      Incarnation incarnation,
      ClusterRecord record,
      Function<String, Optional<Definitions>> reader,
      Now now) {
    this.self = self;
    this.priority = new FencingPriority(self);
    this.reader = reader;
    this.local = new LocalNode(self, incarnation);
    this.shutdown = new LocalShutdown(self, local);
    this.withoutLeader = new StopWithoutLeader(shutdown);
    this.restarts = new RestartWithoutLeader(self, local);
    this.startupHold = new StartupHold(now.mono());
    this.view = view(record);
    withoutLeader.begin(now.mono());
  }

  /**
   * Sets the cluster state that includes all entries on disk. The newest entries may be
   * uncommitted, but they may enable maintenance mode, which the daemon must respect until it has a
   * leader.
   */
  public void setStateOnDisk(ClusterRecord onDisk) {
    viewOnDisk = Optional.of(read(onDisk));
  }

  private ControllerView read(ClusterRecord record) {
    return new ControllerView(
        record,
        record.revision().flatMap(r -> r.definitions(reader)).map(IndexedDefinitions::new),
        new FormerConfigurations(reader));
  }

  private ControllerView view(ClusterRecord record) {
    ControllerView next = read(record);
    recheck.configure(next.configuration());
    return next;
  }

  /** The cluster state from the entries known to be committed. */
  public ClusterRecord record() {
    return view.record();
  }

  /** The active configuration, if one was applied. */
  public Optional<Definitions> definitions() {
    return view.configuration();
  }

  public NodeReport report() {
    return local.nodeReport();
  }

  /** This node's attributes, which may be newer than those in the cluster state. */
  public SortedMap<String, String> attributes() {
    return local.attributes();
  }

  /** The leader's state and plan. Empty on other nodes. */
  public Optional<LeaderView> leaderView(Now now) {
    if (leadership == null) {
      return Optional.empty();
    }
    SortedMap<NodeName, NodeReport> reports = new TreeMap<>();
    leadership.members().forEach((node, member) -> reports.put(node, member.report()));
    return Optional.of(
        new LeaderView(
            leadership.term(),
            leadership.plan(),
            reports,
            isSettled(),
            view.isConfigured()
                ? startupHold.waitingFor(view, reports.keySet(), now.mono())
                : Set.of(),
            leadership.heldBack(),
            view.former(),
            now.restarting()));
  }

  /** The newest term this node takes part in. */
  public Term term() {
    return term;
  }

  public Optional<NodeName> leader() {
    return leader;
  }

  public boolean isLeading() {
    return leadership != null;
  }

  public List<PlannedAction.Operation> operations() {
    return local.operations();
  }

  /** The resources that may be active on this node. */
  public Set<ResourceId> activeResources() {
    return local.activeOrExpected();
  }

  /** Whether any resource may be active on this node. */
  public NodeActivity activity() {
    return local.activity(view.indexed());
  }

  /** Whether this node leads and there is nothing left to do. */
  public boolean isSettled() {
    return leadership != null && leadership.isSettled() && !pendingPlans.isWaiting(overrideExpiry);
  }

  /** Like {@link #isSettled}, and the cluster state has the outages that the last plan caused. */
  public boolean isSettledAndRecorded() {
    return isSettled() && leadership != null && leadership.areOutagesRecorded();
  }

  /** The resources with a planned or running operation, if this node leads and knows them. */
  public Optional<SortedSet<ResourceId>> busyResources() {
    return leadership == null ? Optional.empty() : leadership.busyResources();
  }

  /** Whether these entries must wait for the commit of an earlier decision of this leader. */
  public boolean conflictsWithPending(List<LedgerEntry> entries) {
    return leadership != null && leadership.entries().conflictsWith(entries);
  }

  /** Processes one event and returns the effects in execution order. */
  public List<ControllerEffect> step(ControllerEvent event, Now now) {
    Step step = new Step(self, now);
    handle(event, step);
    receiveOwn(step);
    // The next leader plans with the report that this node sent with its promise. If the node then
    // stopped a resource, the leader could start one that depends on it (S7).
    boolean awaitsLeader = leader.isEmpty() && now.pledged();
    if (leadership != null) {
      leadership.advance(view, step);
      overrideExpiry.update(leadership, view, pendingPlans, step);
      receiveOwn(step);
      if (leadership.isReadyToReceive()) {
        leadership.advance(view, step); // Its own confirmation causes no further event.
        receiveOwn(step);
      }
    } else if (leader.isEmpty() && !awaitsLeader) {
      ControllerView known = viewOnDisk.orElse(view);
      withoutLeader.advance(local, known, self, pendingPlans, step);
      if (!local.isLeaving() && withoutLeader.isOverdue(known, step.mono())) {
        restarts.advance(known, pendingPlans, step);
      }
    }
    if (local.isLeaving() && !awaitsLeader) {
      boolean alone = leadership != null && leadership.members().size() == 1;
      SortedSet<ResourceId> stuck =
          leader.isPresent() ? local.stopFailed() : withoutLeader.keptResources(local);
      uncleanExit.exitIfStuck(local, stuck, leader.isPresent() && !alone, step);
    }
    recheck.set(view, step);
    return step.effects();
  }

  private void receiveOwn(Step step) {
    while (!step.toSelf().isEmpty()) {
      received(self, step.toSelf().remove(), step);
    }
  }

  private void handle(ControllerEvent event, Step step) {
    switch (event) {
      case CoreEvent.Tick ignored -> tick(step);
      case ControllerEvent.Agreed e -> {
        onAgreement(e.news(), step);
        shutdown.follow(view, step);
      }
      case CoreEvent.ShutdownRequested e -> shutdown.start(e.request(), view, step);
      case ControllerEvent.RequestAppended e -> ifLeading(l -> l.requestAppended(e));
      case ControllerEvent.AppendEnded e -> ifLeading(l -> l.appendEnded(e.token()));
      case CoreEvent.MessageReceived e -> received(e.from(), e.message(), step);
      case CoreEvent.OperationEnded e -> {
        local.operationEnded(e, step);
        configWithAlerts().ifPresent(d -> step.add(new CoreEffect.AlertResult(e.result(), d)));
      }
      case CoreEvent.Inherited e -> local.inherit(e, step);
      case CoreEvent.OperationRemarked e -> local.reportRemark(e.remark(), step);
      case CoreEvent.FoundRunning e -> local.reportFound(e.resource(), step);
      case CoreEvent.StopForced e -> local.reportForcedStop(e.resource(), e.why(), step);
      case CoreEvent.AttributeSet e -> local.setAttribute(e, step);
      case CoreEvent.AttributeOrdered e -> local.requestAttributeChange(e, step);
      case CoreEvent.FenceProgressed e -> {
        if (leadership != null) {
          leadership.fences().progressed(e.request(), e.progress(), step);
        }
      }
      case ControllerEvent.PowerEnded e -> {
        if (leadership == null) {
          powerOns.add(e);
        } else {
          leadership.fences().powerEnded(e.node(), e.staysOff(), step);
        }
      }
      case CoreEvent.EvacuationDecided e -> {
        if (leadership != null && step.mayAct() && e.appliesTo(view.record())) {
          leadership.entries().appendIfCurrent(e.entries(), step);
        }
      }
      case CoreEvent.RecheckDue ignored -> {
        recheck.fired();
        invalidatePlan();
      }
      case CoreEvent.LeaveRequested ignored -> local.leave(step);
      case CoreEvent.Decided e -> pendingPlans.answered(e, view, step);
    }
  }

  private void onAgreement(AgreementEffect.Notification news, Step step) {
    switch (news) {
      case AgreementEffect.Leading e -> becomeLeader(e, step);
      case AgreementEffect.Following e -> becomeFollower(e, step);
      case AgreementEffect.Suspended e -> suspended(e, step);
      case AgreementEffect.Committed e ->
          committed(new Position(e.term(), e.index()), e.entry(), step);
      case AgreementEffect.Restored e -> restored(e, step);
      case AgreementEffect.NewIncarnation e -> local.newIncarnation(e.incarnation());
      case AgreementEffect.Evicted ignored -> {
        withoutLeader.evicted();
        local.leave(step);
      }
    }
  }

  private void invalidatePlan() {
    ifLeading(Leadership::invalidatePlan);
  }

  private void ifLeading(Consumer<Leadership> action) {
    if (leadership != null) {
      action.accept(leadership);
    }
  }

  /** The pending wake-up and the plan were calculated for the time before the step. */
  private void clockWasSet(Duration by, Step step) {
    String direction = by.isNegative() ? "back" : "forward";
    step.log("the system clock was set " + direction + " by " + Durations.rounded(by.abs()));
    recheck.fired();
    invalidatePlan();
  }

  private void tick(Step step) {
    clockJumps.since(step.now()).ifPresent(by -> clockWasSet(by, step));
    local.tick(step);
    shutdown.tick(view, step);
    priority.changed(local, view.indexed(), view.record()).ifPresent(step::add);
    if (leadership != null) {
      leadership.tick(view, step);
    }
  }

  private void becomeLeader(AgreementEffect.Leading event, Step step) {
    term = event.term();
    leader = Optional.of(self);
    viewOnDisk = Optional.empty();
    withoutLeader.end();
    startupHold.markSeen(event.members().keySet());
    pendingPlans.drop();
    leadership = new Leadership(self, event, pendingPlans, startupHold);
    local.follow(term, self, committedAttributes(), step);
    leadership.begin(view.record(), event.members(), step);
    for (var ended : powerOns.take(event.members().keySet(), view.record())) {
      leadership.fences().powerEnded(ended.node(), ended.staysOff(), step);
    }
    step.log("this node leads term " + term + " with " + event.members().keySet());
    receiveEarly(step);
  }

  private void becomeFollower(AgreementEffect.Following event, Step step) {
    term = event.term();
    leader = Optional.of(event.leader());
    leadership = null;
    pendingPlans.drop();
    viewOnDisk = Optional.empty();
    withoutLeader.end();
    local.follow(term, event.leader(), committedAttributes(), step);
    step.log("this node follows " + event.leader() + " in term " + term);
    receiveEarly(step);
  }

  private SortedMap<String, String> committedAttributes() {
    return view.record().attributes().getOrDefault(self, Collections.emptySortedMap());
  }

  private void receiveEarly(Step step) {
    earlyMessages.takeFor(term).forEach(said -> received(said.from(), said.message(), step));
  }

  private void suspended(AgreementEffect.Suspended event, Step step) {
    if (leader.isPresent()) {
      local.suspend(step);
      withoutLeader.begin(step.mono());
    }
    leadership = null;
    pendingPlans.drop();
    leader = Optional.empty();
    step.log("no authority: " + event.reason());
  }

  private void committed(Position position, LedgerEntry entry, Step step) {
    ClusterRecord was = view.record();
    view = new ControllerView(was.apply(position, entry), view.indexed(), view.former());
    configWithAlerts()
        .ifPresent(d -> step.add(new CoreEffect.AlertEntry(entry, was, view.record(), d)));
    switch (entry) {
      case LedgerEntry.DefinitionsApplied ignored -> {
        Optional<IndexedDefinitions> before = view.indexed();
        adoptState(view.record(), step);
        if (leadership != null && before.isPresent() && view.isConfigured()) {
          ClusterRecord latest = leadership.entries().withFailures(view.record(), _ -> true);
          var obsolete =
              ObsoleteFailures.entries(
                  before.get(), view.indexed().orElseThrow(), latest, step.wall());
          leadership.entries().append(obsolete, step);
        }
      }
      case LedgerEntry.TermBegan e -> {
        if (local.isCurrent(e.members().get(self))) {
          startupHold.markSeen(e.members().keySet());
        }
      }
      case LedgerEntry.VmOperationChanged e when e.operation() instanceof VmMigration -> {
        return; // The leader has already planned with this phase.
      }
      case LedgerEntry.Noted _, LedgerEntry.VmOperationEnded _, LedgerEntry.ServicesChanged _ -> {
        // No plan depends on these.
        return;
      }
      case LedgerEntry.JobChanged e when !ReleasedReplicas.dependOn(e.job(), was) -> {
        return;
      }
      case LedgerEntry.FenceConfirmed e -> {
        step.add(new CoreEffect.NodeOff(e.node()));
        if (leadership != null && e.device().isEmpty()) {
          leadership.fences().confirmedByAdmin(e, step);
        }
      }
      case LedgerEntry.OverrideSet e -> checkReplicas(e.override(), step);
      case LedgerEntry.OverrideLifted e ->
          was.override(e.key()).ifPresent(fact -> checkReplicas(fact.override(), step));
      case LedgerEntry.FailuresCleared e -> {
        if (leadership != null) {
          leadership.failuresCleared(e, view, step);
        }
      }
      case LedgerEntry.AttributeChanged e -> {
        if (e.node().equals(self)) {
          local.attributeCommitted(view.record().node(self).incarnation(), e);
        }
        if (FenceCheckResult.isAttribute(e.attribute())
            || MigrationProgress.isAttribute(e.attribute())
            || e.attribute().equals(OwedPower.ATTRIBUTE)) {
          return; // no plan depends on these
        }
      }
      case LedgerEntry ignored -> {}
    }
    invalidatePlan();
  }

  /** The agents confirm a new mark, or restore a lifted one, without waiting for their interval. */
  private static void checkReplicas(OperatorOverride changed, Step step) {
    if (changed instanceof OperatorOverride.ReplicaBehind mark) {
      step.add(new CoreEffect.MonitorNow(mark.resource()));
    }
  }

  private Optional<Definitions> configWithAlerts() {
    return view.configuration().filter(definitions -> !definitions.alerts().isEmpty());
  }

  private void restored(AgreementEffect.Restored event, Step step) {
    String state = event.state();
    adoptState(
        state.isEmpty()
            ? ClusterRecord.EMPTY
            : EntryLimits.FIELDS.clamp(Json.read(state, ClusterRecord.class)),
        step);
    invalidatePlan();
  }

  /** Adopts a cluster state whose configuration may have changed. */
  private void adoptState(ClusterRecord record, Step step) {
    view = view(record);
    view.configuration().ifPresent(d -> step.add(new CoreEffect.DefinitionsChanged(d)));
  }

  private void received(NodeName from, ControllerMessage message, Step step) {
    if (message.term().newerThan(term)) {
      earlyMessages.keep(from, message);
      return;
    }
    if (!message.term().equals(term) || leader.isEmpty()) {
      return;
    }
    boolean fromLeader = leader.get().equals(from);
    switch (message) {
      case ControllerMessage.MemberCommand m when fromLeader -> local.execute(m, step);
      case ControllerMessage.ReportReceived m when fromLeader ->
          local.acknowledged(m.version(), committedAttributes(), step.now());
      case ControllerMessage.Released _ when fromLeader && local.isLeaving() -> {
        withoutLeader.released();
        if (!local.stopFailed().isEmpty()) {
          step.add(new CoreEffect.StopsFailed(local.stopFailed()));
        }
        step.add(new ControllerEffect.Leave());
      }
      case ControllerMessage.MemberCommand _,
          ControllerMessage.ReportReceived _,
          ControllerMessage.Released _ -> {}
      case ControllerMessage.CommandAccepted m -> {
        MemberState member = leadership == null ? null : leadership.members().get(from);
        if (member != null) {
          member.accepted(m.commandId());
        }
      }
      case ControllerMessage.Report m -> {
        if (leadership != null) {
          leadership.reported(from, m, view, step);
        }
      }
    }
  }
}
