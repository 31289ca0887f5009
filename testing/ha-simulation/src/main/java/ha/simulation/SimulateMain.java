package ha.simulation;

import java.io.PrintStream;

/** Runs simulations: {@code bin/simulate --seeds 1000}. */
public final class SimulateMain {
  private SimulateMain() {}

  /** Exits with status 1 after a violation, and 2 for invalid arguments. */
  public static void main(String[] args) {
    PrintStream out = System.out;
    System.exit(new Campaign(out).run(args));
  }
}
