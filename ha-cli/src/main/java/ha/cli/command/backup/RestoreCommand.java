package ha.cli.command.backup;

import ha.api.ApiError.Kind;
import ha.api.backup.Backup;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.message.Fix;
import ha.model.system.PrivateFiles;
import ha.setup.StartAtBoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl node restore}. */
@Command(
    name = "restore",
    description = {
      "Restore a node from a backup after the whole cluster was lost. The saved configuration"
          + " becomes the initial configuration of a new cluster.",
      "Verifies the whole backup first, and enables had.service.",
      "Does nothing if the node still has a cluster state, because that state is newer than the"
          + " backup."
    },
    footer = {"", "Example: hactl node restore alice.zip"})
public final class RestoreCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(paramLabel = "FILE", description = "A backup file created by 'hactl node backup'.")
  private Path file = Path.of("backup.zip");

  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(
      names = "--allow-path",
      paramLabel = "PATH",
      description = "Also restore this file or directory outside /etc/had. May be repeated.")
  private List<Path> allowed = new ArrayList<>();

  public RestoreCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Backup backup = read();
    RestorePlan plan = new RestorePlan(backup);
    try {
      for (Path ledger : plan.ledgers()) {
        refuseWhereARecordIs(ledger);
      }
      refuseUnexpectedPaths(plan);
      tell(backup, plan.files(), plan.knownKeys());
      new Consent(context, yes)
          .ask(List.of(), "Is the whole cluster lost, and do you want to restore this backup?");
      for (Map.Entry<Path, byte[]> each : plan.files().entrySet()) {
        PrivateFiles.replaceForGood(each.getKey(), each.getValue());
      }
      Files.deleteIfExists(plan.knownKeys());
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandFailure(
          Kind.INTERNAL,
          CommandError.RESTORE_FAILED,
          String.valueOf(e.getMessage()),
          Fix.advice("run the command as root"));
    }
    Page page = context.page().add(Line.GOOD, "the files are restored");
    if (plan.marksReplicas()) {
      page.add(
          Line.WARNING,
          "each volume starts only after its replicas have connected; if a replica is lost, use"
              + " 'hactl drbd resolve'");
    }
    if (plan.isForTheService()) {
      StartAtBoot.enable()
          .ifPresentOrElse(
              why -> page.add(Line.WARNING, "the daemon will not start at boot yet: " + why),
              () -> page.add(Line.GOOD, "the daemon will start at boot"));
    }
    context.print(page.add("When all nodes are restored, run: systemctl enable --now had"));
    return ExitCode.OK;
  }

  private void refuseUnexpectedPaths(RestorePlan plan) {
    List<Path> unexpected = plan.unexpected(allowed);
    if (!unexpected.isEmpty()) {
      throw new CommandFailure(
          Kind.REFUSED,
          CommandError.RESTORE_UNEXPECTED_PATH,
          "nothing was changed, because the backup has paths outside /etc/had: "
              + Phrases.list(unexpected),
          Fix.advice(
              "if these paths belong to this node, repeat the command with '--allow-path PATH' for"
                  + " each path"));
    }
  }

  private Backup read() {
    String remedy = "use a backup file created by 'hactl node backup'";
    if (Files.notExists(file)) {
      throw new CommandFailure(
          Kind.INVALID,
          CommandError.BACKUP_INVALID,
          "the backup file " + file + " does not exist",
          Fix.advice(remedy));
    }
    if (!Files.isReadable(file)) {
      throw new CommandFailure(
          Kind.DENIED,
          CommandError.BACKUP_INVALID,
          "no permission to read " + file,
          Fix.advice("run this as root"));
    }
    try {
      return Backup.read(file);
    } catch (IOException | IllegalArgumentException e) {
      throw new CommandFailure(
          Kind.INVALID,
          CommandError.BACKUP_INVALID,
          String.valueOf(e.getMessage()),
          Fix.advice(remedy));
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
            CommandError.RESTORE_STATE_EXISTS,
            "this node still has a cluster state in " + ledger + ", so nothing was changed",
            Fix.run("systemctl", "start", "had").after("to continue with that state, run"),
            Fix.hactl("config", "rollback", "REVISION")
                .after("to return to an earlier configuration, start the daemon and run"));
      }
    }
  }

  private void tell(Backup backup, SortedMap<Path, byte[]> files, Path knownKeys) {
    Backup.About about = backup.about();
    Page page = context.page();
    page.add(
        Line.of("node ")
            .plus(Tone.STRONG, about.node().value())
            .plus(" of cluster " + about.cluster() + ", as it was at " + about.at())
            .plus(", configuration revision " + about.revision()));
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
