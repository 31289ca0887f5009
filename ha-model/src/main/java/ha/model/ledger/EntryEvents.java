package ha.model.ledger;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.event.ClusterEvents;
import ha.model.event.GuestEvents;
import ha.model.event.JobEvents;
import ha.model.event.NodeEvents;
import ha.model.event.ResourceEvents;
import ha.model.job.Job;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.HistoryEvent.Gravity;
import ha.model.message.Coded;
import ha.model.message.Described;
import ha.model.outage.Outage;
import ha.model.outage.OutageUpdate;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects the history events that one log entry causes. */
final class EntryEvents implements OutageUpdate.Listener {
  private final ClusterRecord before;
  private final Position position;
  private final LedgerEntry entry;
  private final List<HistoryEvent> events = new ArrayList<>();

  /** Starts with the events of the entry itself. Those about outages are added later. */
  EntryEvents(ClusterRecord before, Position position, LedgerEntry entry) {
    this.before = before;
    this.position = position;
    this.entry = entry;
    describe();
  }

  List<HistoryEvent> all() {
    return events;
  }

  /** The same events, with the released text for that of the entry itself. */
  List<HistoryEvent> inLegacyWording() {
    List<HistoryEvent> all = new ArrayList<>(events);
    if (!all.isEmpty()) {
      all.set(0, all.getFirst().withText(LegacyHistoryText.of(entry, all.getFirst().text())));
    }
    return all;
  }

  private void describe() {
    switch (entry) {
      case LedgerEntry.TermBegan e -> termBegan(e);
      case LedgerEntry.DefinitionsApplied e -> definitionsApplied(e);
      case LedgerEntry.NodeLeft e when e.incarnation().equals(Incarnation.UNKNOWN) ->
          ofNode(Gravity.CHANGE, e.node(), new NodeEvents.NodeAdded(e.node()));
      case LedgerEntry.NodeLeft e ->
          ofNode(Gravity.CHANGE, e.node(), new NodeEvents.NodeLeft(e.node()));
      case LedgerEntry.NodeKeeps e ->
          ofNode(
              Gravity.CHANGE,
              e.node(),
              new NodeEvents.ResourcesLeftRunning(e.node(), List.copyOf(e.resources())));
      case LedgerEntry.SurvivorRecorded e ->
          ofNode(Gravity.ROUTINE, e.node(), new NodeEvents.SurvivorHasQuorum(e.node(), e.peer()));
      case LedgerEntry.TieBreakerChanged e -> tieBreakerChanged(e);
      case LedgerEntry.NodeWatched e ->
          ofNode(
              Gravity.ROUTINE, e.node(), new NodeEvents.WatchdogChanged(e.node(), e.resetWithin()));
      case LedgerEntry.NodeLost e -> nodeLost(e);
      case LedgerEntry.FenceOrdered e ->
          ofNode(Gravity.CHANGE, e.node(), new NodeEvents.FenceStarted(e.node(), e.reason()));
      case LedgerEntry.FenceConfirmed e -> fenceConfirmed(e);
      case LedgerEntry.FenceFailed e ->
          fenceFailed(e.node(), new NodeLoss.FailedFence(e.at(), e.device(), e.cause()));
      case LedgerEntry.AttributeChanged e -> attributeChanged(e);
      case LedgerEntry.OperationFailed e -> operationFailed(e);
      case LedgerEntry.FailureCausedFence e ->
          trouble(
              e.resource(),
              e.node(),
              new ResourceEvents.FailureCausedFence(e.resource(), e.node(), e.operation()));
      case LedgerEntry.MonitorTimedOut e ->
          trouble(
              e.resource(),
              e.node(),
              new ResourceEvents.MonitorTimedOut(e.resource(), e.node(), e.reason()));
      case LedgerEntry.FailuresCleared e -> failuresCleared(e);
      case LedgerEntry.OverrideSet e -> overrideSet(e);
      case LedgerEntry.OverrideLifted e -> overrideLifted(e);
      case LedgerEntry.FormatRaised e ->
          ofCluster(Gravity.ROUTINE, new ClusterEvents.FormatRaised(e.format()));
      case LedgerEntry.DetectionReviewed e when !e.from().equals(e.to()) ->
          ofCluster(
              Gravity.CHANGE, new ClusterEvents.DetectionChanged(e.from(), e.to(), e.reason()));
      case LedgerEntry.ConsoleChanged e ->
          e.change().event(e.reason()).ifPresent(event -> ofCluster(Gravity.CHANGE, event));
      case LedgerEntry.Noted e -> noted(e);
      case LedgerEntry.JobChanged e -> jobChanged(e.job(), e.reason());
      case LedgerEntry.DetectionReviewed _,
          LedgerEntry.ServicesChanged _,
          LedgerEntry.VmOperationChanged _,
          LedgerEntry.VmOperationEnded _,
          LedgerEntry.BackupChanged _,
          LedgerEntry.RepositoryChanged _,
          LedgerEntry.VmChanged _,
          LedgerEntry.ImageChanged _,
          LedgerEntry.VolumeChanged _ -> {}
    }
  }

  private void jobChanged(Job job, String reason) {
    String title = job.plan().title();
    if (before.job(job.id()).isEmpty()) {
      ofCluster(Gravity.CHANGE, new JobEvents.JobStarted(job.id(), title, reason));
    } else if (!job.state().isActive()) {
      Gravity gravity = job.failures().isEmpty() ? Gravity.CHANGE : Gravity.TROUBLE;
      ofCluster(gravity, new JobEvents.JobEnded(job.id(), title, job.state(), job.cause()));
    }
  }

  private void termBegan(LedgerEntry.TermBegan e) {
    ofCluster(
        Gravity.CHANGE,
        new NodeEvents.TermBegan(e.term(), e.leader(), List.copyOf(e.members().keySet())));
    e.members()
        .forEach((node, incarnation) -> {
          NodeFact known = before.node(node);
          if (known.standing() != Standing.MEMBER || !known.incarnation().equals(incarnation)) {
            ofNode(Gravity.CHANGE, node, new NodeEvents.NodeJoined(node));
          }
        });
  }

  private void nodeLost(LedgerEntry.NodeLost e) {
    boolean test =
        before
            .fenceRequest(e.node(), e.incarnation())
            .filter(OverrideFact::requestsFenceTest)
            .isPresent();
    String cause =
        e.loss().map(loss -> loss.cause().name()).orElseGet(() -> LegacyText.lossCause(e.how()));
    Described lost = new NodeEvents.NodeLost(e.node(), cause, e.how(), e.detected());
    add(
        e.began(),
        test ? Gravity.CHANGE : Gravity.TROUBLE,
        Optional.empty(),
        Optional.of(e.node()),
        lost);
    e.failedFences().forEach(attempt -> fenceFailed(e.node(), attempt));
  }

  private void fenceFailed(NodeName node, NodeLoss.FailedFence attempt) {
    Described failed = new NodeEvents.FenceFailed(node, attempt.device(), attempt.cause());
    add(attempt.at(), Gravity.TROUBLE, Optional.empty(), Optional.of(node), failed);
  }

  private void fenceConfirmed(LedgerEntry.FenceConfirmed e) {
    Optional<Boolean> poweredOff = e.poweredOff().or(() -> LegacyText.poweredOff(e.how()));
    ofNode(
        Gravity.CHANGE,
        e.node(),
        new NodeEvents.FenceConfirmed(e.node(), e.device(), poweredOff, e.how()));
  }

  private void attributeChanged(LedgerEntry.AttributeChanged e) {
    if (OwedPower.isEnd(e)) {
      e.value()
          .ifPresentOrElse(
              why ->
                  ofNode(Gravity.CHANGE, e.node(), new NodeEvents.NodeNotPoweredOn(e.node(), why)),
              () -> ofNode(Gravity.ROUTINE, e.node(), new NodeEvents.NodePoweredOn(e.node())));
    }
  }

  private void operationFailed(LedgerEntry.OperationFailed e) {
    trouble(
        e.resource(),
        e.node(),
        new ResourceEvents.OperationFailed(
            e.resource(), e.node(), e.operation(), e.exitCode(), e.exitReason()));
  }

  private void failuresCleared(LedgerEntry.FailuresCleared e) {
    Described cleared = new ResourceEvents.FailuresCleared(e.resource(), e.node(), e.reason());
    add(e.at(), Gravity.CHANGE, Optional.of(e.resource()), e.node(), cleared);
  }

  private void overrideSet(LedgerEntry.OverrideSet e) {
    OperatorOverride override = e.override();
    ofOverride(
        override,
        override instanceof OperatorOverride.FenceWanted wanted
            ? new NodeEvents.FenceRequested(
                wanted.node(),
                new OverrideFact(override, e.at(), e.author(), e.reason()).requestsFenceTest(),
                wanted.mode() == FenceMode.OFF,
                LegacyText.withoutTestMark(e.reason(), wanted.node()))
            : new ClusterEvents.OverrideSet(
                override.key(), OverrideText.set(override), override.expires(), e.reason()));
  }

  private void overrideLifted(LedgerEntry.OverrideLifted e) {
    Described completed = new ClusterEvents.OverrideCompleted(e.key(), e.reason());
    OperatorOverride override = before.override(e.key()).map(OverrideFact::override).orElse(null);
    if (override == null) {
      ofCluster(Gravity.CHANGE, completed);
      return;
    }
    if (!e.lifts(override)) {
      return;
    }
    boolean fulfilled =
        switch (override) {
          case OperatorOverride.Move _,
              OperatorOverride.Restart _,
              OperatorOverride.Displacement _,
              OperatorOverride.FenceWanted _ ->
              e.author().equals(LedgerEntry.CLUSTER) && override.isActiveAt(e.at());
          case OperatorOverride _ -> false;
        };
    ofOverride(
        override,
        fulfilled
            ? completed
            : new ClusterEvents.OverrideLifted(e.key(), OverrideText.lifted(override), e.reason()));
  }

  private void noted(LedgerEntry.Noted e) {
    boolean failure =
        e.code().equals(Optional.of(Coded.of(NodeEvents.LinkFailed.class)))
            || e.code().equals(Optional.of(Coded.of(GuestEvents.VmForcedOff.class)));
    Optional<Gravity> gravity = Optional.of(failure ? Gravity.TROUBLE : Gravity.ROUTINE);
    events.add(
        new HistoryEvent(
            position,
            e.at(),
            e.text(),
            e.resource(),
            e.node(),
            author(),
            gravity,
            e.code(),
            e.fields()));
  }

  @Override
  public void began(Outage o) {
    if (!o.cause().isPlanned()) {
      Described began =
          new ResourceEvents.OutageBegan(o.service(), o.cause(), o.node(), o.detail());
      ofService(o.began(), Gravity.TROUBLE, o.service(), Optional.of(o.node()), began);
    }
  }

  @Override
  public void ended(Outage o) {
    ofService(
        o.ended().orElseThrow(),
        Gravity.CHANGE,
        o.service(),
        o.resumedOn(),
        ResourceEvents.OutageEnded.of(o));
  }

  @Override
  public void withdrawn(Outage o, Instant at) {
    Described event = new ResourceEvents.OutageWithdrawn(o.service(), o.node());
    ofService(at, Gravity.CHANGE, o.service(), Optional.of(o.node()), event);
  }

  @Override
  public void runs(ResourceId service, NodeName node, Instant at) {
    ofService(
        at,
        Gravity.ROUTINE,
        service,
        Optional.of(node),
        new ResourceEvents.ServiceStarted(service, node));
  }

  @Override
  public void stopped(ResourceId service, Instant at) {
    ofService(
        at, Gravity.ROUTINE, service, Optional.empty(), new ResourceEvents.ServiceStopped(service));
  }

  private void ofService(
      Instant at, Gravity gravity, ResourceId service, Optional<NodeName> node, Described event) {
    add(at, gravity, Optional.of(service), node, LedgerEntry.CLUSTER, event);
  }

  private void ofCluster(Gravity gravity, Described event) {
    add(entry.at(), gravity, Optional.empty(), Optional.empty(), event);
  }

  private void ofNode(Gravity gravity, NodeName node, Described event) {
    add(entry.at(), gravity, Optional.empty(), Optional.of(node), event);
  }

  private void ofOverride(OperatorOverride override, Described event) {
    add(
        entry.at(),
        Gravity.CHANGE,
        OverrideText.resource(override),
        OverrideText.node(override),
        event);
  }

  private void trouble(ResourceId resource, NodeName node, Described event) {
    add(entry.at(), Gravity.TROUBLE, Optional.of(resource), Optional.of(node), event);
  }

  private void add(
      Instant at,
      Gravity gravity,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      Described event) {
    add(at, gravity, resource, node, author(), event);
  }

  private void add(
      Instant at,
      Gravity gravity,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      String author,
      Described event) {
    events.add(
        new HistoryEvent(
            position,
            at,
            event.text(),
            resource,
            node,
            author,
            Optional.of(gravity),
            Optional.of(event.code()),
            event.fields()));
  }

  private String author() {
    return switch (entry) {
      case LedgerEntry.DefinitionsApplied e -> e.author();
      case LedgerEntry.FenceConfirmed e -> e.author();
      case LedgerEntry.FailuresCleared e -> e.author();
      case LedgerEntry.OverrideSet e -> e.author();
      case LedgerEntry.OverrideLifted e -> e.author();
      case LedgerEntry.ConsoleChanged e -> e.author();
      case LedgerEntry.JobChanged e -> e.job().author();
      case LedgerEntry _ -> LedgerEntry.CLUSTER;
    };
  }

  private void tieBreakerChanged(LedgerEntry.TieBreakerChanged e) {
    if (!e.reason().isEmpty()) {
      ofCluster(Gravity.ROUTINE, new ClusterEvents.TieBreakerChanged(e.suspended(), e.reason()));
    }
  }

  private void definitionsApplied(LedgerEntry.DefinitionsApplied e) {
    long revision = before.revision().map(Revision::number).orElse(0L) + 1;
    ofCluster(Gravity.CHANGE, new ClusterEvents.ConfigurationApplied(revision, e.reason()));
  }
}
