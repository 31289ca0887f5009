package ha.agents.contract;

import java.nio.file.Path;
import java.util.List;

/** Values that expose injection and quoting bugs. */
public final class HostileValues {
  /** The longest value that must be passed intact. */
  private static final int LONG = 64 * 1024;

  private HostileValues() {}

  /**
   * All test values. None contains NUL, which cannot be passed to a program.
   *
   * @param canary a file that is created if a shell evaluates one of the values
   */
  public static List<String> values(Path canary) {
    String touch = "touch " + canary;
    return List.of(
        "$(" + touch + ")",
        "`" + touch + "`",
        "; " + touch + "; #",
        "' ; " + touch + " ; '",
        "\" && " + touch + " && \"",
        "a\n" + touch + "\nb",
        "-rf",
        "--help",
        "-",
        "",
        " leading and trailing ",
        "tab\tand\\backslash",
        "*?[a-z]{x,y}~$HOME%s%n",
        "../../../../../../etc/passwd",
        "Grüße, 世界 🐧",
        "x".repeat(LONG));
  }
}
