package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.Promoted;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentSettings;
import ha.agents.ClusterView.Facts;
import ha.agents.MonitorRounds;
import ha.agents.Observer;
import ha.agents.ResourceAgent;
import ha.agents.Watch;
import ha.agents.WrongParameter;
import ha.agents.command.Following;
import ha.agents.drbd.Drbd.Found;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdState;
import ha.host.drbd.EventFilter;
import ha.host.view.HostView;
import ha.model.ResourceId;
import ha.model.plan.PlannedAction;
import ha.model.snapshot.Standing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Starts, promotes and demotes a DRBD resource. Never discards data: after a split brain, the
 * replicas stay disconnected until an administrator runs {@code hactl drbd resolve}.
 */
public final class DrbdAgent implements ResourceAgent {
  private static final Duration POLL = Duration.ofMillis(250);

  private final AgentSettings settings;
  private final Path system;
  private final DisconnectedPrimary writingAlone;
  private final Reconnection reconnection;
  private final BackingDisks disks;
  private final ResyncProgress resyncs = new ResyncProgress();
  private final HostView view;
  private final Map<ResourceId, SteadyReplica> steady = new ConcurrentHashMap<>();

  public DrbdAgent(AgentSettings settings, Path system) {
    this.settings = settings;
    this.system = system;
    this.view = settings.cluster().host();
    this.disks = new BackingDisks(settings.cluster());
    this.reconnection = new Reconnection(settings.cluster());
    this.writingAlone = new DisconnectedPrimary(settings.cluster());
  }

  @Override
  public AgentDescription describe() {
    return DrbdParameters.METADATA;
  }

  @Override
  public AgentResult perform(AgentCall call) throws InterruptedException {
    return MonitorRounds.perform(view.drbd(), call, () -> ResourceAgent.super.perform(call));
  }

  @Override
  public AgentResult validate(AgentCall call) throws InterruptedException {
    WrongParameter.refuse(DrbdParameters.problem(call));
    return drbd(call, DrbdParameters.resource(call).orElseThrow())
        .admin(DrbdAction.CHECK_CONFIGURATION);
  }

  @Override
  public void forecast(AgentCall call) {
    call.attributes().promotionScore(call.resource(), Optional.of(ReplicaScore.IN_SYNC));
  }

  @Override
  public boolean provesStopped() {
    return true;
  }

  @Override
  public AgentResult monitor(AgentCall call) throws InterruptedException {
    Optional<String> resource = DrbdParameters.resource(call);
    if (resource.isEmpty()) {
      return AgentResult.invalid(DrbdParameters.problem(call).orElse("parameter 'resource'"));
    }
    return monitor(call, drbd(call, resource.get()));
  }

  private AgentResult monitor(AgentCall call, Drbd drbd) throws InterruptedException {
    ReplicaMarks marks = marks(call, drbd);
    SteadyReplica earlier = steady.remove(call.resource());
    try {
      // Only a query that begins after a mark was read may confirm that a replica has caught up.
      if (MonitorRounds.includes(call)
          && view.drbd().wasQuiet(call.resource())
          && earlier != null
          && earlier.isRecent(call.clock().now())
          && !marks.exist()
          && drbd.isUnchanged(earlier, view)) {
        // The states of the nodes matter only for a replica that is not in sync.
        return check(call, drbd, earlier.state(), Facts.UNKNOWN, marks);
      }
    } catch (TimeoutException e) {
      return disks.unanswered(call, drbd, new TimedOut(String.valueOf(e.getMessage())));
    }
    Facts facts = settings.cluster().facts();
    return switch (drbd.look()) {
      case Found.Unclear unclear -> disks.unanswered(call, drbd, unclear.result());
      case Found.Absent absent -> {
        disks.forget(drbd.name());
        reconnection.forget(call, drbd);
        ReplicaAttributes.gone(call);
        yield AgentResult.NOT_RUNNING;
      }
      case Found.There there -> check(call, drbd, there.state(), facts, marks);
    };
  }

  private AgentResult check(
      AgentCall call, Drbd drbd, DrbdState state, Facts facts, ReplicaMarks marks)
      throws InterruptedException {
    // A probe also runs while the whole cluster is in maintenance mode.
    boolean mayRepair =
        !call.interval().isZero()
            && (state.isInSync() || !settings.cluster().isUnmanaged(call.resource()));
    BackingDisks.DiskReport disk = disks.check(call, drbd, state, mayRepair);
    if (mayRepair) {
      reconnection.holdIfStalled(call, drbd, state, facts, disks.isAnyHanging());
    }
    String resync = resyncs.words(drbd, state, call.clock().now());
    DrbdPeers peers = peers(call, drbd, state, facts);
    new ReplicaAttributes(call, drbd)
        .publish(state, peers, resync + disk.words(), disks.isAnyHanging());
    new TwoPrimaries(call, drbd).disallowIfUnused(state);
    writingAlone.see(call, drbd, facts, state);
    marks.update(state, peers);
    if (mayRepair) {
      // A metadata write to a hanging disk would block all DRBD commands on this node.
      if (!disk.busy()) {
        marks.outdateDisk(state, peers);
      }
      // An isolated Primary stays disconnected until there is a leader; see DisconnectedPrimary.
      if (peers.areKnown() || !state.isHeldByFencing()) {
        reconnection.attempt(call, drbd, state);
      }
      drbd.promoteNewDisks(state);
    }
    if (MonitorRounds.includes(call)
        && disk.problem().isEmpty()
        && !reconnection.hasOpenStall(state)) {
      drbd.asSteady(state).ifPresent(replica -> steady.put(call.resource(), replica));
    }
    return disk.addTo(role(state));
  }

  /** The result is degraded if the replicas are not in sync or I/O is suspended. */
  private static AgentResult role(DrbdState state) {
    boolean degraded = !state.isInSync() || state.isSuspended();
    String reason = degraded ? state.ailments() : "";
    return state.isPrimary() ? new Promoted(degraded, reason) : new Ok(degraded, reason);
  }

  /** Follows DRBD's events, so that the promotion score need not wait for the next monitor. */
  @Override
  public Watch watch(AgentCall call, Observer observer) {
    Optional<String> resource = DrbdParameters.resource(call);
    if (resource.isEmpty()) {
      return Watch.NONE;
    }
    EventFilter changes = new EventFilter(resource.get());
    Predicate<String> concerns =
        line -> {
          changes
              .connectionState(line)
              .ifPresent(state -> reconnection.observe(resource.get(), state, call.clock().now()));
          return changes.worthALook(line);
        };
    Following stream =
        view.drbd().watch(call.resource(), call.commands(), concerns, observer::changed);
    observer.changed(); // A stream that is already open does not repeat the latest events.
    return stream::close;
  }

  @Override
  public AgentResult start(AgentCall call) throws InterruptedException {
    WrongParameter.refuse(DrbdParameters.problem(call));
    String resource = DrbdParameters.resource(call).orElseThrow();
    Drbd drbd = drbd(call, resource);
    AgentResult loaded = drbd.load();
    if (!(loaded instanceof Ok)) {
      return loaded;
    }
    return switch (drbd.look()) {
      case Found.Unclear unclear -> unclear.result();
      case Found.There there when there.state().isPrimary() ->
          AgentResult.failed(resource + " is already running and promoted");
      case Found.There there
          when !there.state().volumes().isEmpty() && !there.state().isGivenUp() ->
          started(call, drbd);
      case Found.There there -> begun(call, drbd, DrbdAction.ADJUST);
      case Found.Absent absent -> begun(call, drbd, DrbdAction.UP);
    };
  }

  private AgentResult begun(AgentCall call, Drbd drbd, DrbdAction command)
      throws InterruptedException {
    new BackingVolumes(call, system).activate(drbd.name());
    return AgentResult.inOrder(
        () -> marks(call, drbd).beforeAttach(),
        () -> disks.withAdvice(call, drbd, drbd.bringUp(command)),
        () -> started(call, drbd));
  }

  /** Gives the connection a little time, so that a promotion that follows finds the peer. */
  private AgentResult started(AgentCall call, Drbd drbd) throws InterruptedException {
    var end = call.clock().now().plus(DrbdParameters.connectTimeout(call));
    while (true) {
      Found found = drbd.look();
      if (!(found instanceof Found.There(DrbdState state))) {
        return found.otherwise(
            AgentResult.failed(
                "drbdadm succeeded, but the DRBD resource does not exist in the kernel"));
      }
      boolean wait =
          !state.isConnected()
              && !state.isGivenUp()
              && expected(call, drbd, state)
              && call.clock().now().before(end);
      if (!wait || !call.pause(POLL)) {
        new ReplicaAttributes(call, drbd)
            .publish(state, peers(call, drbd, state), "", disks.isAnyHanging());
        return state.isInSync() ? AgentResult.OK : new Ok(true, state.ailments());
      }
    }
  }

  /** True if a disconnected peer may still connect, because its node is online. */
  private boolean expected(AgentCall call, Drbd drbd, DrbdState state) throws InterruptedException {
    return peers(call, drbd, state).missing(state).containsValue(Standing.MEMBER);
  }

  @Override
  public AgentResult stop(AgentCall call) throws InterruptedException {
    Optional<String> resource = DrbdParameters.resource(call);
    if (resource.isEmpty()) {
      // A stop gets the parameters of the start, which cannot have succeeded without a name.
      return AgentResult.OK;
    }
    Drbd drbd = drbd(call, resource.get());
    ForcedRelease release = new ForcedRelease(call, system);
    String problem = "";
    while (true) {
      switch (drbd.look()) {
        case Found.Unclear unclear -> {
          return unclear.result();
        }
        case Found.Absent absent -> {
          disks.forget(resource.get());
          reconnection.forget(call, drbd);
          ReplicaAttributes.gone(call);
          return AgentResult.OK;
        }
        case Found.There there -> {
          if (!problem.isEmpty() && !call.pause(POLL)) {
            return new TimedOut(problem + new DeviceHolders(system).sentence(there.state()));
          }
          release.ifOverdue(there.state());
        }
      }
      AgentResult said = drbd.down();
      if (isUnanswered(said)) {
        return said;
      }
      problem =
          said instanceof Ok ? "the resource still exists after drbdsetup down" : said.reason();
    }
  }

  @Override
  public AgentResult promote(AgentCall call) throws InterruptedException {
    Optional<String> resource = DrbdParameters.resource(call);
    if (resource.isEmpty()) {
      return AgentResult.NOT_RUNNING;
    }
    Drbd drbd = drbd(call, resource.get());
    OutdatedPeers left = new OutdatedPeers(settings.cluster(), resource.get(), call.clock());
    var end = call.clock().now().plus(DrbdParameters.connectTimeout(call));
    String refusal = "";
    while (refusal.isEmpty() || (call.clock().now().before(end) && call.pause(POLL))) {
      ReplicaMarks marks = marks(call, drbd);
      Found found = drbd.look();
      if (!(found instanceof Found.There(DrbdState state))) {
        return found.otherwise(AgentResult.NOT_RUNNING);
      }
      if (state.isPrimary()) {
        // DRBD 8.4 promotes one device after another, and reports Primary after the first.
        return AgentResult.inOrder(
            () -> state.volumes().size() > 1 ? drbd.admin(DrbdAction.PRIMARY) : AgentResult.OK,
            () -> done(call));
      }
      DrbdPeers peers = peers(call, drbd, state);
      Optional<String> rule =
          !peers.areKnown()
                  && state.isConsistent()
                  && settings.cluster().continuesAlone(call.resource())
              ? Optional.empty()
              : PromotionRule.refusal(state, peers)
                  .or(() -> left.refusal(peers.idle(state)))
                  .or(() -> marks.beforePromotion(state, peers));
      if (rule.isEmpty()) {
        AgentResult said =
            AgentResult.inOrder(
                () -> new TwoPrimaries(call, drbd).allowForMigration(state),
                () -> drbd.admin(DrbdAction.PRIMARY));
        if (isUnanswered(said)) {
          return said;
        }
        // Check even after the deadline: drbdadm waits for the fence-peer handler.
        if (said instanceof Ok && monitor(call, drbd) instanceof Promoted) {
          return AgentResult.OK;
        }
        rule = said instanceof Ok ? Optional.empty() : Optional.of(said.reason());
      }
      refusal = rule.orElse("drbdadm primary succeeded, but the role has not changed");
      if (drbd.isMisconfigured() || new TwoPrimaries(call, drbd).hasLostSource(state, peers)) {
        break;
      }
    }
    monitor(call);
    return AgentResult.failed("not promoted: " + refusal);
  }

  @Override
  public AgentResult demote(AgentCall call) throws InterruptedException {
    Optional<String> resource = DrbdParameters.resource(call);
    if (resource.isEmpty()) {
      return AgentResult.NOT_RUNNING;
    }
    Drbd drbd = drbd(call, resource.get());
    ForcedRelease release = new ForcedRelease(call, system);
    String problem = "";
    while (true) {
      Found found = drbd.look();
      if (!(found instanceof Found.There(DrbdState state))) {
        return found.otherwise(AgentResult.NOT_RUNNING);
      }
      if (!state.isPrimary()) {
        return done(call);
      }
      if (!problem.isEmpty() && !call.pause(POLL)) {
        return new TimedOut("not demoted: " + problem + new DeviceHolders(system).sentence(state));
      }
      release.ifOverdue(state);
      AgentResult said = drbd.secondary(state);
      if (isUnanswered(said)) {
        return said;
      }
      problem = said instanceof Ok ? "the role has not changed" : said.reason();
    }
  }

  /**
   * A start, stop or demotion of another replica can make this one promotable. Other notifications
   * would only delay a failover or a migration, because a promotion checks the state itself.
   */
  @Override
  public AgentResult notify(AgentCall call) throws InterruptedException {
    boolean unneeded =
        "pre".equals(call.environment().get(PlannedAction.Operation.NOTIFY_TYPE))
            || "promote".equals(call.environment().get("OCF_RESKEY_CRM_meta_notify_operation"));
    return unneeded ? AgentResult.OK : done(call);
  }

  /** Publishes the replica's current state, and returns success. */
  private AgentResult done(AgentCall call) throws InterruptedException {
    monitor(call);
    return AgentResult.OK;
  }

  /** True if the tool was killed or timed out. Unlike a refusal, that is not retried. */
  private static boolean isUnanswered(AgentResult said) {
    return !(said instanceof Ok || said instanceof Failed);
  }

  private Drbd drbd(AgentCall call, String resource) {
    return new Drbd(call, resource, system);
  }

  private ReplicaMarks marks(AgentCall call, Drbd drbd) {
    return new ReplicaMarks(settings.cluster(), call, drbd);
  }

  private DrbdPeers peers(AgentCall call, Drbd drbd, DrbdState state) throws InterruptedException {
    return peers(call, drbd, state, settings.cluster().facts());
  }

  private DrbdPeers peers(AgentCall call, Drbd drbd, DrbdState state, Facts facts)
      throws InterruptedException {
    return DrbdPeers.forPromotion(
        settings.cluster(), facts, call, drbd, state, reconnection.isHolding(state));
  }
}
