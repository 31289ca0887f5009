package ha.checks.fuzz;

import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The methods that Jazzer calls by name. {@code bin/fuzz} passes the target as the argument. */
public final class JazzerEntry {
  private static @Nullable FuzzTarget target;

  private JazzerEntry() {}

  public static void fuzzerInitialize(String[] args) throws Exception {
    FuzzTarget opened = FuzzTargets.open(args[0]);
    // Jazzer instruments classes as they load. That must not count as the time of the first input.
    for (byte[] seed : opened.seeds()) {
      opened.accepts(seed);
    }
    target = opened;
  }

  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    Objects.requireNonNull(target).accepts(input);
  }

  public static void fuzzerTearDown() throws IOException {
    Objects.requireNonNull(target).close();
  }
}
