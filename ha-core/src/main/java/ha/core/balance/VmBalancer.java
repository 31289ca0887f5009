package ha.core.balance;

import ha.jobs.BalanceGoal;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.policy.vms.VmLayout;
import ha.policy.vms.VmLayout.Move;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses few migrations that even out memory and CPU. It takes the best single migration, or else
 * the best two, until nothing improves. Each VM moves at most once. The layout decides what fits.
 *
 * <p>The <i>imbalance</i> is the standard deviation of the servers' used shares, divided by the
 * cluster's used share. For two equal servers, it is 1 if one has everything, and 0.2 for a ratio
 * of 60 to 40.
 */
public final class VmBalancer {
  /** A smaller improvement is not worth further migrations. */
  static final double TOLERANCE = 0.05;

  /** The minimum improvement if nobody has asked. */
  static final double AUTOMATIC_GAIN = 0.2;

  /** Below this share of the CPUs, differences matter less, and are mostly noise. */
  private static final double BUSY = 0.5;

  private static final double ROUNDING = 1e-9;

  private final BalanceGoal goal;
  private final List<NodeName> servers;
  private final double[] memory;
  private final double[] cpus;
  private final boolean knowsCpus;
  private final Map<List<ResourceId>, Long> sizes = new HashMap<>();
  private final Set<ResourceId> moved = new HashSet<>();
  private VmLayout layout;

  /** The used bytes and CPUs, in the order of the servers. */
  private static final class ServerLoads {
    final double[] bytes;
    final double[] busy;

    ServerLoads(double[] bytes, double[] busy) {
      this.bytes = bytes;
      this.busy = busy;
    }
  }

  VmBalancer(VmLayout layout, BalanceGoal goal) {
    this.layout = layout;
    this.goal = goal;
    servers = layout.servers().stream().filter(goal.servers()::contains).toList();
    // The servers count as equally large until all have reported their memory.
    boolean measured = servers.stream().allMatch(node -> layout.capacity(node).orElse(0) > 0);
    memory =
        servers.stream()
            .mapToDouble(node -> measured ? (double) layout.capacity(node).orElseThrow() : 1)
            .toArray();
    cpus = servers.stream().mapToDouble(node -> goal.serverCpus().getOrDefault(node, 0L)).toArray();
    knowsCpus = servers.stream().allMatch(node -> goal.serverCpus().getOrDefault(node, 0L) > 0);
  }

  /** The migrations, in an order in which each one fits. */
  public static List<Move> choose(VmLayout layout, BalanceGoal goal) {
    return new VmBalancer(layout, goal).choose();
  }

  private List<Move> choose() {
    double first = imbalance();
    double minimumGain = goal.automatic() ? AUTOMATIC_GAIN : TOLERANCE;
    if (first < minimumGain) {
      return List.of();
    }
    List<Move> moves = new ArrayList<>();
    List<Double> results = new ArrayList<>(List.of(first));
    for (List<Move> next = improvement(); !next.isEmpty(); next = improvement()) {
      for (Move move : next) {
        layout = layout.after(move);
        moved.addAll(move.vms());
        moves.add(move);
        results.add(imbalance());
      }
    }
    double best = results.getLast();
    if (first - best < minimumGain) {
      return List.of();
    }
    int needed = 0;
    while (results.get(needed) > best + TOLERANCE) {
      needed++;
    }
    return List.copyOf(moves.subList(0, needed));
  }

  /** Empty if neither one migration nor two reduce the imbalance. */
  private List<Move> improvement() {
    ServerLoads now = loads();
    List<Move> possible = layout.moves().stream().filter(this::isAllowed).toList();
    List<Move> best = List.of();
    double lowest = imbalance(now);
    for (Move move : possible) {
      double result = imbalance(after(now, move));
      if (result < lowest - ROUNDING) {
        lowest = result;
        best = List.of(move);
      }
    }
    if (!best.isEmpty()) {
      return best;
    }
    // Such as a large VM in exchange for a small one, or a busy one for an idle one.
    lowest -= TOLERANCE;
    for (Move first : possible) {
      ServerLoads between = after(now, first);
      for (Move second : possible) {
        double result = imbalance(after(between, second));
        if (result < lowest - ROUNDING
            && Collections.disjoint(first.vms(), second.vms())
            && layout.after(first).moves().contains(second)) {
          lowest = result;
          best = List.of(first, second);
        }
      }
    }
    return best;
  }

  private boolean isAllowed(Move move) {
    return servers.contains(move.from())
        && servers.contains(move.to())
        && move.vms().stream()
            .allMatch(vm -> !moved.contains(vm) && goal.allows().test(vm, move.to()));
  }

  private ServerLoads loads() {
    double[] busy = new double[servers.size()];
    layout
        .running()
        .forEach((vm, node) -> {
          if (servers.contains(node)) {
            busy[servers.indexOf(node)] += busyCpus(vm);
          }
        });
    return new ServerLoads(servers.stream().mapToDouble(layout::used).toArray(), busy);
  }

  private double busyCpus(ResourceId vm) {
    return goal.busyCpus().getOrDefault(vm, 0.0);
  }

  private ServerLoads after(ServerLoads before, Move move) {
    long bytes =
        sizes.computeIfAbsent(
            move.vms(), _ -> layout.used(move.from()) - layout.after(move).used(move.from()));
    double busy = move.vms().stream().mapToDouble(this::busyCpus).sum();
    return new ServerLoads(
        shifted(before.bytes, move, (double) bytes), shifted(before.busy, move, busy));
  }

  private double[] shifted(double[] used, Move move, double amount) {
    double[] next = used.clone();
    next[servers.indexOf(move.from())] -= amount;
    next[servers.indexOf(move.to())] += amount;
    return next;
  }

  double imbalance() {
    return imbalance(loads());
  }

  private double imbalance(ServerLoads loads) {
    return Math.hypot(
        deviation(loads.bytes, memory, 0), knowsCpus ? deviation(loads.busy, cpus, BUSY) : 0);
  }

  /** Each server is weighted by its capacity. */
  private static double deviation(double[] used, double[] capacity, double minimumMean) {
    double allUsed = 0;
    double allCapacity = 0;
    for (int i = 0; i < used.length; i++) {
      allUsed += used[i];
      allCapacity += capacity[i];
    }
    if (allUsed <= 0) {
      return 0;
    }
    double mean = allUsed / allCapacity;
    double squares = 0;
    for (int i = 0; i < used.length; i++) {
      double difference = used[i] / capacity[i] - mean;
      squares += capacity[i] * difference * difference;
    }
    return Math.sqrt(squares / allCapacity) / Math.max(mean, minimumMean);
  }
}
