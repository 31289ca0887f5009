package ha.policy.facts;

import ha.model.FixedMap;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.AgentRef;
import ha.model.definition.Definitions;
import ha.model.definition.OperationDefinition;
import ha.model.definition.ResourceDefinition;
import ha.model.definition.SourcePosition;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems.MultipleActive;
import ha.model.vm.VmOperation.VmMigration;
import ha.policy.options.AttributeSets;
import ha.policy.options.RuleContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A resource during one scheduler run: a primitive or one instance of it, a group or one instance
 * of it, or a clone. Filled phase by phase; see {@link ha.policy.Scheduler}.
 */
public final class Resource {
  public enum Variant {
    PRIMITIVE,
    GROUP,
    CLONE,
    BUNDLE
  }

  /** The precondition for starting the resource. */
  public enum Requires {
    NOTHING,
    QUORUM,
    FENCING,
    UNFENCING
  }

  // identity
  public final int index;
  public final ResourceId id;
  public final Variant variant;
  public final ResourceDefinition definition;
  public final @Nullable Resource parent;
  public final List<Resource> children = new ArrayList<>();

  /** The name without instance number. */
  public final ResourceId plainId;

  private final Optional<Resource> clone;

  /** Cached agent parameters. Null before first use, or if they can differ between nodes. */
  private @Nullable SortedMap<String, String> parameters;

  /** Instance number within a clone, else −1. */
  public int instance = -1;

  // options
  public Map<String, String> options = Map.of();
  public int priority;
  public int stickiness;
  public boolean managed = true;
  public boolean maintenance;
  public boolean critical = true;
  public boolean notify;
  public boolean unique = true;
  public boolean orphan;

  /** For a removed resource: the last configuration that defined it, if that is known. */
  public Optional<Definitions> removedFrom = Optional.empty();

  public boolean liveMigration;
  public Requires requires = Requires.FENCING;
  public MultipleActive multipleActive = MultipleActive.STOP_START;
  public int migrationThreshold = Scores.INFINITY;
  public Duration failureTimeout = Duration.ZERO;
  public Optional<Role> targetRole = Optional.empty();
  public final Map<String, Long> utilization = new TreeMap<>();

  // options of a clone or group
  public CloneLimits limits = CloneLimits.NONE;
  public boolean interleave;

  /** True if instances or members start sequentially. */
  public boolean ordered;

  /** For a group: all members run on the node of the first member. */
  public boolean together;

  public boolean promotable;

  // remote nodes, guests and containers
  /** For a connection: the node that it connects to. */
  public Optional<Node> remoteNode = Optional.empty();

  /** The container that this resource runs in. */
  public Optional<Resource> container = Optional.empty();

  /** The resources in this container, including connections. */
  public List<Resource> fillers = List.of();

  /** True if it may run on remote nodes although it contains a guest node. */
  public boolean anyHost;

  /** Present if this container must restart because a resource in it failed. */
  public Optional<String> restartReason = Optional.empty();

  /** Nodes where a contained resource failed. The container may run there despite its history. */
  public List<Node> fillerFailedOn = List.of();

  // state derived from the history
  public Role role = Role.STOPPED;
  public final List<Node> active = new ArrayList<>();
  public final Set<Node> known = new LinkedHashSet<>();
  public final List<Node> dangling = new ArrayList<>();

  /** The nodes that may have a useless copy of this resource, while it runs on another node. */
  public final List<Node> doubtful = new ArrayList<>(0);

  /**
   * The nodes on which it runs although the cluster has not started it; see {@link SecondCopies}.
   */
  public final List<Node> secondCopies = new ArrayList<>(0);

  public final Map<Node, String> historyIds = new TreeMap<>((a, b) -> a.index - b.index);
  public @Nullable Node partialSource;
  public @Nullable Node partialTarget;

  /** True if the source node has completed migrate_to. */
  public boolean partialSent;

  public @Nullable Node pendingStart;
  public @Nullable Node pendingNode;
  public boolean failed;
  public boolean stopNeeded;
  public boolean demoteNeeded;
  public boolean failureIgnored;
  public boolean blocked;

  /** Why it is left as it is because of a migration; see {@link MigrationHolds}. */
  public @Nullable Reason held;

  /** The running migration for which this VM is held. */
  public @Nullable VmMigration heldFor;

  /** The next operation of that migration, once the VM has been sent. */
  public @Nullable String finishingStep;

  public @Nullable String blockReason;

  /** The node scores that follow from the history. */
  public final Scores scores;

  /** The next role, if the history or the configuration already determines it. */
  public Optional<NextRole> next = Optional.empty();

  /** A cache of the operations' options. */
  public final IdentityHashMap<OperationDefinition, Map<String, String>> operationOptions =
      new IdentityHashMap<>(2);

  public Resource(
      int index,
      ResourceId id,
      Variant variant,
      ResourceDefinition definition,
      @Nullable Resource parent,
      int nodes) {
    this.index = index;
    this.id = id;
    this.variant = variant;
    this.definition = definition;
    this.parent = parent;
    this.plainId = id.value().equals(id.base()) ? id : new ResourceId(id.base());
    this.clone =
        parent == null ? Optional.empty() : parent.isClone() ? Optional.of(parent) : parent.clone;
    this.scores = new Scores(nodes);
  }

  public boolean isPrimitive() {
    return variant == Variant.PRIMITIVE;
  }

  public boolean isGroup() {
    return variant == Variant.GROUP;
  }

  public boolean isClone() {
    return variant == Variant.CLONE;
  }

  public boolean isBundle() {
    return variant == Variant.BUNDLE;
  }

  /** Whether this is a clone or a bundle. */
  public boolean isMultiple() {
    return isClone() || isBundle();
  }

  /** The instances of a clone, or the containers of a bundle. */
  public List<Resource> copies() {
    return isBundle() ? children.stream().filter(c -> c.instance >= 0).toList() : children;
  }

  /** The agent of a primitive. */
  public AgentRef agent() {
    return ((ResourceDefinition.Primitive) definition).agent();
  }

  public boolean isFenceDevice() {
    return isPrimitive() && agent().standard().equals("fence");
  }

  public boolean isConnection() {
    return remoteNode.isPresent();
  }

  /** Whether this connects to a remote node rather than a guest. */
  boolean isRemoteConnection() {
    return isConnection() && container.isEmpty();
  }

  /** Whether the direct parent is a bundle. */
  public boolean inBundle() {
    return parent != null && parent.isBundle();
  }

  /** The guest node in this container. */
  public Optional<Node> guest() {
    return fillers.isEmpty()
        ? Optional.empty()
        : fillers.stream().flatMap(filler -> filler.remoteNode.stream()).findFirst();
  }

  /** The container that it starts and stops with. Resources in a guest follow the guest instead. */
  public Optional<Resource> followedContainer() {
    return container.filter(c -> isConnection() || c.guest().isEmpty());
  }

  void liveIn(Resource holder) {
    if (container.isEmpty() || container.get() != holder) {
      container.ifPresent(former -> former.fillers.remove(this));
      container = Optional.of(holder);
      holder.fillers = new ArrayList<>(holder.fillers);
      holder.fillers.add(this);
    }
  }

  /**
   * Marks this container for restart because a resource in it failed on the node. Keeps the first
   * reason. A bundle's connection may run on a different node than its container.
   */
  void restartFor(Resource filler, Node node, String why) {
    restartReason = restartReason.or(() -> Optional.of(why));
    if (!filler.inBundle() && !fillerFailedOn.contains(node)) {
      fillerFailedOn = new ArrayList<>(fillerFailedOn);
      fillerFailedOn.add(node);
    }
  }

  /** The top-level ancestor. The parts of a bundle are treated as top-level. */
  public Resource top() {
    Resource top = this;
    while (top.parent != null && !top.parent.isBundle()) {
      top = top.parent;
    }
    return top;
  }

  /** The clone if this is an anonymous instance, since a per-node fact applies to all instances. */
  public Resource orAnonymousClone() {
    return unique ? this : top();
  }

  /** The clone that this is an instance of, or part of an instance of. */
  public Optional<Resource> cloneOf() {
    return clone;
  }

  /** Whether this is, or is part of, an instance of a promotable clone. */
  public boolean inPromotable() {
    return cloneOf().map(c -> c.promotable).orElse(false);
  }

  /** The role after a start: unpromoted if promotable, otherwise started. */
  public Role startedRole() {
    return inPromotable() ? Role.UNPROMOTED : Role.STARTED;
  }

  /** Whether this is, or is part of, an instance of an anonymous clone. */
  public boolean inAnonymousClone() {
    return cloneOf().map(c -> !c.unique).orElse(false);
  }

  /** The name, without the instance number if the clone is anonymous. */
  public ResourceId base() {
    return clone.isPresent() && !unique ? plainId : id;
  }

  /** The name for reasons. It has no instance number, because numbers change between plans. */
  public String label() {
    return base().equals(id) ? id.value() : "this instance of " + base();
  }

  /** Whether the agent parameters depend on rules and can therefore differ between nodes. */
  public boolean hasRuledParameters() {
    for (Resource level = this; level != null; level = level.parent) {
      if (AttributeSets.haveRules(level.definition.parameters())) {
        return true;
      }
    }
    return false;
  }

  /**
   * The configured agent parameters on a node.
   *
   * @param rules the rule context without node attributes
   */
  public SortedMap<String, String> parameters(RuleContext rules, @Nullable Node node) {
    if (parameters != null) {
      return parameters;
    }
    boolean ruled = hasRuledParameters();
    RuleContext context = ruled && node != null ? rules.onNode(node.attributes) : rules;
    SortedMap<String, String> values = new TreeMap<>();
    for (Resource level = this; level != null; level = level.parent) {
      AttributeSets.addMissing(values, level.definition.parameters(), context);
    }
    SortedMap<String, String> fixed = FixedMap.copyOf(values);
    parameters = ruled ? null : fixed;
    return fixed;
  }

  public SourcePosition position() {
    return definition.position();
  }

  /**
   * The node on which the resource is active. If there are several, returns the migration source or
   * else the first. A resource that requires no fencing prefers nodes that are online and clean.
   */
  public @Nullable Node current() {
    if (partialSource != null && active.contains(partialSource)) {
      return partialSource;
    }
    return firstActive();
  }

  /** Like {@link #current}, but ignores a migration in progress. */
  public @Nullable Node firstActive() {
    List<Node> counting = countsAsActive();
    return counting.isEmpty() ? null : counting.getFirst();
  }

  /** Whether nodes that may still run the resource must be fenced before it starts. */
  public boolean needsFencing() {
    return requires == Requires.FENCING || requires == Requires.UNFENCING;
  }

  /** Whether this resource or any descendant has failed. */
  public boolean anyFailed() {
    return primitives().stream().anyMatch(p -> p.failed);
  }

  /** The active nodes. If it requires no fencing, only those online and clean, if any are. */
  public List<Node> countsAsActive() {
    if (active.size() < 2 || needsFencing()) {
      return active;
    }
    List<Node> sound = new ArrayList<>(active.size());
    for (Node node : active) {
      if (node.sound()) {
        sound.add(node);
      }
    }
    return sound.isEmpty() ? active : sound;
  }

  /** Whether it, or any part, is active. */
  public boolean isActive() {
    return isPrimitive() ? !active.isEmpty() : children.stream().anyMatch(Resource::isActive);
  }

  /** The highest current role of this resource or its descendants. */
  public Role currentRole() {
    return isPrimitive()
        ? role
        : children.stream().map(Resource::currentRole).max(Role::compareTo).orElse(Role.STOPPED);
  }

  void setNextRole(Role role, Reason why) {
    next = Optional.of(new NextRole(role, why));
  }

  boolean isToStop() {
    return next.isPresent() && next.get().role() == Role.STOPPED;
  }

  /** Marks this resource and its primitives as orphans. */
  void makeOrphan() {
    orphan = true;
    primitives().forEach(primitive -> primitive.orphan = true);
  }

  /** Marks a failure that requires a stop. */
  void failAndStop() {
    failed = true;
    stopNeeded = true;
  }

  /** Prevents all actions on the resource until an administrator intervenes. */
  void block(String why) {
    managed = false;
    blocked = true;
    blockReason = why;
  }

  public Reason whyBlocked() {
    return Reason.of("blocked", this + " is blocked: " + blockReason);
  }

  /** All primitives in this resource, in configuration order. */
  public List<Resource> primitives() {
    if (isPrimitive()) {
      return List.of(this);
    }
    List<Resource> all = new ArrayList<>(children.size());
    addPrimitives(all);
    return List.copyOf(all);
  }

  private void addPrimitives(List<Resource> all) {
    for (Resource child : children) {
      if (child.isPrimitive()) {
        all.add(child);
      } else {
        child.addPrimitives(all);
      }
    }
  }

  /** The primitives by which this is started, stopped, promoted or demoted. */
  public List<Resource> acting(String operation) {
    if (!isBundle()) {
      return primitives();
    }
    if (operation.equals("promote") || operation.equals("demote")) {
      return children.stream()
          .filter(Resource::isClone)
          .flatMap(c -> c.primitives().stream())
          .toList();
    }
    return copies();
  }

  @Override
  public String toString() {
    return id.value();
  }
}
