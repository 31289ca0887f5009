package ha.cli.situation;

import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.cli.CommandFailure;
import ha.policy.whatif.Injection;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Reads many Pacemaker CIB files, applies the simulated events, and computes a plan for each. */
final class CibBatch {
  /** The number of results for each CPU that may be computed ahead of the output. */
  private static final int AHEAD = 4;

  private final List<Injection> injections;
  private final SituationFiles files;

  /** The same injections apply to every file. */
  CibBatch(List<Injection> injections, SituationFiles files) {
    this.injections = List.copyOf(injections);
    this.files = files;
  }

  /**
   * Computes the plans in parallel, and prints them in the order of the files.
   *
   * @param output renders on the worker threads, and prints on the caller's thread
   * @return whether all files could be read
   */
  boolean ofCibs(List<Path> files, PlanPrinter output) {
    int cores = Runtime.getRuntime().availableProcessors();
    if (files.size() == 1) {
      return take(rendered(files.getFirst(), output), output);
    }
    try (ExecutorService pool = Executors.newFixedThreadPool(Math.min(cores, files.size()))) {
      Deque<Future<Rendered>> waiting = new ArrayDeque<>();
      Iterator<Path> rest = files.iterator();
      boolean good = true;
      while (rest.hasNext() || !waiting.isEmpty()) {
        while (rest.hasNext() && waiting.size() < cores * AHEAD) {
          Path file = rest.next();
          waiting.add(pool.submit(() -> rendered(file, output)));
        }
        good &= take(result(waiting.remove()), output);
      }
      return good;
    }
  }

  private static final class Rendered {
    private final boolean good;
    private final byte[] text;

    Rendered(boolean good, byte[] text) {
      this.good = good;
      this.text = text;
    }
  }

  private Rendered rendered(Path file, PlanPrinter output) {
    SimulatedCase situation = ofCib(file);
    try {
      return new Rendered(situation instanceof SimulatedPlan, output.render(situation));
    } catch (RuntimeException e) {
      // A rendering bug in one file must not abort the others.
      String bug = file + ": this is a bug in hactl: " + e;
      return new Rendered(
          false, output.render(new SimulatedCase.Unreadable(situation.name(), bug)));
    }
  }

  private static boolean take(Rendered rendered, PlanPrinter output) {
    output.print(rendered.text);
    return rendered.good;
  }

  private static Rendered result(Future<Rendered> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a plan could not be printed", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailure(
          Kind.INTERNAL, SimulationError.SIMULATION_INTERRUPTED, "the simulation was interrupted");
    }
  }

  private SimulatedCase ofCib(Path file) {
    String name = SituationFiles.name(file);
    try {
      return SimulatedPlan.of(files.ofCib(file), injections);
    } catch (CommandFailure e) {
      return new SimulatedCase.Unreadable(name, said(e.error()));
    } catch (RuntimeException | StackOverflowError e) {
      // A scheduler bug in one file must not abort the others.
      return new SimulatedCase.Unreadable(
          name, file + ": this is a bug in the policy engine: " + e);
    }
  }

  private static String said(ApiError error) {
    String where = error.where().isEmpty() ? "" : error.where() + ": ";
    return where + error.message() + "; " + error.remedy();
  }
}
