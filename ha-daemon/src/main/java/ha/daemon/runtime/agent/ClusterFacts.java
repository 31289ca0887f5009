package ha.daemon.runtime.agent;

import ha.agents.ClusterPicture;
import ha.agents.ClusterView;
import ha.api.ApiError;
import ha.api.ClusterStatus;
import ha.api.Endpoint;
import ha.api.Endpoints;
import ha.api.FencePeerAnswer;
import ha.api.FencePeerRequest;
import ha.api.NodeAttributes;
import ha.api.NodeStatus;
import ha.api.ReplicaSet;
import ha.api.ResourceStatus;
import ha.core.call.ApiCall;
import ha.core.call.ApiReply;
import ha.host.view.HostView;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationSettings;
import ha.model.definition.PairTopology;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.ledger.OutdatedCause;
import ha.model.snapshot.Standing;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives agents the same cluster status that API clients get. After a timeout, the state is unknown.
 */
public record ClusterFacts(
    NodeName self,
    Function<ApiCall, CompletableFuture<ApiReply>> api,
    Supplier<ClusterRecord> state,
    Supplier<Optional<MonoTime>> shutdown,
    Supplier<Optional<Definitions>> definitions,
    HostView host,
    Predicate<InetAddress> narrowLinks)
    implements ClusterView {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  @Override
  public Optional<MonoTime> shutdownDeadline() {
    return shutdown.get();
  }

  @Override
  public boolean isStopRequested(ResourceId vm, String rule) {
    return definitions
        .get()
        .filter(all -> new RequestedStops(self, all, state.get()).include(vm, rule))
        .isPresent();
  }

  @Override
  public ClusterRecord record() {
    return state.get();
  }

  @Override
  public MigrationSettings migrationSettings() {
    return definitions.get().map(MigrationSettings::of).orElse(MigrationSettings.DEFAULT);
  }

  @Override
  public Optional<String> recordedAttribute(String name) {
    return Optional.ofNullable(state.get().attributes().get(self)).map(own -> own.get(name));
  }

  @Override
  public Facts facts() {
    return ask(Endpoints.STATUS).map(this::facts).orElse(Facts.UNKNOWN);
  }

  @Override
  public Optional<ClusterPicture> picture() {
    Optional<ClusterStatus> status = ask(Endpoints.STATUS).filter(s -> s.leader().isPresent());
    return status.isEmpty()
        ? Optional.empty()
        : ask(Endpoints.ATTRIBUTES).map(a -> picture(status.get(), a));
  }

  private <T> Optional<T> ask(Endpoint<?, T> endpoint) {
    return ask(endpoint, "")
        .filter(ApiReply::succeeded)
        .map(reply -> Json.read(reply.body(), endpoint.answer()));
  }

  private Optional<ApiReply> ask(Endpoint<?, ?> endpoint, String body) {
    ApiCall call = ApiCall.to(endpoint, body, "agent@" + self.value());
    try {
      return Optional.of(api.apply(call).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }

  private static ClusterPicture picture(ClusterStatus status, NodeAttributes attributes) {
    // Scripts know only Pacemaker's states, and treat an offline node as off unless it is unclean.
    SortedMap<NodeName, Standing> nodes = nodes(status, Standing.LOST);
    TreeMap<NodeName, SortedMap<String, String>> plain = new TreeMap<>();
    attributes
        .nodes()
        .forEach((node, recorded) -> plain.put(node, LastingAttributes.plain(recorded)));
    List<ClusterPicture.Copy> copies = new ArrayList<>();
    for (ResourceStatus resource : status.allResources()) {
      for (ResourceStatus.Instance instance : resource.instances()) {
        instance
            .node()
            .flatMap(node -> copy(resource.agent(), instance, node))
            .ifPresent(copies::add);
      }
    }
    return new ClusterPicture(nodes, status.leader(), status.quorum().held(), plain, copies);
  }

  private static Optional<ClusterPicture.Copy> copy(
      String agent, ResourceStatus.Instance instance, NodeName node) {
    ResourceId base = new ResourceId(instance.id().base());
    return switch (instance.state()) {
      case STOPPED -> Optional.empty();
      case STARTED, UNPROMOTED ->
          Optional.of(new ClusterPicture.Copy(base, agent, node, false, false));
      case PROMOTED -> Optional.of(new ClusterPicture.Copy(base, agent, node, true, false));
      case FAILED, UNKNOWN -> Optional.of(new ClusterPicture.Copy(base, agent, node, false, true));
    };
  }

  /**
   * The state of each node that can run resources.
   *
   * @param away the state to report for a node that left with resources running; it may still
   *     write, so an agent must not treat it as off
   */
  private static SortedMap<NodeName, Standing> nodes(ClusterStatus status, Standing away) {
    TreeMap<NodeName, Standing> nodes = new TreeMap<>();
    for (NodeStatus node : status.nodes()) {
      boolean isAway = node.standing() == Standing.LEFT && !node.keeps().isEmpty();
      nodes.put(node.name(), isAway ? away : node.standing());
    }
    nodes.keySet().removeAll(status.witnesses());
    return nodes;
  }

  /** A status without a leader is not trusted, because the membership is still being decided. */
  private Facts facts(ClusterStatus status) {
    if (status.leader().isEmpty()) {
      return Facts.UNKNOWN;
    }
    // Not LOST: such a node is not being fenced, so agents must not wait for a fence.
    SortedMap<NodeName, Standing> nodes = nodes(status, Standing.LEAVING);
    List<ReplicaBehind> noted =
        status.overrides().stream()
            .map(OverrideFact::override)
            .filter(ReplicaBehind.class::isInstance)
            .map(ReplicaBehind.class::cast)
            .toList();
    TreeMap<ResourceId, Long> behind = new TreeMap<>();
    noted.stream()
        .filter(replica -> replica.node().equals(self))
        .forEach(replica -> behind.put(replica.resource(), replica.epoch()));
    return new Facts(nodes, behind, present(status, noted));
  }

  /** The nodes whose replica is or may become writable. Outdated replicas are excluded. */
  private static SortedMap<ResourceId, Set<NodeName>> present(
      ClusterStatus status, List<ReplicaBehind> noted) {
    TreeMap<ResourceId, Set<NodeName>> present = new TreeMap<>();
    for (ResourceStatus resource : status.allResources()) {
      for (ResourceStatus.Instance instance : resource.instances()) {
        ResourceId base = new ResourceId(instance.id().base());
        if (instance.node().isPresent() && isPresent(instance, isNoted(noted, base, instance))) {
          present.computeIfAbsent(base, r -> new TreeSet<>()).add(instance.node().get());
        }
      }
    }
    return present;
  }

  private static boolean isNoted(
      List<ReplicaBehind> noted, ResourceId base, ResourceStatus.Instance instance) {
    return noted.stream()
        .anyMatch(b -> b.resource().equals(base) && instance.node().equals(Optional.of(b.node())));
  }

  private static boolean isPresent(ResourceStatus.Instance instance, boolean behind) {
    boolean stopping = instance.running().filter(o -> o.operation().equals("stop")).isPresent();
    return switch (instance.state()) {
      case STOPPED, STARTED, UNPROMOTED -> !stopping && !behind;
      case PROMOTED, FAILED, UNKNOWN -> true;
    };
  }

  @Override
  public Declaration declareBehind(
      String device, NodeName peer, Optional<Long> epoch, Duration asking) {
    FencePeerRequest request =
        new FencePeerRequest(Optional.of(device), peer, epoch, Optional.of(asking));
    Optional<ApiReply> reply = ask(Endpoints.FENCE_PEER, Json.text(request));
    if (reply.isEmpty()) {
      return new Declaration(epoch, false, "the cluster did not respond");
    }
    if (!reply.get().succeeded()) {
      String why = Json.read(reply.get().body(), ApiError.class).message();
      return new Declaration(Optional.empty(), false, why);
    }
    FencePeerAnswer answer = Json.read(reply.get().body(), FencePeerAnswer.class);
    return new Declaration(
        Optional.of(answer.epoch()), answer.word() != FencePeerAnswer.Word.WAIT, answer.text());
  }

  @Override
  public Optional<String> markOutdated(String device, NodeName node, OutdatedCause cause) {
    // The zero duration keeps the leader from fencing a member.
    FencePeerRequest request =
        new FencePeerRequest(
            Optional.of(device),
            node,
            Optional.empty(),
            Optional.of(Duration.ZERO),
            Optional.of(cause));
    Optional<ApiReply> reply = ask(Endpoints.FENCE_PEER, Json.text(request));
    if (reply.isEmpty()) {
      return Optional.of("the cluster did not respond");
    }
    // NOT_FOUND: the leader cannot keep such a mark.
    return reply
        .filter(answer -> !answer.succeeded())
        .map(answer -> Json.read(answer.body(), ApiError.class))
        .filter(error -> error.kind() != ApiError.Kind.NOT_FOUND)
        .map(ApiError::message);
  }

  @Override
  public SortedMap<NodeName, Long> outdatedReplicas(ResourceId resource) {
    return state.get().outdatedReplicas(resource);
  }

  @Override
  public boolean continuesAlone(ResourceId resource) {
    return ask(Endpoints.STATUS)
        .flatMap(status -> status.quorum().takeover())
        .filter(takeover -> takeover.alone().contains(new ResourceId(resource.base())))
        .isPresent();
  }

  @Override
  public boolean dropsLargePackets(String address) {
    try {
      return narrowLinks.test(InetAddress.ofLiteral(address));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public boolean hasSplitBrain(ResourceId resource) {
    NodeAttributes attributes = new NodeAttributes(state.get().attributes());
    return ReplicaSet.all(attributes)
        .getOrDefault(resource.base(), ReplicaSet.EMPTY)
        .splitBrain()
        .isPresent();
  }

  @Override
  public boolean isUnmanaged(ResourceId resource) {
    return ask(Endpoints.STATUS).stream()
        .flatMap(status -> status.allResources().stream())
        .anyMatch(one ->
            !one.managed()
                && one.instances().stream()
                    .anyMatch(instance -> instance.id().base().equals(resource.base())));
  }

  @Override
  public boolean isIsolated() {
    return definitions
        .get()
        .filter(d -> PairTopology.isPair(d) && !d.witnesses().isEmpty())
        .flatMap(_ -> ask(Endpoints.STATUS))
        .map(ClusterStatus::quorum)
        .filter(quorum -> !quorum.held() && quorum.votes() == 1 && !quorum.suspendsTieBreaker())
        .isPresent();
  }
}
