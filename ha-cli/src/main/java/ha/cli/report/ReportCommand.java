package ha.cli.report;

import ha.api.ApiError.Kind;
import ha.api.Product;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code hactl report}. */
@Command(
    name = "report",
    description = {
      "Collect troubleshooting information from all reachable nodes into one file: status,"
          + " configuration, plans, history, fence checks, logs, black boxes (records of each"
          + " node's last events) and host information.",
      "Secrets are masked. Use --output FILE to set the file name. The report contains"
          + " situation.json, which you can replay with hactl simulate."
    },
    footer = {"", "Example: hactl report --output incident.tar.gz"})
public record ReportCommand(Context context) implements Callable<Integer> {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The JSON output. */
  record Written(String file, List<String> texts, List<String> missing) {}

  @Override
  public Integer call() {
    Instant now = context.now();
    String stem = "hactl-report-" + STAMP.format(now);
    Path file = context.outputFile().orElseGet(() -> Path.of(stem + ".tar.gz"));
    ReportCollector.Found found = new ReportCollector(new Session(context)).collect();
    SortedMap<String, String> texts = new TreeMap<>(found.texts());
    texts.put("README.txt", readme(now, found));
    write(file, stem, texts, now);
    Written written =
        new Written(file.toString(), List.copyOf(found.texts().keySet()), found.missing());
    context.show(written, page -> show(page, written));
    return found.texts().isEmpty() ? ExitCode.FAILED : ExitCode.OK;
  }

  private static String readme(Instant now, ReportCollector.Found found) {
    StringBuilder text = new StringBuilder();
    text.append("hactl report of ").append(now).append(", hactl ").append(Product.version());
    text.append(", Java ").append(Runtime.version()).append("\n\nContents:\n");
    found.texts().keySet().forEach(name -> text.append("  ").append(name).append('\n'));
    text.append("\nCould not be collected:\n");
    found.missing().forEach(why -> text.append("  ").append(why).append('\n'));
    if (found.missing().isEmpty()) {
      text.append("  nothing\n");
    }
    text.append("\nSecrets from the configuration are masked everywhere. Still, review the report");
    text.append("\nbefore you share it. To replay it: hactl simulate --snapshot situation.json\n");
    return text.toString();
  }

  private static void write(
      Path file, String directory, SortedMap<String, String> texts, Instant now) {
    try {
      TarGz.write(file, directory, texts, now);
    } catch (FileAlreadyExistsException e) {
      throw new CommandFailure(
          Kind.USAGE,
          RequestError.OUTPUT_FILE_EXISTS,
          file + " already exists",
          Fix.advice("choose another file: --output FILE"));
    } catch (IOException e) {
      throw new CommandFailure(
          Kind.USAGE,
          RequestError.FILE_NOT_WRITABLE,
          file + " cannot be written: " + e.getMessage(),
          Fix.advice("choose another file: --output FILE"));
    }
  }

  private static void show(Page page, Written written) {
    boolean whole = written.missing().isEmpty();
    page.add(
        whole ? Line.GOOD : Line.WARNING,
        written.file()
            + ": "
            + written.texts().size()
            + " files, secrets masked, readable by you only");
    if (!whole) {
      page.heading("Could not be collected");
      written.missing().forEach(why -> page.add(Line.of("  "), Line.of("    "), Line.of(why)));
    }
  }
}
