package ha.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.message.Fix;
import ha.model.plan.Problem.Severity;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cluster at one moment, as the answering node knows it.
 *
 * @param at clock of the answering node (UTC); ages are counted from here
 * @param cluster the cluster name
 * @param answeredBy the node that answers: the leader, where there is one, and not the node that
 *     was asked
 * @param leader absent if there is none or it is unknown
 * @param revision the current configuration revision, or 0 if there is none
 * @param lastChange the latest configuration change
 * @param maintenance whether the whole cluster is in maintenance mode
 * @param settled true if no action is running or pending
 * @param witnesses the nodes that only vote
 * @param resources the top-level resources, in configuration order
 * @param overrides the active overrides; see {@link ha.model.ledger.OperatorOverride#expires}
 * @param problems most serious first
 * @param detection absent without a configuration
 * @param down the services that should run and do not
 * @param failover absent without a leader, in a one-node cluster, and just after a leader election
 * @param backups empty if no repository is configured
 * @param protection absent without a leader
 */
public record ClusterStatus(
    Instant at,
    String cluster,
    NodeName answeredBy,
    Optional<NodeName> leader,
    Term term,
    QuorumStatus quorum,
    long revision,
    Optional<LastChange> lastChange,
    boolean maintenance,
    boolean settled,
    List<NodeStatus> nodes,
    List<NodeName> witnesses,
    List<ResourceStatus> resources,
    List<OverrideFact> overrides,
    List<StatusProblem> problems,
    Optional<DetectionStatus> detection,
    List<DownService> down,
    Optional<FailoverReadiness> failover,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BackupHealth> backups,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<ClusterProtection> protection) {
  public ClusterStatus {
    nodes = List.copyOf(nodes);
    witnesses = List.copyOf(witnesses);
    resources = List.copyOf(resources);
    overrides = List.copyOf(overrides);
    problems = List.copyOf(problems);
    down = List.copyOf(down);
    backups = List.copyOf(backups);
  }

  public ClusterStatus withVerdict(
      Optional<FailoverReadiness> readiness, ClusterProtection verdict) {
    return new ClusterStatus(
        at,
        cluster,
        answeredBy,
        leader,
        term,
        quorum,
        revision,
        lastChange,
        maintenance,
        settled,
        nodes,
        witnesses,
        resources,
        overrides,
        problems,
        detection,
        down,
        readiness,
        backups,
        Optional.of(verdict));
  }

  /** Every resource of the tree, parents before children. */
  public List<ResourceStatus> allResources() {
    return resources.stream().flatMap(r -> r.all().stream()).toList();
  }

  /** The resource of that name. The name of an instance or a cloned resource finds the clone. */
  public Optional<ResourceStatus> resource(ResourceId id) {
    List<ResourceStatus> all = allResources();
    return Stream.of(id.value(), id.base())
        .flatMap(name -> all.stream().filter(r -> r.id().value().equals(name)))
        .findFirst()
        .or(() ->
            all.stream()
                .filter(r -> r.instances().stream().anyMatch(i -> i.id().base().equals(id.base())))
                .findFirst());
  }

  /** The resources that run a VM. */
  public List<ResourceStatus> vms() {
    return allResources().stream().filter(resource -> resource.vm().isPresent()).toList();
  }

  /** The nodes that are no witnesses. */
  public List<NodeName> servers() {
    return nodes.stream().map(NodeStatus::name).filter(node -> !witnesses.contains(node)).toList();
  }

  public List<NodeName> onlineServers() {
    return servers().stream()
        .filter(name -> node(name).orElseThrow().standing() == Standing.MEMBER)
        .toList();
  }

  /** The node of that name. */
  public Optional<NodeStatus> node(NodeName name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
  }

  public List<StatusProblem> errors() {
    return problems.stream().filter(problem -> problem.severity() == Severity.ERROR).toList();
  }

  /** Whether an online node runs an older daemon than another one, or than it has installed. */
  public boolean midUpgrade() {
    List<NodeStatus> online = nodes.stream().filter(n -> n.standing() == Standing.MEMBER).toList();
    return online.stream().anyMatch(node -> node.installed().isPresent())
        || online.stream().map(NodeStatus::version).distinct().count() > 1;
  }

  /**
   * The state of the quorum.
   *
   * @param held whether the answering node is in a partition with quorum
   * @param votes the votes in the answering node's partition
   * @param needed the votes required for quorum
   * @param total the votes of all nodes
   * @param reason one sentence that explains the state
   * @param takeover present without quorum, if {@code takeover-window} applies to a volume
   * @param tieBreakerSuspended whether two servers currently do without their witness or fence disk
   */
  public record QuorumStatus(
      boolean held,
      int votes,
      int needed,
      int total,
      String reason,
      Optional<Waiting> waiting,
      Optional<TakeoverStatus> takeover,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> tieBreakerSuspended) {
    public QuorumStatus(
        boolean held, int votes, int needed, int total, String reason, Optional<Waiting> waiting) {
      this(held, votes, needed, total, reason, waiting, Optional.empty(), Optional.empty());
    }

    /** True only if the daemon reports a suspension. */
    public boolean suspendsTieBreaker() {
      return tieBreakerSuspended.orElse(false);
    }
  }

  /**
   * Describes a wait for quorum.
   *
   * @param nodes the missing nodes
   * @param since when the wait began (UTC)
   * @param text what is waited for, one sentence
   * @param problem the same information with its code and typed fixes
   * @param lostPeer the other one of two servers, if this node has lost it and is going to fence it
   */
  public record Waiting(
      List<NodeName> nodes,
      Instant since,
      String text,
      Optional<StatusProblem> problem,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<NodeName> lostPeer) {
    public Waiting {
      nodes = List.copyOf(nodes);
    }

    public Waiting(
        List<NodeName> nodes, Instant since, String text, Optional<StatusProblem> problem) {
      this(nodes, since, text, problem, Optional.empty());
    }

    /** How to end the wait: alternatives, the best one first. */
    public List<Fix> fixes() {
      return problem.map(StatusProblem::fixes).orElse(List.of());
    }
  }

  /**
   * A service that should run and does not, as far as the answering node knows.
   *
   * @param service a primitive resource
   * @param since when it went down (UTC)
   * @param node where it last ran
   * @param needsAction whether it is expected to stay down until an administrator acts
   * @param frozen true if it still runs but cannot write
   */
  public record DownService(
      ResourceId service,
      Optional<Instant> since,
      Optional<NodeName> node,
      boolean needsAction,
      Optional<Boolean> frozen,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> unreachable) {
    public DownService(
        ResourceId service, Optional<Instant> since, Optional<NodeName> node, boolean needsAction) {
      this(service, since, node, needsAction, Optional.empty(), Optional.empty());
    }

    public String text() {
      if (unreachable.orElse(false)) {
        return service
            + " is unreachable"
            + node.map(on -> " (no uplink on " + on + ")").orElse("");
      }
      if (frozen.orElse(false)) {
        return service
            + " is frozen"
            + node.map(on -> " on " + on).orElse("")
            + " and cannot write";
      }
      return service + " is down" + node.map(last -> " (last ran on " + last + ")").orElse("");
    }
  }

  /** The latest configuration change. */
  public record LastChange(Instant at, String author, String reason) {}
}
