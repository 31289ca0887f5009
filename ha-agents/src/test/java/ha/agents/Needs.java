package ha.agents;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;

/** Host prerequisites. A missing one skips the test, or fails it if CI must provide it. */
public final class Needs {
  private Needs() {}

  public static void root() {
    if (!System.getProperty("user.name").equals("root")) {
      missing("it has to run as root");
    }
  }

  public static void file(String path, String debianPackage) {
    if (!Files.exists(Path.of(path))) {
      missing("there is no " + path + "; install " + debianPackage);
    }
  }

  private static void missing(String reason) {
    if ("true".equals(System.getenv("CI"))) {
      throw new AssertionError(reason + " (CI must have it)");
    }
    abort(reason);
  }
}
