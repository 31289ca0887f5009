package ha.cli;

import ha.api.Product;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code hactl version}. */
@Command(name = "version", description = "Print the versions of hactl and Java.")
public record VersionCommand(Context context) implements Callable<Integer> {
  /** The JSON output. */
  record Version(String version, String java) {}

  @Override
  public Integer call() {
    if (context.json()) {
      context.printJson(new Version(Product.version(), Runtime.version().toString()));
    } else {
      context.out().println(text());
    }
    return ExitCode.OK;
  }

  static String text() {
    return "hactl " + Product.version() + " (Java " + Runtime.version() + ")";
  }
}
