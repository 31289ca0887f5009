package ha.simulation;

import ha.model.Durations;
import ha.model.detection.ActiveTimeouts;
import ha.simulation.cluster.Blueprint;
import ha.simulation.cluster.BlueprintWriter;
import ha.simulation.oracle.Oracle;
import ha.simulation.oracle.Violation;
import ha.simulation.time.Dice;
import ha.simulation.world.Machine;
import ha.simulation.world.World;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Simulates a new cluster on unreliable hosts: one freezes for 2 s every few minutes, and packets
 * are lost. No host fails, so every fence is unnecessary.
 */
final class RoughHour {
  private static final Duration FORMED = Duration.ofSeconds(35);
  private static final Duration EVERY = Duration.ofMinutes(3);
  private static final Duration FREEZE = Duration.ofSeconds(2);

  /**
   * One scenario.
   *
   * @param times the timing settings in the configuration
   * @param borne the maximum acceptable number of fences per hour
   */
  record Trial(List<String> times, int lossPercent, int borne) {
    static final Trial LOSSY = new Trial(List.of(), 10, 0);
    static final Trial CAUTIOUS = new Trial(List.of("detection: 5s", "detection-min: 600ms"), 0, 0);
    static final Trial UNWARNED = new Trial(List.of(), 0, 2);
    static final Trial FIXED = new Trial(List.of("detection: 1s"), 10, Integer.MAX_VALUE);
  }

  /**
   * The result of a trial.
   *
   * @param detection the longest failure detection timeout of any node at the end
   */
  record Ending(int freezes, long fences, Duration detection, Optional<Violation> violation) {}

  private RoughHour() {}

  /** Prints a line for each trial, and returns the exit status. */
  static int table(Arguments arguments, PrintStream out) {
    boolean well = true;
    String line = "%-40s %5s %8s %7s %13s  %s%n";
    out.printf(line, "definitions", "loss", "freezes", "fenced", "most an hour", "detection then");
    for (Trial trial : List.of(Trial.LOSSY, Trial.CAUTIOUS, Trial.UNWARNED, Trial.FIXED)) {
      List<Ending> endings =
          LongStream.range(arguments.from(), arguments.from() + arguments.seeds())
              .mapToObj(seed -> run(trial, seed, arguments.nodes(), Duration.ofHours(1), EVERY))
              .toList();
      long most = endings.stream().mapToLong(Ending::fences).max().orElse(0);
      out.printf(
          line,
          trial.times().isEmpty() ? "no time named" : String.join(", ", trial.times()),
          trial.lossPercent() + " %",
          endings.stream().mapToInt(Ending::freezes).sum(),
          endings.stream().mapToLong(Ending::fences).sum(),
          most,
          endings.stream()
              .map(Ending::detection)
              .distinct()
              .sorted()
              .map(Durations::text)
              .toList());
      List<Violation> violations = endings.stream().flatMap(e -> e.violation().stream()).toList();
      violations.forEach(violation -> out.println("VIOLATION " + violation));
      well &= violations.isEmpty() && most <= trial.borne();
    }
    return well ? 0 : 1;
  }

  static Ending run(Trial trial, long seed, int nodes, Duration length, Duration every) {
    Dice dice = new Dice(seed);
    Blueprint blueprint = BlueprintWriter.timed(dice.split(), nodes, trial.times());
    Oracle[] oracle = new Oracle[1];
    World world =
        new World(
            new World.Setup(blueprint, Set.of(), Set.of(), false),
            dice.split(),
            made -> {
              oracle[0] = new Oracle(made);
              return oracle[0];
            });
    world.machines().forEach(one -> world.timeline().after(dice.millis(0, 3000), one::powerOn));
    world.timeline().after(FORMED, () -> world.network().setLoss(trial.lossPercent() / 100.0));
    int freezes = 0;
    for (Duration at = between(dice, every);
        at.compareTo(length) < 0;
        at = at.plus(between(dice, every))) {
      Machine machine = dice.pick(world.machines());
      world.timeline().after(FORMED.plus(at), () -> machine.freeze(FREEZE));
      freezes++;
    }
    long endNanos = FORMED.plus(length).plus(FORMED).toNanos();
    boolean more = true;
    while (more && oracle[0].verdict().violation().isEmpty()) {
      more = world.timeline().advance(endNanos);
    }
    return new Ending(
        freezes, world.counters().of("fenced"), detection(world), oracle[0].verdict().violation());
  }

  private static Duration between(Dice dice, Duration every) {
    return dice.millis(every.toMillis() * 2 / 3, every.toMillis() * 4 / 3);
  }

  private static Duration detection(World world) {
    return world.machines().stream()
        .flatMap(machine -> machine.daemon().stream())
        .map(daemon -> daemon.core().controller().record().experience())
        .map(known -> ActiveTimeouts.of(world.blueprint().definitions(), known).detection())
        .max(Duration::compareTo)
        .orElse(Duration.ZERO);
  }
}
