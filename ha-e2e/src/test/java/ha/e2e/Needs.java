package ha.e2e;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;

/** Host prerequisites. A missing one skips the test, or fails it if CI must provide it. */
final class Needs {
  private Needs() {}

  static void root() {
    if (!"root".equals(System.getProperty("user.name"))) {
      missing("it has to run as root");
    }
  }

  static void program(Path program, String debianPackage) {
    if (!Files.isExecutable(program)) {
      missing("there is no " + program + "; install " + debianPackage);
    }
  }

  static void missing(String reason) {
    if ("true".equals(System.getenv("CI"))) {
      throw new AssertionError(reason + " (CI must have it)");
    }
    abort(reason);
  }
}
