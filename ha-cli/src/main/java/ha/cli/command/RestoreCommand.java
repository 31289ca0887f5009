package ha.cli.command;

import ha.api.ApiError.Kind;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl restore}. */
@Command(
    name = "restore",
    description = {
      "Puts a node's files back on a server whose whole cluster is gone. The definitions become the"
          + " first ones of a new cluster.",
      "Where a record is left nothing is done: what the cluster has done since is worth more."
    },
    footer = {"", "Example: hactl restore alice.zip"})
final class RestoreCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(paramLabel = "FILE", description = "What hactl backup has written.")
  private Path file = Path.of("backup.zip");

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask.")
  private boolean yes;

  RestoreCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Backup backup = read();
    try {
      Path ledger = Path.of(backup.about().ledger());
      refuseWhereARecordIs(ledger);
      // By these it would not hear the nodes that were installed anew.
      Path knownKeys = ledger.resolveSibling("known-keys");
      SortedMap<Path, byte[]> files = files(backup);
      tell(backup, files, knownKeys);
      new Consent(context, yes)
          .ask(List.of(), "Is the whole cluster gone, and is this to be done?");
      for (Map.Entry<Path, byte[]> each : files.entrySet()) {
        PrivateFiles.replaceForGood(each.getKey(), each.getValue());
      }
      Files.deleteIfExists(knownKeys);
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandFailure(Kind.INTERNAL, String.valueOf(e.getMessage()), "are you root?");
    }
    context.print(
        context
            .page()
            .add(Line.GOOD, "all is back; when every node is as far: systemctl start had"));
    return ExitCode.OK;
  }

  private Backup read() {
    String remedy = "name a file that hactl backup has written";
    if (Files.notExists(file)) {
      throw new CommandFailure(Kind.INVALID, "the backup file " + file + " does not exist", remedy);
    }
    if (!Files.isReadable(file)) {
      throw new CommandFailure(Kind.DENIED, "no permission to read " + file, "run this as root");
    }
    try {
      return Backup.read(file);
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandFailure(Kind.INVALID, String.valueOf(e.getMessage()), remedy);
    }
  }

  private static void refuseWhereARecordIs(Path ledger) throws IOException {
    if (!Files.isDirectory(ledger)) {
      return;
    }
    try (Stream<Path> inside = Files.list(ledger)) {
      if (inside.findAny().isPresent()) {
        throw new CommandFailure(
            Kind.REFUSED,
            "this node has a record, in " + ledger + ": nothing was changed",
            "start had, which goes on with it; former definitions: hactl config rollback");
      }
    }
  }

  /** What is to stand where. */
  private static SortedMap<Path, byte[]> files(Backup backup) {
    SortedMap<Path, byte[]> files = new TreeMap<>();
    for (Map.Entry<String, byte[]> each : backup.files().entrySet()) {
      if (each.getKey().startsWith(Backup.OWN + "/")) {
        files.put(
            Path.of(each.getKey().substring(Backup.OWN.length())).normalize(), each.getValue());
      }
    }
    byte[] definitions = backup.files().getOrDefault(Backup.DEFINITIONS, new byte[0]);
    files.put(Path.of(backup.about().clusterFile()), definitions);
    return files;
  }

  private void tell(Backup backup, SortedMap<Path, byte[]> files, Path knownKeys) {
    Backup.About about = backup.about();
    Page page = context.page();
    page.add(
        Line.of("node ")
            .plus(Tone.STRONG, about.node().value())
            .plus(" of cluster " + about.cluster() + ", as it was at " + about.at())
            .plus(", definitions of revision " + about.revision()));
    files.forEach((to, content) -> page.add(Line.of("  " + change(to, content) + to)));
    if (Files.exists(knownKeys)) {
      page.add(Line.of("  deletes   " + knownKeys));
    }
    context.print(page);
  }

  private static String change(Path to, byte[] content) {
    try {
      return !Files.exists(to)
          ? "writes    "
          : Arrays.equals(Files.readAllBytes(to), content) ? "keeps     " : "replaces  ";
    } catch (IOException e) {
      return "replaces  ";
    }
  }
}
