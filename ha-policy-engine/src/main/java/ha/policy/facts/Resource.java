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
 * A resource during one decision: a primitive or one instance of it, a group or one instance of it,
 * or a clone. Filled phase by phase; see {@link ha.policy.Scheduler}.
 */
public final class Resource {
  /** What kind of thing it is. */
  public enum Variant {
    PRIMITIVE,
    GROUP,
    CLONE,
    BUNDLE
  }

  /** What must be so before the resource may start. */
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

  /** What its agent is given on every node; null until asked for, or where that differs. */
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

  /** Instances, or members, start one after the other. */
  public boolean ordered;

  /** Of a group: its members share one node, and the first decides which. */
  public boolean together;

  public boolean promotable;

  // remote nodes, guests and containers
  /** Of a connection: the node that is reached through it. */
  public Optional<Node> remoteNode = Optional.empty();

  /** The container in which it lives. */
  public Optional<Resource> container = Optional.empty();

  /** What lives in it, connections included. */
  public List<Resource> fillers = List.of();

  /** It may run on remote nodes, though it holds a guest. */
  public boolean anyHost;

  /** Why it stops and starts again for what lives in it; empty where it need not. */
  public Optional<String> restartReason = Optional.empty();

  /** Where something failed that lives in it: it may be there, whatever is known. */
  public List<Node> fillerFailedOn = List.of();

  // what history says
  public Role role = Role.STOPPED;
  public final List<Node> active = new ArrayList<>();
  public final Set<Node> known = new LinkedHashSet<>();
  public final List<Node> dangling = new ArrayList<>();
  public final Map<Node, String> historyIds = new TreeMap<>((a, b) -> a.index - b.index);
  public @Nullable Node partialSource;
  public @Nullable Node partialTarget;

  /** The source has done its half of the migration. */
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

  /** What history says of the nodes. */
  public final Scores scores;

  /** The role to come, as far as it follows from that and from the operator's wishes. */
  public Optional<NextRole> next = Optional.empty();

  /** Options of the operations that were asked for. */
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

  /** Whether it is several of one kind: a clone or a bundle. */
  public boolean isMultiple() {
    return isClone() || isBundle();
  }

  /** The instances of a clone, the containers of a bundle. */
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

  /** The connection to a remote node, not to a guest. */
  boolean isRemoteConnection() {
    return isConnection() && container.isEmpty();
  }

  /** Whether it is a part of a bundle itself, and not of that one's child. */
  public boolean inBundle() {
    return parent != null && parent.isBundle();
  }

  /** The guest that this container holds. */
  public Optional<Node> guest() {
    return fillers.isEmpty()
        ? Optional.empty()
        : fillers.stream().flatMap(filler -> filler.remoteNode.stream()).findFirst();
  }

  /** The container with which it comes and goes; what runs in a guest follows that. */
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
   * This container stops and starts again because something in it failed on the node. The first
   * reason stays. The connection into a bundle's container need not be where that is.
   */
  void restartFor(Resource filler, Node node, String why) {
    restartReason = restartReason.or(() -> Optional.of(why));
    if (!filler.inBundle() && !fillerFailedOn.contains(node)) {
      fillerFailedOn = new ArrayList<>(fillerFailedOn);
      fillerFailedOn.add(node);
    }
  }

  /** The outermost resource that this is a part of; a bundle's parts stand for themselves. */
  public Resource top() {
    Resource top = this;
    while (top.parent != null && !top.parent.isBundle()) {
      top = top.parent;
    }
    return top;
  }

  /** Where instances are alike, what holds for one on a node holds for all: for their clone. */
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

  /** What it is once it has started: of what can be promoted, unpromoted. */
  public Role startedRole() {
    return inPromotable() ? Role.UNPROMOTED : Role.STARTED;
  }

  /** Whether this is, or is part of, an instance of a clone whose instances are alike. */
  public boolean inAnonymousClone() {
    return cloneOf().map(c -> !c.unique).orElse(false);
  }

  /** The name without instance number where instances are alike. */
  public ResourceId base() {
    return clone.isPresent() && !unique ? plainId : id;
  }

  /** The name for reasons. It has no instance number, because numbers change between plans. */
  public String label() {
    return base().equals(id) ? id.value() : "this instance of " + base();
  }

  /** Whether a rule decides on what its agent is given, so that it differs between nodes. */
  public boolean hasRuledParameters() {
    for (Resource level = this; level != null; level = level.parent) {
      if (AttributeSets.haveRules(level.definition.parameters())) {
        return true;
      }
    }
    return false;
  }

  /**
   * What its agent is given on a node, as far as that is defined.
   *
   * @param rules what they see where no node is looked at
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
   * The node it is active on; of several the source of a migration, else the first. What needs no
   * fencing is looked for where nothing is fenced first.
   */
  public @Nullable Node current() {
    if (partialSource != null && active.contains(partialSource)) {
      return partialSource;
    }
    return firstActive();
  }

  /** The same where no migration is continued. */
  public @Nullable Node firstActive() {
    List<Node> counting = countsAsActive();
    return counting.isEmpty() ? null : counting.getFirst();
  }

  /** Whether it runs only where what may hold it elsewhere can be fenced. */
  public boolean needsFencing() {
    return requires == Requires.FENCING || requires == Requires.UNFENCING;
  }

  /** Whether it has failed, or a part of it. */
  public boolean anyFailed() {
    return primitives().stream().anyMatch(p -> p.failed);
  }

  /** The nodes on which being active matters; where fencing takes care of it, it may not. */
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

  /** The greatest role that it, or a part of it, has now. */
  public Role currentRole() {
    return isPrimitive()
        ? role
        : children.stream().map(Resource::currentRole).max(Role::compareTo).orElse(Role.STOPPED);
  }

  /** Decides the role to come. */
  void setNextRole(Role role, Reason why) {
    next = Optional.of(new NextRole(role, why));
  }

  boolean isToStop() {
    return next.isPresent() && next.get().role() == Role.STOPPED;
  }

  /** Nobody wants this instance, nor anything in it. */
  void makeOrphan() {
    orphan = true;
    primitives().forEach(primitive -> primitive.orphan = true);
  }

  /** It has failed in a way that only a stop makes up for. */
  void failAndStop() {
    failed = true;
    stopNeeded = true;
  }

  /** Nothing is done to it until somebody has seen to it. */
  void block(String why) {
    managed = false;
    blocked = true;
    blockReason = why;
  }

  public Reason whyBlocked() {
    return Reason.of("blocked", this + " is blocked: " + blockReason);
  }

  /** Every primitive in it, in the order written. */
  public List<Resource> primitives() {
    if (isPrimitive()) {
      return List.of(this);
    }
    List<Resource> all = new ArrayList<>(children.size());
    addPrimitives(all);
    return all;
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
