package ha.core.balance;

import static org.assertj.core.api.Assertions.assertThat;

import ha.jobs.BalanceGoal;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.policy.vms.VmLayout;
import ha.policy.vms.VmPlacer;
import ha.policy.vms.VmProblem;
import ha.policy.vms.VmProblem.Choice;
import ha.policy.vms.VmProblem.Claim;
import ha.policy.vms.VmProblem.Limit;
import ha.policy.vms.VmProblem.Step;
import ha.policy.vms.VmProblem.Vm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class VmBalancerTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final NodeName CAROL = new NodeName("carol");
  private static final int SEEDS = 300;
  private static final int ROUNDS = 40;
  private static final long CPUS = 16;

  @Test
  void afterAFailoverHalfOfTheVmsMigrate() {
    VmLayout layout = pair(64, 64, List.of(2, 2, 2, 2, 2, 2, 2, 2, 2, 2), List.of());
    assertThat(VmBalancer.choose(layout, goal(layout, Map.of(), false))).hasSize(5);
  }

  @Test
  void oneLargeVmMigratesInsteadOfManySmallOnes() {
    VmLayout layout = pair(64, 64, List.of(2, 2, 2, 2, 8), List.of());
    assertThat(VmBalancer.choose(layout, goal(layout, Map.of(), false)))
        .containsExactly(new VmLayout.Move(List.of(vm(4)), ALICE, BOB));
  }

  @Test
  void aLargerServerGetsMore() {
    VmLayout layout = pair(32, 96, List.of(4, 4, 4, 4), List.of());
    assertThat(balanced(layout, goal(layout, Map.of(), false)).used(BOB)).isEqualTo(12);
  }

  @Test
  void twoVmsAreExchangedOnlyIfEachStepFits() {
    VmLayout roomy = pair(64, 64, List.of(8, 8), List.of(4, 4));
    assertThat(balanced(roomy, goal(roomy, Map.of(), false)).used(BOB)).isEqualTo(12);
    VmLayout full = pair(17, 15, List.of(8, 8), List.of(4, 4));
    assertThat(VmBalancer.choose(full, goal(full, Map.of(), false))).isEmpty();
  }

  @Test
  void busyVmsAreSeparatedButIdleOnesStay() {
    VmLayout layout = pair(64, 64, List.of(4, 4), List.of(4, 4));
    VmLayout busy = balanced(layout, goal(layout, Map.of(vm(0), 7.0, vm(1), 7.0), true));
    assertThat(busy.running().get(vm(0))).isNotEqualTo(busy.running().get(vm(1)));
    assertThat(busy.used(ALICE)).isEqualTo(8);
    assertThat(VmBalancer.choose(layout, goal(layout, Map.of(vm(0), 0.3, vm(1), 0.3), false)))
        .isEmpty();
  }

  @Test
  void aSmallGainNeedsARequest() {
    VmLayout layout = pair(64, 64, List.of(10, 2, 2), List.of(10));
    assertThat(VmBalancer.choose(layout, goal(layout, Map.of(), false))).hasSize(1);
    assertThat(VmBalancer.choose(layout, goal(layout, Map.of(), true))).isEmpty();
  }

  @Test
  void anExcludedServerNeitherGivesNorTakesVms() {
    for (int seed = 0; seed < SEEDS; seed++) {
      VmLayout layout = random(new Random(seed));
      var goal = new BalanceGoal(Set.of(ALICE, CAROL), (_, _) -> true, Map.of(), Map.of(), false);
      assertThat(VmBalancer.choose(layout, goal))
          .noneMatch(move -> move.from().equals(BOB) || move.to().equals(BOB));
    }
  }

  @Test
  void everyBalancingFitsImprovesAndMovesEachVmOnce() {
    int changed = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      VmLayout layout = random(random);
      BalanceGoal goal = goal(layout, readings(layout, () -> 4 * random.nextDouble()), false);
      List<VmLayout.Move> moves = VmBalancer.choose(layout, goal);
      assertThat(moves).flatMap(VmLayout.Move::vms).as("seed " + seed).doesNotHaveDuplicates();
      if (!moves.isEmpty()) {
        changed++;
        assertThat(new VmBalancer(balanced(layout, goal), goal).imbalance())
            .as("seed " + seed)
            .isLessThan(new VmBalancer(layout, goal).imbalance());
      }
    }
    assertThat(changed).isGreaterThan(SEEDS / 2);
  }

  /** The minimum gain alone absorbs noise of 25% around a steady load. */
  @Test
  void noiseNeverRestoresAnEarlierPlacement() {
    int changed = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      VmLayout layout = random(random);
      Map<ResourceId, Double> steady = readings(layout, () -> 4 * random.nextDouble());
      List<Map<ResourceId, NodeName>> placements = new ArrayList<>(List.of(layout.running()));
      for (int round = 0; round < ROUNDS; round++) {
        Map<ResourceId, Double> noisy = new TreeMap<>(steady);
        noisy.replaceAll((_, load) -> load * random.nextDouble(0.75, 1.25));
        VmLayout next = balanced(layout, goal(layout, noisy, true));
        if (!next.running().equals(layout.running())) {
          placements.add(next.running());
          layout = next;
        }
      }
      assertThat(placements).as("seed " + seed).doesNotHaveDuplicates().hasSizeLessThan(5);
      changed += placements.size() > 1 ? 1 : 0;
    }
    assertThat(changed).isGreaterThan(SEEDS / 2);
  }

  /** The load changes at random. Without the marks of the former servers, VMs do oscillate. */
  @Test
  void noLoadMovesAVmBackToAServerThatItHasLeft() {
    int withoutMarks = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      assertThat(returns(seed, true)).as("seed " + seed).isZero();
      withoutMarks += seed < 20 ? returns(seed, false) : 0;
    }
    assertThat(withoutMarks).isPositive();
  }

  private static int returns(int seed, boolean marks) {
    Random random = new Random(seed);
    VmLayout layout = random(random);
    Set<Map.Entry<ResourceId, NodeName>> left = new HashSet<>();
    BiPredicate<ResourceId, NodeName> hasLeft = (vm, node) -> left.contains(Map.entry(vm, node));
    int returns = 0;
    for (int round = 0; round < ROUNDS; round++) {
      BalanceGoal goal = goal(layout, readings(layout, () -> random.nextBoolean() ? 8 : 0), true);
      for (VmLayout.Move move : VmBalancer.choose(layout, marks ? goal.except(hasLeft) : goal)) {
        ResourceId vm = move.vms().getFirst();
        returns += hasLeft.test(vm, move.to()) ? 1 : 0;
        left.add(Map.entry(vm, move.from()));
        layout = layout.after(move);
      }
    }
    return returns;
  }

  private static VmLayout balanced(VmLayout layout, BalanceGoal goal) {
    VmLayout result = layout;
    for (VmLayout.Move move : VmBalancer.choose(layout, goal)) {
      assertThat(result.moves()).contains(move);
      result = result.after(move);
    }
    return result;
  }

  private static Map<ResourceId, Double> readings(VmLayout layout, DoubleSupplier load) {
    Map<ResourceId, Double> busy = new TreeMap<>();
    layout.running().keySet().forEach(vm -> busy.put(vm, load.getAsDouble()));
    return busy;
  }

  private static BalanceGoal goal(
      VmLayout layout, Map<ResourceId, Double> busy, boolean automatic) {
    Map<NodeName, Long> cpus = new TreeMap<>();
    layout.servers().forEach(node -> cpus.put(node, CPUS));
    return new BalanceGoal(Set.copyOf(layout.servers()), (_, _) -> true, cpus, busy, automatic);
  }

  /** Two or three servers. The first one has most of the VMs, and may be overcommitted. */
  private static VmLayout random(Random random) {
    List<Long> capacities = new ArrayList<>();
    for (int i = random.nextInt(1000) % 2; i < 3; i++) {
      capacities.add(32L << random.nextInt(3));
    }
    List<Long> sizes = new ArrayList<>();
    List<Integer> servers = new ArrayList<>();
    for (int i = random.nextInt(2, 13); i > 0; i--) {
      sizes.add(1L << random.nextInt(5));
      servers.add(random.nextBoolean() ? 0 : random.nextInt(capacities.size()));
    }
    return layout(capacities, sizes, servers);
  }

  private static VmLayout pair(long alice, long bob, List<Integer> here, List<Integer> there) {
    List<Integer> servers = new ArrayList<>(Collections.nCopies(here.size(), 0));
    servers.addAll(Collections.nCopies(there.size(), 1));
    return layout(
        List.of(alice, bob),
        Stream.concat(here.stream(), there.stream()).map(Integer::longValue).toList(),
        servers);
  }

  private static VmLayout layout(List<Long> capacities, List<Long> sizes, List<Integer> servers) {
    int count = capacities.size();
    List<Limit> limits =
        IntStream.range(0, count).mapToObj(i -> new Limit(i, capacities.get(i), 0, false)).toList();
    List<Vm> vms = new ArrayList<>();
    for (int vm = 0; vm < sizes.size(); vm++) {
      int own = servers.get(vm);
      List<Choice> choices = new ArrayList<>(List.of(Choice.fixed(Step.STAY, own)));
      IntStream.range(0, count)
          .filter(other -> other != own)
          .forEach(
              other -> choices.add(new Choice(Step.MIGRATE, other, Claim.RESIDENT, 0, 1, true)));
      vms.add(new Vm(0, own, Collections.nCopies(count, sizes.get(vm)), choices));
    }
    List<NodeName> nodes = List.of(ALICE, BOB, CAROL).subList(0, count);
    List<ResourceId> names = IntStream.range(0, vms.size()).mapToObj(VmBalancerTest::vm).toList();
    return VmLayout.of(
        VmPlacer.place(new VmProblem(count, limits, vms, List.of(), true)),
        new VmLayout.Names(names, nodes, nodes),
        (_, _) -> 0);
  }

  private static ResourceId vm(int number) {
    return new ResourceId("vm" + number);
  }
}
