package ha.policy.facts;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.AgentTrait;
import ha.model.history.OperationOutcome;
import ha.model.plan.FencingProblems.FencingNotConfigured;
import ha.model.plan.Reason;
import ha.model.plan.ResourceProblems.MultipleActive;
import ha.model.plan.ResourceProblems.ResourceMultipleActive;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.OperationRecord.Status;
import ha.model.snapshot.Standing;
import ha.policy.options.OptionValues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Phase: derives resource locations and failures from the nodes' operation histories. */
public final class HistoryReader {
  /**
   * Node attribute that marks a history as written by Pacemaker, so that Pacemaker's semantics
   * apply. The value is the node's position in the reading order, which determines how anonymous
   * clone instances are numbered. Other histories are read in node order.
   */
  public static final String PACEMAKER_HISTORY = "#pacemaker-history";

  /** The name of that attribute in older saved situations. */
  private static final String FORMER_NAME = "#position";

  /**
   * Node attribute: the history keeps the latest result of each operation. Without it, any
   * non-recurring operation replaces the previous one.
   */
  public static final String ALL_KEPT = "#history-of-each-operation";

  private final DecisionFacts facts;
  private final InstanceResolver instances;
  private final List<Runnable> readLast = new ArrayList<>();

  private HistoryReader(DecisionFacts facts) {
    this.facts = facts;
    this.instances = new InstanceResolver(facts);
  }

  public static void read(DecisionFacts facts) {
    HistoryReader reader = new HistoryReader(facts);
    List<Node> nodes = new ArrayList<>(facts.nodes);
    nodes.sort((a, b) -> Integer.compare(position(a), position(b)));
    RemoteStatus.unseen(facts);
    Set<Node> read = new HashSet<>();
    for (Node node : nodes) {
      boolean mayHold = facts.options.fencing() && node.standing != Standing.FENCED;
      if (node.online || (mayHold && !node.remote())) {
        reader.node(node);
        read.add(node);
      }
    }
    reader.instances.linkForgotten();
    reader.reached(nodes, read);
    for (Node node : nodes) {
      boolean mayHold =
          node.standing == Standing.LOST
              || (facts.options.fencing() && node.standing != Standing.FENCED);
      if (!read.add(node)) {
        continue;
      }
      if (node.remote()) {
        RemoteStatus.judge(facts, node);
      }
      if (mayHold) {
        reader.node(node);
      } else if (node.remote()) {
        NodeStateReader.forgetEarlierActivation(facts, node);
      }
    }
    reader.readLast.forEach(Runnable::run);
    leaveAlone(facts);
  }

  /** Makes all resources unmanaged if fencing is required but no fence device exists. */
  private static void leaveAlone(DecisionFacts facts) {
    if (!facts.options.fencing()
        || facts.haveFenceDevice
        || facts.all.stream().noneMatch(Resource::needsFencing)) {
      return;
    }
    facts.nothingToFenceWith = true;
    facts.all.forEach(r -> r.managed = false);
    facts.error(null, null, new FencingNotConfigured());
  }

  /** Reads the history of each remote or guest node once its connection is known to be up. */
  private void reached(List<Node> nodes, Set<Node> read) {
    boolean more = true;
    while (more) {
      more = false;
      for (Node node : nodes) {
        if (node.remote() && RemoteStatus.reached(facts, node) && read.add(node)) {
          RemoteStatus.judge(facts, node);
          node(node);
          more = true;
        }
      }
    }
  }

  private void node(Node node) {
    Map<ResourceId, List<OperationRecord>> byResource = new LinkedHashMap<>();
    for (OperationRecord op : node.history()) {
      byResource.computeIfAbsent(op.resource(), k -> new ArrayList<>()).add(op);
    }
    for (Map.Entry<ResourceId, List<OperationRecord>> entry : byResource.entrySet()) {
      List<OperationRecord> operations = entry.getValue();
      operations.sort(HistoryReader::byAge);
      if ((isDoubtfulReplica(operations) || isDoubtful(node, entry.getKey(), operations))
          && !isPacemakers(node.attributes)) {
        readLast.add(() -> resource(node, entry.getKey(), operations));
      } else {
        resource(node, entry.getKey(), operations);
      }
    }
  }

  /**
   * Whether only a failed probe suggests a DRBD replica. It must not take the clone instance of a
   * real replica, which would then be stopped as a surplus instance, together with its VM.
   */
  private static boolean isDoubtfulReplica(List<OperationRecord> operations) {
    OperationRecord first = operations.getFirst();
    return first.key().probes()
        && OperationOutcome.of(first) == OperationOutcome.FAILED
        && first.agent().has(AgentTrait.DRBD)
        && operations.stream().noneMatch(op -> op.operation().equals("start"));
  }

  private boolean isDoubtful(Node node, ResourceId id, List<OperationRecord> operations) {
    return SecondCopies.isOn(facts, id, node) || isDoubtfulVm(operations);
  }

  /** Whether only a probe that failed or had no answer suggests a copy of a VM. */
  private static boolean isDoubtfulVm(List<OperationRecord> operations) {
    OperationRecord first = operations.getFirst();
    return first.key().probes()
        && first.agent().has(AgentTrait.VIRTUAL_MACHINE)
        && operations.stream().skip(1).allMatch(op -> op.operation().equals("stop"))
        && (first.status() == Status.TIMED_OUT
            || first.status() == Status.UNKNOWN
            || OperationOutcome.of(first) == OperationOutcome.FAILED);
  }

  /**
   * Whether a stop or a fence on this node alone resolves a doubtful probe (safety rule S6), so
   * that the VM can keep running on its own node (S16).
   */
  private static boolean isSpare(Resource r, Node node, OnFail onFail) {
    return r.managed
        && !r.failed
        && r.cloneOf().isEmpty()
        && (r.multipleActive == MultipleActive.STOP_START
            || r.multipleActive == MultipleActive.STOP_UNEXPECTED)
        && r.active.stream().anyMatch(Node::sound)
        && !r.active.contains(node)
        && r.partialTarget != node
        && !node.maintenance
        && !isPacemakers(node.attributes)
        && (onFail == OnFail.RESTART || onFail == OnFail.FENCE)
        && (r.needsFencing() || (onFail == OnFail.RESTART && node.sound()));
  }

  private static @Nullable String positionByPacemaker(Map<String, String> attributes) {
    String position = attributes.get(PACEMAKER_HISTORY);
    return position == null ? attributes.get(FORMER_NAME) : position;
  }

  /** Whether Pacemaker wrote the history of the node with these attributes. */
  public static boolean isPacemakers(Map<String, String> attributes) {
    return positionByPacemaker(attributes) != null;
  }

  private static int position(Node node) {
    return OptionValues.score(positionByPacemaker(node.attributes), node.index);
  }

  /** Sorts by call ID, with pending operations last. */
  private static int byAge(OperationRecord a, OperationRecord b) {
    int order = Integer.compare(call(a), call(b));
    return order == 0 ? changed(a).compareTo(changed(b)) : order;
  }

  private static int call(OperationRecord op) {
    return op.callId() < 0 ? Integer.MAX_VALUE : op.callId();
  }

  private static Instant changed(OperationRecord op) {
    return op.lastChange().orElse(Instant.EPOCH);
  }

  private void resource(Node node, ResourceId id, List<OperationRecord> operations) {
    Resource r = instances.named(node, id, operations.getFirst());
    facts.histories.add(
        new DecisionFacts.History(
            r,
            node,
            operations.getLast().agent(),
            RecurringOperations.sinceLastActivation(operations)));
    Role saved = r.role;
    OperationResults reader = new OperationResults(facts, r, node, operations);
    reader.readAll();
    Optional<Role> role = reader.role();
    if (role.map(Role::isActive).orElse(false)) {
      r.historyIds.put(node, id.value());
    } else {
      r.historyIds.putIfAbsent(node, id.value());
    }
    if (role.isPresent()) {
      known(r, node);
    }
    RecurringOperations.read(facts, r, node, operations, reader::expired);
    settle(r, node, role.orElse(Role.STOPPED), reader, isDoubtful(node, id, operations));
    r.targetRole.ifPresent(target -> {
      boolean limits = target == Role.STOPPED || target == Role.UNPROMOTED;
      if (limits && r.next.map(next -> target.compareTo(next.role()) < 0).orElse(true)) {
        r.setNextRole(
            target,
            Reason.of(
                "target-role",
                "the target-role of "
                    + r.base()
                    + " is "
                    + target.name().toLowerCase(Locale.ROOT)));
      }
    });
    if (saved.compareTo(r.role) > 0) {
      r.role = saved;
    }
    if (!r.role.isActive() && !r.active.isEmpty()) {
      r.role = r.startedRole();
    }
  }

  private static void known(Resource r, Node node) {
    r.known.add(node);
    if (!r.unique) {
      for (Resource up = r.parent; up != null; up = up.parent) {
        up.known.add(node);
      }
    }
  }

  private void settle(Resource r, Node node, Role role, OperationResults reader, boolean doubtful) {
    r.role = role;
    boolean active = role.isActive();
    if (active && !node.online) {
      boolean ours = !node.maintenance && r.managed;
      boolean guest = node.kind == Node.Kind.GUEST;
      if (ours && node.standing != Standing.FENCED && (facts.options.fencing() || guest)) {
        boolean failedConnection = node.connection.map(c -> c.failed).orElse(false);
        if (node.kind == Node.Kind.REMOTE && !failedConnection) {
          node.unseen = true;
        }
        if (guest) {
          r.failAndStop();
        }
        facts.mustFence(node, r + " may still be running on that node");
      }
    }
    if (!active && reader.danglingMigration()) {
      r.dangling.add(node);
    }
    // A probe that finds a second copy has not failed.
    OnFail onFail =
        r.secondCopies.contains(node) ? reader.onFail().or(OnFail.RESTART) : reader.onFail();
    if (active && doubtful && isSpare(r, node, onFail)) {
      r.doubtful.add(node);
      active = false;
    }
    if (!active) {
      FailureReaction.whenStopped(facts, r, node, reader);
      return;
    }
    FailureReaction.whenActive(facts, r, node, reader);
    activeOn(facts, r, node);
  }

  /** Records the resource as active on the node, and applies the multiple-active policy. */
  static void activeOn(DecisionFacts facts, Resource r, Node node) {
    if (r.active.contains(node)) {
      return;
    }
    r.active.add(node);
    node.active.add(r);
    if (node.maintenance) {
      r.managed = false;
      r.maintenance = true;
    }
    if (!r.managed) {
      pinUnmanaged(r, node);
    } else if (r.active.size() > 1 && !isOnlyMigrating(r)) {
      multiplyActive(facts, r);
    }
    for (Resource up = r.parent; up != null; up = up.parent) {
      if (!up.active.contains(node)) {
        up.active.add(node);
      }
    }
  }

  /** Between the two halves of a live migration, one copy counts as active on both nodes. */
  private static boolean isOnlyMigrating(Resource r) {
    return r.partialSent
        && r.active.stream().allMatch(node -> node == r.partialSource || node == r.partialTarget);
  }

  static void pinUnmanaged(Resource r, Node node) {
    r.scores.add(
        node.index,
        Scores.INFINITY,
        Reason.of("unmanaged", r.base() + " is unmanaged and stays on " + node));
  }

  private static void multiplyActive(DecisionFacts facts, Resource r) {
    List<NodeName> nodes = r.active.stream().map(node -> node.name).toList();
    facts.error(r, null, new ResourceMultipleActive(r.id, nodes, r.multipleActive));
    switch (r.multipleActive) {
      case STOP_START, STOP_UNEXPECTED -> {}
      case STOP_ONLY ->
          r.scores.forbidAll(Reason.of("multiple-active", r + " was active on more than one node"));
      case BLOCK -> {
        List<Resource> blocked =
            r.parent != null
                    && r.parent.isGroup()
                    && r.parent.multipleActive == MultipleActive.BLOCK
                ? r.parent.children
                : List.of(r);
        for (Resource member : blocked) {
          member.block(r + " is active on more than one node");
        }
      }
    }
  }
}
