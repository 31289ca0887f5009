package ha.policy.facts;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import ha.model.plan.Reason;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Snapshot;
import ha.policy.options.OptionValues;
import ha.policy.options.RuleContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The inputs of one scheduler run and the facts derived from them. */
public final class DecisionFacts {
  public final Definitions definitions;
  public final Snapshot snapshot;
  public final Instant now;
  public final ClusterOptions options;
  public final boolean quorate;

  /** By index, in the order of their names. */
  public final List<Node> nodes = new ArrayList<>();

  public final Map<NodeName, Node> nodesByName = new LinkedHashMap<>();

  /** Outermost resources in the order in which they are placed. */
  public final List<Resource> resources = new ArrayList<>();

  /** Every resource by index, parts included. */
  public final List<Resource> all = new ArrayList<>();

  /** The primitives in {@link #all}. */
  public final List<Resource> primitives = new ArrayList<>();

  /** Resources by their configured name. The name of a clone's child maps to the clone. */
  public final Map<String, Resource> byName = new LinkedHashMap<>();

  public final Bundles bundles = new Bundles();
  public final Set<Problem> problems = new LinkedHashSet<>();
  public boolean haveFenceDevice;

  /** True if fencing is required but there is no device. All resources are then unmanaged. */
  public boolean nothingToFenceWith;

  /** The active recurring operations, by {@code instance|operation|ms|node}. */
  public final Map<String, ActiveRecurring> recurring = new LinkedHashMap<>();

  /** The keys of active recurring operations that must be rescheduled. */
  public final Set<String> repeated = new HashSet<>();

  /** The histories and failures to delete. */
  public final List<Obsolete> obsolete = new ArrayList<>();

  public final FingerprintCache fingerprints = new FingerprintCache();

  /** The history of each resource on each node, in reading order. */
  public final List<History> histories = new ArrayList<>();

  final List<MigrationHolds.FailedSource> failedMigrations = new ArrayList<>();

  /** The rule context that has only the time. */
  public final RuleContext rules;

  /** True if a node must be unfenced (given disk access) before it may run resources. */
  public final boolean unfences;

  /**
   * The history of a resource on a node.
   *
   * @param agent the agent of the latest operation
   * @param life the operations since it last became active there, oldest first
   */
  public record History(Resource resource, Node node, AgentRef agent, List<OperationRecord> life) {}

  /** A resource whose failures, or whose whole history, must be deleted on a node. */
  public record Obsolete(Resource resource, Node node, boolean failuresOnly, Reason why) {}

  /**
   * A recurring operation on a node.
   *
   * @param begun true if it was requested but has no result yet
   */
  public record ActiveRecurring(
      Resource resource, String operation, Duration interval, Node node, boolean begun) {}

  public DecisionFacts(Definitions definitions, Snapshot snapshot, Instant now) {
    this.definitions = definitions;
    this.snapshot = snapshot;
    this.now = now;
    this.options = ClusterOptions.of(definitions, now);
    this.quorate = snapshot.quorate();
    this.rules = RuleContext.at(now);
    this.unfences = definitions.resources().values().stream().anyMatch(DecisionFacts::unfences);
  }

  /** The node attributes for a resource. In a guest, the resource can ask for the host's. */
  public Map<String, String> attributes(Resource r, Node node) {
    boolean ofHost = "host".equals(r.options.get(OptionNames.Resource.CONTAINER_ATTRIBUTE_TARGET));
    Optional<Resource> container = node.container();
    if (!ofHost || container.isEmpty()) {
      return node.attributes;
    }
    Node host = container.get().current();
    return host == null ? Map.of() : host.attributes;
  }

  public @Nullable Node node(NodeName name) {
    return nodesByName.get(name);
  }

  public Optional<Resource> named(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /** Resolves a name to resources. A tag or template resolves to all resources that use it. */
  public List<Resource> expand(ResourceId name) {
    Resource found = byName.get(name.value());
    return found == null ? expand(definitions.meantBy(name)) : List.of(found);
  }

  /** Resolves several names. */
  public List<Resource> expand(List<ResourceId> names) {
    List<Resource> found = new ArrayList<>();
    names.forEach(name -> found.addAll(expand(name)));
    return found;
  }

  /** One resource that provides or requires unfencing enables it for the whole cluster. */
  private static boolean unfences(ResourceDefinition r) {
    boolean does =
        r instanceof ResourceDefinition.Primitive p
            && p.agent().standard().equals("fence")
            && says(p, "provides");
    return does
        || says(r, OptionNames.Resource.REQUIRES)
        || r.parts().stream().anyMatch(DecisionFacts::unfences);
  }

  private static boolean says(ResourceDefinition r, String option) {
    return AttributeSet.says(r.options(), option, "unfencing");
  }

  /** Whether the cluster can currently fence the node. */
  public boolean canFence(Node node) {
    if (node.kind == Node.Kind.GUEST) {
      return canEnd(node);
    }
    boolean forgotten = node.remote() && node.connection.isEmpty();
    if (!options.fencing() || !haveFenceDevice || forgotten) {
      return false;
    }
    return quorate
        || options.quorumPolicy() == ClusterOptions.QuorumPolicy.IGNORE
        || node.online
        || OptionValues.flag(node.attributes, NodeStateReader.STILL_MEMBER, false);
  }

  /** A guest is fenced by stopping its container, so each host must be online or fenceable. */
  private boolean canEnd(Node guest) {
    return guest
        .container()
        .map(container -> container.active.stream().allMatch(host -> host.online || canFence(host)))
        .orElse(false);
  }

  /** Marks the node for fencing; for a guest, stops its container. Keeps the first reason. */
  public void mustFence(Node node, String why) {
    Resource container = node.container().orElse(null);
    if (container != null) {
      if (!container.failed && container.managed) {
        node.doubtful = true;
        container.failAndStop();
      }
    } else if (node.connection.map(connection -> connection.managed).orElse(true)) {
      node.doubtful |= node.remote();
      node.unclean = true;
      if (node.fenceReason == null) {
        node.fenceReason = why;
      }
    }
  }

  /** Marks the node for fencing because it became unreachable. */
  void lost(Node node) {
    boolean first = node.fenceReason == null;
    mustFence(node, "it is unreachable and did not shut down cleanly");
    node.lost |= first && node.fenceReason != null;
  }

  public void warn(@Nullable Resource r, @Nullable Node node, ProblemKind kind) {
    problem(Problem.Severity.WARNING, r, node, kind, Optional.empty());
  }

  public void error(@Nullable Resource r, @Nullable Node node, ProblemKind kind) {
    problem(Problem.Severity.ERROR, r, node, kind, Optional.empty());
  }

  /** Reports a problem with the time of the next automatic attempt. */
  public void problem(
      Problem.Severity severity,
      @Nullable Resource resource,
      @Nullable Node node,
      ProblemKind kind,
      Optional<Instant> nextAt) {
    problems.add(
        new Problem(
            severity,
            Optional.ofNullable(resource).map(r -> r.id),
            Optional.ofNullable(node).map(n -> n.name),
            kind,
            nextAt));
  }
}
