package ha.pacemaker.fuzz;

import java.io.IOException;

/** Looks for situations in which we and Pacemaker differ: {@code bin/fuzz-scheduler}. */
public final class FuzzMain {
  private FuzzMain() {}

  /** Exits with 1 if there are unexplained differences, and 2 for invalid arguments. */
  public static void main(String[] args) throws IOException {
    Arguments arguments;
    try {
      arguments = Arguments.read(args);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage());
      System.err.print(Arguments.USAGE);
      System.exit(2);
      return;
    }
    System.exit(
        arguments.corpus().isPresent()
            ? CorpusWriter.write(arguments.from(), arguments.corpus().get(), System.out)
            : new Campaign(arguments, System.out).run());
  }
}
