package ha.simulation;

import ha.simulation.fault.Fault;
import ha.simulation.oracle.Violation;
import ha.simulation.world.Weakness;
import ha.simulation.year.SimulatedYear;
import ha.simulation.year.SimulatedYear.Incident;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Runs many simulations and reports the results. */
final class Campaign {
  private static final int PROGRESS_EVERY = 50;
  private static final int SHRINKING_RUNS = 400;

  private final PrintStream out;
  private final Totals totals = new Totals();

  Campaign(PrintStream out) {
    this.out = out;
  }

  /** Returns the exit status. */
  int run(String... args) {
    Arguments arguments;
    try {
      arguments = Arguments.read(args);
    } catch (IllegalArgumentException e) {
      out.println(e.getMessage());
      out.print(Arguments.USAGE);
      return 2;
    }
    if (arguments.generator() == Arguments.Generator.ROUGH) {
      return RoughHour.table(arguments, out);
    }
    if (arguments.variants()) {
      return variants(arguments);
    }
    return arguments.one().isPresent() ? one(arguments) : many(arguments);
  }

  private static Simulation.Order order(
      Arguments arguments, Variant variant, long seed, boolean traced) {
    return new Simulation.Order(
        seed,
        arguments.nodes(),
        arguments.witness(),
        variant,
        traced,
        Optional.empty(),
        kind(arguments, variant));
  }

  private static Run play(Arguments arguments, Simulation.Order order) {
    return switch (arguments.generator()) {
      case FAULTS, ROUGH -> new Simulation(order).run();
      case COMPARE -> new PairComparison(order.seed(), order.variant(), order.traced()).run();
      case PAUSES -> new PauseRun(order.seed(), order.variant(), order.traced()).run();
      case YEAR -> year(order.seed());
      case COMMANDS -> CommandRun.play(order.seed());
    };
  }

  private static Run year(long seed) {
    SimulatedYear year = new SimulatedYear(seed);
    Optional<Violation> violation = year.run(365, List.of(Incident.values()));
    return new Run(
        seed,
        2,
        violation,
        0,
        0,
        year.elapsed(),
        Duration.ZERO,
        year.counters(),
        List.of(),
        List.of());
  }

  private static RunKind kind(Arguments arguments, Variant variant) {
    if (variant.weaknesses().stream().anyMatch(Weakness::needsVms)) {
      return RunKind.VMS;
    }
    return variant.weaknesses().stream().anyMatch(Weakness::needsVolume)
        ? RunKind.VOLUME
        : arguments.kind();
  }

  private int one(Arguments arguments) {
    Simulation.Order order =
        order(arguments, arguments.variant(), arguments.one().orElseThrow(), arguments.traced());
    Run run = play(arguments, order);
    boolean shrinks = run.violation().isPresent() && arguments.shrink();
    if (shrinks && !arguments.commands()) {
      run = new Simulation(order.with(shrunk(arguments, run))).run();
    }
    (shrinks && arguments.commands() ? CommandRun.shrunk(run.seed()) : run.lines())
        .forEach(out::println);
    out.printf("seed %d: %s, trace hash %016x%n", run.seed(), verdict(run), run.hash());
    if (run.violation().isPresent()) {
      run.faults().forEach(fault -> out.println("  " + fault));
    }
    return run.violation().isPresent() ? 1 : 0;
  }

  private static String verdict(Run run) {
    return run.violation()
        .map(v -> "VIOLATION " + v)
        .orElse("well after " + run.recovery().toMillis() + " ms");
  }

  /** The faults without which the violation does not happen. */
  private static List<Fault> shrunk(Arguments arguments, Run failed) {
    Simulation.Order order = order(arguments, arguments.variant(), failed.seed(), false);
    return Shrinker.shrink(order, failed, SHRINKING_RUNS);
  }

  // ---- many ----------------------------------------------------------------------------------

  private int many(Arguments arguments) {
    long beganNanos = System.nanoTime();
    List<Run> failed = new ArrayList<>();
    eachSeed(
        arguments,
        arguments.variant(),
        run -> {
          take(run, failed, beganNanos);
          return failed.isEmpty() || arguments.keepGoing();
        });
    out.print(totals.text(Duration.ofNanos(System.nanoTime() - beganNanos)));
    for (Run run : failed) {
      explain(arguments, run);
    }
    return failed.isEmpty() ? 0 : 1;
  }

  private void take(Run run, List<Run> failed, long beganNanos) {
    totals.add(run);
    if (run.violation().isPresent()) {
      failed.add(run);
      out.println("seed " + run.seed() + ", " + run.nodes() + " nodes: " + verdict(run));
    }
    if (totals.runs() % PROGRESS_EVERY == 0) {
      Duration took = Duration.ofNanos(System.nanoTime() - beganNanos);
      out.printf(
          Locale.ROOT,
          "%d seeds, %.1f a second, %d violations%n",
          totals.runs(),
          totals.runs() / (took.toMillis() / 1000.0),
          failed.size());
    }
  }

  private void explain(Arguments arguments, Run run) {
    List<?> causes = List.of();
    if (arguments.shrink()) {
      causes = arguments.commands() ? CommandRun.shrunk(run.seed()) : shrunk(arguments, run);
    }
    out.println();
    out.println("seed " + run.seed() + ", " + run.nodes() + " nodes: " + verdict(run));
    causes.forEach(cause -> out.println("  " + cause));
    out.println("  again: " + arguments.again(run.seed()));
  }

  /** Simulates seeds until {@code goesOn} returns false. Its calls are serialized. */
  private static void eachSeed(Arguments arguments, Variant variant, Predicate<Run> goesOn) {
    AtomicLong next = new AtomicLong(arguments.from());
    AtomicBoolean going = new AtomicBoolean(true);
    inParallel(
        arguments.threads(),
        () -> {
          long seed = next.getAndIncrement();
          while (seed < arguments.from() + arguments.seeds() && going.get()) {
            Run run = play(arguments, order(arguments, variant, seed, false));
            synchronized (going) {
              if (!goesOn.test(run)) {
                going.set(false);
              }
            }
            seed = next.getAndIncrement();
          }
        });
  }

  private static void inParallel(int threads, Runnable what) {
    // A run and its agents take turns. On one carrier thread, that needs no system call.
    System.setProperty("jdk.virtualThreadScheduler.parallelism", Integer.toString(threads));
    try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> parts = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        parts.add(pool.submit(what));
      }
      for (Future<?> part : parts) {
        part.get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a simulation failed by itself", e.getCause());
    }
  }

  // ---- broken variants -----------------------------------------------------------------------

  private int variants(Arguments arguments) {
    List<String> missed = new ArrayList<>();
    for (Variant variant : Variant.broken()) {
      Optional<Run> caught = caught(variant, arguments);
      out.printf(
          "%-24s %s%n",
          variant.name(),
          caught
              .map(r -> "caught by seed " + r.seed() + ": " + r.violation().orElseThrow())
              .orElse("not caught in " + arguments.seeds() + " seeds"));
      if (caught.isEmpty()) {
        missed.add(variant.name());
      }
    }
    out.println(missed.isEmpty() ? "all caught" : "not caught: " + missed);
    return missed.isEmpty() ? 0 : 1;
  }

  private static Optional<Run> caught(Variant variant, Arguments arguments) {
    List<Run> found = new ArrayList<>();
    eachSeed(
        arguments,
        variant,
        run -> {
          if (run.violation().isPresent()) {
            found.add(run);
          }
          return found.isEmpty();
        });
    return found.stream().min(Comparator.comparingLong(Run::seed));
  }
}
