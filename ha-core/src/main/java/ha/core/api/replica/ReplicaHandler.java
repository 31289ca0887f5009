package ha.core.api.replica;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerAnswer.Word;
import ha.api.FencePeerRequest;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.core.api.view.ApiView;
import ha.core.api.view.InstanceStates;
import ha.core.api.view.MigrationMaintenance;
import ha.core.call.ApiCall;
import ha.core.call.CallResult;
import ha.core.controller.state.DaemonAbsence;
import ha.core.controller.state.InFlight;
import ha.core.controller.state.NodeReport;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationVolumes;
import ha.model.definition.NodeDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.OutdatedCause;
import ha.model.ledger.Rehearsals;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import ha.model.vm.MigrationProgress;
import ha.model.volume.ManagedVolume;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which of two disconnected replicas may accept writes. The decision is committed before
 * DRBD receives it, so the next leader knows which replica has the newer data.
 *
 * @param call the request of the DRBD device on the node that received the call
 */
public record ReplicaHandler(ApiView situation, Definitions definitions, ApiCall call) {
  /** DRBD reconnects every ten seconds, so a briefly unplugged cable causes no fence. */
  private static final Duration CONNECTION = Duration.ofSeconds(12);

  /**
   * The time for ending a live migration, removing the VM's other copy and demoting that replica.
   * The handler's timeout is much longer.
   */
  private static final Duration MIGRATION_END = Duration.ofMinutes(2);

  /** Handles a request from DRBD, or from the lock manager if the request names no device. */
  public CallResult handle(FencePeerRequest request) throws Refusal {
    if (request.device().isPresent()) {
      return handle(request.device().get(), request);
    }
    requireOther(request.peer(), "corosync.conf");
    return new LocksHandler(situation, definitions, call).take(request.peer());
  }

  private void requireOther(NodeName peer, String namedIn) throws Refusal {
    if (!definitions.nodes().containsKey(peer) || peer.equals(call.receivedBy())) {
      throw new Refusal(
          RequestError.FENCE_PEER_UNKNOWN,
          peer + " is not a peer of this node in the cluster",
          Fix.advice(
              "use the cluster's node names in "
                  + namedIn
                  + ": "
                  + Phrases.list(definitions.nodes().keySet())));
    }
  }

  private CallResult handle(String device, FencePeerRequest request) throws Refusal {
    List<Primitive> found =
        definitions.primitives().stream()
            .filter(p -> device(p).equals(Optional.of(device)))
            .toList();
    if (found.isEmpty() && Rehearsals.owns(device)) {
      return rehearse(request);
    }
    if (found.size() != 1) {
      throw new Refusal(
          RequestError.FENCE_PEER_UNKNOWN,
          "the DRBD resource '"
              + device
              + "' is used either by no cluster resource or by more than one",
          Fix.advice(
              "configure exactly one resource with the agent 'drbd' and the parameter 'resource'"
                  + " set to "
                  + device));
    }
    ResourceId resource = found.getFirst().id();
    requireReplicas(resource, request.peer());
    if (request.cause().isPresent()) {
      return mark(resource, request.peer(), request.cause().get());
    }
    if (isOutsider(resource, request.peer())) {
      // The peer is never promoted, so writing can continue without an outdated mark.
      requireFitToGoOn(resource, call.receivedBy());
      String text = "this cluster does not promote any resource on " + request.peer();
      return CallResult.answered(new FencePeerAnswer(Word.OUTDATED, epoch(), text));
    }
    requireOther(request.peer(), "drbd.conf");
    return request.epoch().isPresent()
        ? CallResult.answered(known(resource, request.peer(), request.epoch().get()))
        : declare(resource, request);
  }

  /**
   * An old replica that someone has started manually gets no permission to write (S15). Its node
   * also gets no new mark once it has a successor, because nothing would lift that mark.
   */
  private void requireReplicas(ResourceId resource, NodeName peer) throws Refusal {
    ManagedVolume volume =
        situation.record().volume(resource).filter(ManagedVolume::complete).orElse(null);
    if (volume == null) {
      return;
    }
    for (NodeName node :
        volume.isSingle() ? List.of(call.receivedBy()) : List.of(call.receivedBy(), peer)) {
      if (definitions.servers().contains(node) && volume.on(node).isEmpty()) {
        throw new Refusal(
            RequestError.FENCE_PEER_REFUSED,
            "%s has no current replica of %s".formatted(node, resource),
            Fix.hactl("volume", "show", resource));
      }
    }
  }

  /** Commits nothing, so a rehearsal never causes a fence. Its volume blocks instead. */
  private CallResult rehearse(FencePeerRequest request) throws Refusal {
    requireOther(request.peer(), "drbd.conf");
    if (Rehearsals.active(situation.record())
        .flatMap(Job::step)
        .filter(step ->
            step.action() == JobAction.REHEARSAL_PROMOTE
                && step.nodes().contains(call.receivedBy()))
        .isEmpty()) {
      throw new Refusal(
          RequestError.FENCE_PEER_REFUSED,
          "the volume of a rehearsal does not continue without its peer",
          Fix.advice("wait until the cluster has deleted it"));
    }
    // The handler must ask twice, as for any other volume.
    Word word = request.epoch().isPresent() ? Word.OUTDATED : Word.WAIT;
    return CallResult.answered(
        new FencePeerAnswer(word, epoch(), "the rehearsal keeps the other replica Secondary"));
  }

  /**
   * Whether the cluster runs nothing on the peer: it is a witness or not a cluster node, such as a
   * DRBD tiebreaker or an off-site replica. An unknown peer could also be a cluster node with
   * another name in drbd.conf. Therefore, every other node must either be a DRBD peer under its own
   * name or have no replica.
   */
  private boolean isOutsider(ResourceId resource, NodeName peer) {
    NodeDefinition known = definitions.nodes().get(peer);
    if (known != null) {
      return known.kind() == NodeDefinition.Kind.WITNESS;
    }
    Set<String> peers = OutdatedReplicas.peers(situation, resource, call.receivedBy());
    return definitions.nodes().values().stream()
        .filter(n -> n.kind() != NodeDefinition.Kind.WITNESS && !n.name().equals(call.receivedBy()))
        .allMatch(n ->
            !host(n.name()).equals(host(peer))
                && (peers.contains(n.name().value()) || isIdle(resource, n.name(), peers)));
  }

  /** The short host name. */
  private static String host(NodeName node) {
    return node.value().split("\\.", 2)[0].toLowerCase(Locale.ROOT);
  }

  /**
   * Whether the replica on a node is certainly not promoted.
   *
   * @param peers the caller's DRBD peers; if they are known, the node is not among them and must
   *     have no replica at all
   */
  private boolean isIdle(ResourceId resource, NodeName node, Set<String> peers) {
    return switch (situation.standing(node)) {
      case FENCED, LEFT -> !DaemonAbsence.is(situation.record().node(node));
      case MEMBER ->
          !history(resource, node).isEmpty()
              && !isWritable(resource, node)
              && (peers.isEmpty() || isStopped(resource, node));
      case JOINING, LEAVING, LOST, UNSEEN -> false;
    };
  }

  private boolean isStopped(ResourceId resource, NodeName node) {
    return InstanceStates.of(
            situation.reports().getOrDefault(node, NodeReport.EMPTY), resource.base())
        == ResourceStatus.State.STOPPED;
  }

  /** Refuses the request if the node must not continue without its peers. */
  private void requireFitToGoOn(ResourceId resource, NodeName node) throws Refusal {
    if (situation.record().override(ReplicaBehind.key(resource, node)).isPresent()) {
      throw new Refusal(
          RequestError.FENCE_PEER_REFUSED,
          "the replica on " + node + " is outdated, so it must not continue without its peer",
          Fix.advice("wait until the replica is in sync"),
          Fix.hactl("drbd", "resolve", resource));
    }
    if (situation.isToBeFenced(node)) {
      throw new Refusal(
          RequestError.FENCE_PEER_REFUSED,
          node + " is itself about to be fenced",
          Fix.hactl("fence", "history"));
    }
  }

  /** A node may always mark its own replica. Only an unmarked replica may mark another one. */
  private CallResult mark(ResourceId resource, NodeName node, OutdatedCause cause) throws Refusal {
    if (!node.equals(call.receivedBy())) {
      requireOther(node, "drbd.conf");
      requireFitToGoOn(resource, call.receivedBy());
    }
    // Both disconnected replicas may be Primary. Only the fence-peer handler may choose between
    // them, so refuse to mark a replica that may be promoted.
    if (cause == OutdatedCause.DISCONNECTED
        && (isUnseen(resource, node) || isWritable(resource, node))) {
      throw new Refusal(
          RequestError.FENCE_PEER_REFUSED,
          "the replica on " + node + " may be promoted",
          Fix.advice("retry in a few seconds"));
    }
    String reason = reason(node, cause);
    boolean lost = cause == OutdatedCause.WRITES_LOST || situation.record().hasLostWrites(resource);
    ReplicaBehind mark =
        new ReplicaBehind(resource, node, epoch(), Optional.of(true).filter(_ -> lost));
    return new CallResult.ToCommit(List.of(set(mark, reason)), wait(epoch(), reason));
  }

  private String reason(NodeName node, OutdatedCause cause) {
    return switch (cause) {
      case DISCONNECTED -> "DRBD on " + call.receivedBy() + " lost the connection to " + node;
      case DISK_NOT_CURRENT -> "the disk on " + node + " has failed or is being resynchronized";
      case WRITES_LOST ->
          "the only complete disk, on " + node + ", failed during a resynchronization";
      case UNCLEAN_STOP -> node + " crashed or lost its disk, and may have missed the last writes";
    };
  }

  private CallResult declare(ResourceId resource, FencePeerRequest request) throws Refusal {
    NodeName node = call.receivedBy();
    NodeName peer = request.peer();
    requireFitToGoOn(resource, node);
    absent().refuseIfUnknown(resource, peer);
    if (isUnseen(resource, peer)) {
      throw new Refusal(
          RequestError.FENCE_PEER_REFUSED,
          "the cluster has not yet checked whether the replica on " + peer + " is promoted",
          Fix.advice("retry in a few seconds"));
    }
    ReplicaBehind behind = new ReplicaBehind(resource, peer, epoch());
    String reason = reason(peer, OutdatedCause.DISCONNECTED);
    if (!isWritable(resource, peer)) {
      return new CallResult.ToCommit(
          List.of(set(behind, reason)), false, (_, committed) -> marked(behind, committed));
    }
    return separatePrimaries(behind, request.asking(), reason);
  }

  /** Fences the loser, unless the replicas reconnect or one of them is demoted in time. */
  private CallResult separatePrimaries(
      ReplicaBehind behind, Optional<Duration> asking, String reason) throws Refusal {
    ResourceId resource = behind.resource();
    NodeName node = call.receivedBy();
    NodeName peer = behind.node();
    Optional<ResourceId> vm = Optional.ofNullable(MigrationVolumes.of(definitions).get(resource));
    if (situation.isHandsOff(peer, definitions)) {
      ApiError refusal =
          ApiError.of(
              RequestError.FENCE_PEER_REFUSED,
              "both replicas are promoted, but "
                  + peer
                  + " is in maintenance mode and will not be fenced",
              Fix.advice("reconnect the replicas"),
              Fix.hactl("maintenance", "off"));
      return refuseAndAbort(refusal, vm.filter(_ -> !situation.isHandsOff(node, definitions)));
    }
    boolean together = Set.of(Standing.MEMBER, Standing.LEAVING).contains(situation.standing(peer));
    Duration timeout = vm.isPresent() ? MIGRATION_END : CONNECTION;
    boolean postponed = vm.filter(one -> isDelayedByMaintenance(one, peer)).isPresent();
    boolean mayEnd = together && (postponed || asking.orElse(timeout).compareTo(timeout) < 0);
    var tiebreaker = new ReplicaTiebreaker(situation, definitions);
    if (!(mayEnd
        ? tiebreaker.keepsVolume(resource, node, peer)
        : tiebreaker.survivesFence(resource, node, peer))) {
      throw new Refusal(
          Kind.REFUSED,
          preparesMigration(resource, node)
              ? RequestError.MIGRATION_LINK_LOST
              : RequestError.FENCE_PEER_REFUSED,
          "both replicas are promoted, and " + peer + " has priority",
          Fix.hactl("status"));
    }
    if (mayEnd) {
      ApiError retry =
          ApiError.of(
              RequestError.FENCE_PEER_REFUSED,
              vm.isPresent()
                  ? "both replicas are promoted until the live migration has ended"
                  : "both replicas are promoted and may still reconnect",
              Fix.advice(
                  "retry; if both stay promoted and disconnected, " + peer + " will be fenced"));
      return refuseAndAbort(retry, vm);
    }
    OperatorOverride fence = situation.fence(peer, FenceMode.REBOOT);
    return new CallResult.ToCommit(
        List.of(
            set(behind, reason),
            set(fence, resource + " lost its peer while both replicas were promoted")),
        wait(
            behind.epoch(),
            "both replicas of " + resource + " are promoted: " + peer + " will be fenced"));
  }

  /**
   * Maintenance mode delays the demotion, but not the abort. The fence for a hanging abort must not
   * wait, because DRBD's handler gives up after 5 minutes, and no monitor replaces it during a
   * transfer.
   */
  private boolean isDelayedByMaintenance(ResourceId vm, NodeName peer) {
    NodeName node = call.receivedBy();
    return situation.reports().getOrDefault(node, NodeReport.EMPTY).inFlight().stream()
            .noneMatch(operation -> is("migrate_to", operation, vm))
        && new MigrationMaintenance(situation, vm, List.of(node, peer))
            .wasActiveWithin(MIGRATION_END);
  }

  private CallResult refuseAndAbort(ApiError error, Optional<ResourceId> vm) throws Refusal {
    LedgerEntry abort =
        vm.flatMap(one -> abortMigration(one, call.receivedBy()))
            .orElseThrow(() -> new Refusal(error));
    return new CallResult.ToCommit(List.of(abort), error);
  }

  /**
   * Asks the source to end its migration, unless that is already recorded. Only its result shows
   * which side has the VM. The next plan then removes the other copy, and demotes that replica.
   */
  private Optional<LedgerEntry> abortMigration(ResourceId vm, NodeName source) {
    Map<String, String> attributes =
        situation.record().attributes().getOrDefault(source, Collections.emptySortedMap());
    String name = MigrationProgress.cutOffAttribute(vm);
    return MigrationProgress.of(attributes, vm)
        .filter(running -> running.isRunning() && !running.id().equals(attributes.get(name)))
        .map(running ->
            new LedgerEntry.AttributeChanged(
                situation.at(), source, name, Optional.of(running.id()), LedgerEntry.CLUSTER));
  }

  /**
   * The answer after the mark is committed. If the peer was fenced before and still is, the handler
   * need not ask again, which shortens each promotion of a failover.
   */
  private FencePeerAnswer marked(ReplicaBehind mark, ClusterRecord committed) {
    NodeName peer = mark.node();
    return situation.standing(peer) == Standing.FENCED
            && committed.node(peer).equals(situation.record().node(peer))
            && committed.outdatedReplicas(mark.resource()).getOrDefault(peer, -1L) >= mark.epoch()
        ? new FencePeerAnswer(Word.OFF, mark.epoch(), peer + " is off")
        : wait(mark.epoch(), "the replica of " + mark.resource() + " on " + peer + " is outdated");
  }

  private static FencePeerAnswer wait(long epoch, String why) {
    return new FencePeerAnswer(Word.WAIT, epoch, why);
  }

  /** Whether the peer is harmless, after its replica was marked as outdated with this epoch. */
  private FencePeerAnswer known(ResourceId resource, NodeName peer, long epoch) {
    boolean effective =
        situation.record().overrides().stream()
            .anyMatch(o ->
                o.override() instanceof ReplicaBehind b
                    && b.resource().equals(resource)
                    && b.node().equals(peer)
                    && b.epoch() >= epoch);
    if (!effective) {
      return wait(epoch, "the replica on " + peer + " is no longer marked as outdated");
    }
    if (absent().isSecondary(resource, peer)) {
      return new FencePeerAnswer(Word.OUTDATED, epoch, "the replica on " + peer + " is outdated");
    }
    if (DaemonAbsence.is(situation.record().node(peer))) {
      return wait(epoch, peer + " left the cluster, but its resources are still running");
    }
    return switch (situation.standing(peer)) {
      case FENCED, LEFT -> new FencePeerAnswer(Word.OFF, epoch, peer + " is off");
      case MEMBER, LEAVING -> member(resource, peer, epoch);
      case JOINING, LOST, UNSEEN -> wait(epoch, peer + " is not known to be powered off");
    };
  }

  private FencePeerAnswer member(ResourceId resource, NodeName peer, long epoch) {
    if (situation.isToBeFenced(peer)) {
      return wait(epoch, peer + " is being fenced");
    }
    boolean unknown = history(resource, peer).isEmpty();
    return unknown || isWritable(resource, peer)
        ? wait(epoch, "the replica on " + peer + " is promoted, or its state is unknown")
        : new FencePeerAnswer(Word.OUTDATED, epoch, "the replica on " + peer + " is outdated");
  }

  private AbsentReplicas absent() {
    return new AbsentReplicas(situation, definitions, call.receivedBy());
  }

  /** Log positions only grow, so a later mark has a greater epoch. */
  private long epoch() {
    return situation.record().position().index() + 1;
  }

  /** Whether the replica's daemon is restarting, or has not probed it since it started. */
  private boolean isUnseen(ResourceId resource, NodeName node) {
    if (situation.leading().filter(leader -> leader.awaitsRestart(node)).isPresent()) {
      return true;
    }
    return situation.reports().containsKey(node)
        && situation.standing(node) == Standing.MEMBER
        && history(resource, node).isEmpty();
  }

  /** Whether a member has its replica promoted, or may be about to. */
  private boolean isWritable(ResourceId resource, NodeName node) {
    NodeReport report = situation.reports().get(node);
    if (report == null) {
      return situation.record().node(node).keeps().contains(new ResourceId(resource.base()))
          && !absent().isSecondary(resource, node);
    }
    boolean promoted =
        switch (InstanceStates.of(report, resource.base())) {
          case PROMOTED, FAILED, UNKNOWN -> true;
          case STOPPED, STARTED, UNPROMOTED -> false;
        };
    return promoted || report.inFlight().stream().anyMatch(f -> is("promote", f, resource));
  }

  /** The operation history of a member's replica. */
  private List<OperationRecord> history(ResourceId resource, NodeName node) {
    NodeReport report = situation.reports().getOrDefault(node, NodeReport.EMPTY);
    return report.history().stream()
        .filter(r -> r.resource().base().equals(resource.base()))
        .toList();
  }

  private boolean preparesMigration(ResourceId resource, NodeName node) {
    return situation.reports().getOrDefault(node, NodeReport.EMPTY).inFlight().stream()
        .filter(operation -> is("promote", operation, resource))
        .anyMatch(promotion ->
            promotion.action().environment().containsKey(MigrationVolumes.BESIDE_SOURCE));
  }

  private static boolean is(String name, InFlight operation, ResourceId resource) {
    return operation.operation().equals(name)
        && operation.resource().base().equals(resource.base());
  }

  static Optional<String> device(Primitive p) {
    if (!p.agent().type().equals("drbd")) {
      return Optional.empty();
    }
    // The OCF agent uses another parameter name.
    String parameter = p.agent().provider().isPresent() ? "drbd_resource" : "resource";
    return AttributeSet.first(p.parameters(), parameter);
  }

  private LedgerEntry set(OperatorOverride override, String reason) {
    return new LedgerEntry.OverrideSet(situation.at(), override, call.author(), reason);
  }
}
