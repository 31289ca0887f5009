package ha.testing;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Checks the prerequisites of a test. A missing one skips the test, but fails it in CI. CI thus
 * also finds a test that lacks the tag {@link NeedsRoot} or {@link NeedsPackages}.
 */
public final class Needs {
  private Needs() {}

  public static void root() {
    that("root".equals(System.getProperty("user.name")), "it has to run as root");
  }

  public static void file(String path, String debianPackage) {
    that(Files.exists(Path.of(path)), "there is no " + path + "; install " + debianPackage);
  }

  public static void program(Path program, String debianPackage) {
    that(Files.isExecutable(program), "there is no " + program + "; install " + debianPackage);
  }

  public static void that(boolean present, String reason) {
    if (!present) {
      missing(reason);
    }
  }

  public static void missing(String reason) {
    if ("true".equals(System.getenv("CI"))) {
      throw new AssertionError(reason + " (in CI, check the test's tags and .ci/packages)");
    }
    abort(reason);
  }
}
