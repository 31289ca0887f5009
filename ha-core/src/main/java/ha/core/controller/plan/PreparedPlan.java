package ha.core.controller.plan;

import ha.core.controller.state.ResultText;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.plan.Decision;
import ha.model.plan.Placement;
import ha.model.plan.Plan;
import ha.model.plan.PlannedAction;
import ha.model.plan.ResourceProblems.MigrationImpossible;
import ha.model.vm.VmOperation.MigrationPhase;
import ha.model.vm.VmOperation.VmMigration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** An immutable plan with lookup tables, which are built once on the planning thread. */
public final class PreparedPlan {
  private final Plan plan;
  private final String summary;
  private final int[][] successors;
  private final int[] predecessors;
  private final List<NodeName> nodes = new ArrayList<>();
  private final int[] place;
  private final Map<String, int[]> operations = new HashMap<>();
  private final Set<ResourceId> copied = new HashSet<>();
  private final Set<String> active = new HashSet<>();
  private final Set<String> stopped = new HashSet<>();
  private final int[] operationsOnStopped;
  private final SortedSet<NodeName> fenced = new TreeSet<>();
  private final List<VmMigration> migrations;
  private final boolean mayEnableMigration;
  private final Set<ResourceId> blocked = new HashSet<>();
  private final Set<ResourceId> awaitingMigration = new HashSet<>();

  public PreparedPlan(Plan plan) {
    this.plan = plan;
    this.summary = ResultText.describe(plan);
    int size = plan.actions().size();
    this.predecessors = new int[size];
    this.successors = successors(plan, predecessors);
    this.place = new int[size];
    Map<NodeName, Integer> numbers = new HashMap<>();
    Map<String, List<Integer>> found = new HashMap<>();
    for (int i = 0; i < size; i++) {
      place[i] = -1;
      if (plan.actions().get(i) instanceof PlannedAction.Fence f) {
        fenced.add(f.node());
      }
      if (plan.actions().get(i) instanceof PlannedAction.Operation o) {
        int node = numbers.computeIfAbsent(o.node(), this::number);
        place[i] = 2 * node + (isMonitor(o.operation()) ? 1 : 0);
        found.computeIfAbsent(o.resource().base(), _ -> new ArrayList<>()).add(i);
      }
    }
    found.forEach(
        (name, all) -> operations.put(name, all.stream().mapToInt(Integer::intValue).toArray()));
    for (Placement placement : plan.placement()) {
      if (!placement.resource().equals(placement.base())) {
        copied.add(placement.base());
      }
      (placement.role() == Role.STOPPED ? stopped : active).add(placement.resource().base());
    }
    this.mayEnableMigration =
        !nodes.isEmpty()
            && plan.problems().stream().anyMatch(p -> p.kind() instanceof MigrationImpossible);
    this.migrations = migrationsIn(plan);
    for (Decision decision : plan.decisions()) {
      if (decision.awaitsMigration()) {
        awaitingMigration.add(decision.base());
      } else if (decision.blocked()) {
        blocked.add(decision.base());
      }
    }
    this.operationsOnStopped =
        IntStream.range(0, size)
            .filter(i ->
                plan.actions().get(i) instanceof PlannedAction.Operation o
                    && leavesStopped(o.resource()))
            .toArray();
  }

  private int number(NodeName name) {
    nodes.add(name);
    return nodes.size() - 1;
  }

  private static int[][] successors(Plan plan, int[] predecessors) {
    int[] counts = new int[predecessors.length];
    for (Plan.Ordering ordering : plan.orders()) {
      predecessors[ordering.after()]++;
      counts[ordering.before()]++;
    }
    int[][] successors = new int[counts.length][];
    Arrays.setAll(successors, i -> new int[counts[i]]);
    for (Plan.Ordering ordering : plan.orders()) {
      int before = ordering.before();
      successors[before][successors[before].length - counts[before]--] = ordering.after();
    }
    return successors;
  }

  public Plan plan() {
    return plan;
  }

  /** A one-sentence summary of the changes. */
  public String summary() {
    return summary;
  }

  /** The direct successors of an action. */
  int[] successors(int action) {
    return successors[action];
  }

  /** The number of direct predecessors of each action. */
  int[] predecessors() {
    return predecessors.clone();
  }

  /** The nodes on which operations run. */
  public List<NodeName> nodes() {
    return nodes;
  }

  /**
   * For an operation, twice its node's index in {@link #nodes}, plus one for a monitor. Returns -1
   * for other actions.
   */
  public int place(int action) {
    return place[action];
  }

  /** Operations on a resource, or on any instance of it, in the plan's order. */
  public int[] operationsOn(ResourceId resource) {
    return operations.getOrDefault(resource.base(), new int[0]);
  }

  /** Whether a primitive, or any instance of it, is active after the plan. */
  public boolean leavesActive(ResourceId resource) {
    return active.contains(resource.base());
  }

  /** Whether a primitive, or any instance of it, is stopped after the plan. */
  public boolean leavesStopped(ResourceId resource) {
    return stopped.contains(resource.base());
  }

  /** The operations on resources for which {@link #leavesStopped} is true. */
  int[] operationsOnStopped() {
    return operationsOnStopped;
  }

  /** The nodes that the plan fences. */
  public SortedSet<NodeName> fenced() {
    return fenced;
  }

  /** Whether this names an anonymous clone, whose instances share one name on all nodes. */
  public boolean isOfCopies(ResourceId resource) {
    return copied.contains(resource);
  }

  /**
   * The name of an instance on its node. A node runs at most one instance of an anonymous clone, so
   * the scheduler's instance number is dropped.
   */
  public ResourceId nameOnNode(ResourceId instance) {
    ResourceId plain = new ResourceId(instance.base());
    return isOfCopies(plain) ? plain : instance;
  }

  public static boolean isMonitor(String operation) {
    return operation.equals("monitor");
  }

  /** The live migrations of a plan, as they are first recorded. */
  public static List<VmMigration> migrationsIn(Plan plan) {
    List<VmMigration> all = new ArrayList<>();
    for (PlannedAction action : plan.actions()) {
      if (action instanceof PlannedAction.Operation o) {
        migrationOf(o).ifPresent(all::add);
      }
    }
    return List.copyOf(all);
  }

  /** The migration whose VM this action sends, as it is first recorded. */
  public static Optional<VmMigration> migrationOf(PlannedAction.Operation action) {
    return action
        .migrationTarget()
        .filter(_ -> action.operation().equals("migrate_to"))
        .map(to ->
            new VmMigration(action.resource(), action.node(), to, MigrationPhase.QUEUED, true));
  }

  public List<VmMigration> migrations() {
    return migrations;
  }

  public boolean isBlocked(ResourceId resource) {
    return blocked.contains(resource);
  }

  /** See {@link Decision#awaitsMigration}. */
  public Set<ResourceId> awaitingMigration() {
    return Collections.unmodifiableSet(awaitingMigration);
  }

  /** Whether the plan's operations may repair the target of a migration that is impossible now. */
  public boolean mayEnableMigration() {
    return mayEnableMigration;
  }

  /**
   * The node's operations that wait for no other operation. Later plans contain the remaining ones.
   */
  public List<PlannedAction.Operation> firstOperations(NodeName node) {
    Transition transition = new Transition(this);
    List<PlannedAction.Operation> found = new ArrayList<>();
    boolean progressed = true;
    while (progressed) {
      progressed = false;
      for (int index : transition.ready().stream().toArray()) {
        switch (transition.action(index)) {
          // No plan remembers a notification, so it would block its operation in every new plan.
          case PlannedAction.Operation o when !o.operation().equals("notify") -> {
            transition.running(index);
            if (o.node().equals(node)) {
              found.add(o);
            }
          }
          case PlannedAction ignored -> {
            transition.done(index);
            progressed = true;
          }
        }
      }
    }
    return found;
  }
}
