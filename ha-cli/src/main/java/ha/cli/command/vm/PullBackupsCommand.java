package ha.cli.command.vm;

import ha.agents.command.CommandJournal;
import ha.agents.command.CommandRunner;
import ha.api.ApiError.Kind;
import ha.api.Refusal;
import ha.api.RequestError;
import ha.backup.offsite.OffsiteError;
import ha.backup.offsite.OffsitePull;
import ha.backup.offsite.OffsitePull.PullMode;
import ha.backup.offsite.OffsiteRetention;
import ha.backup.offsite.PullReport;
import ha.backup.offsite.PullReport.PullAction;
import ha.backup.offsite.PullReport.PulledBackup;
import ha.backup.offsite.PullWorkspace;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.command.support.SecretInput;
import ha.cli.command.volume.BackupView;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Phrases;
import ha.model.Sha256;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryAddress.CredentialFile;
import ha.model.backup.RepositoryAddress.RepositoryType;
import ha.model.key.Spelling;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm backup pull}. */
@Command(
    name = "pull",
    description = {
      "Copy the new backups to this computer, and delete the copies that have expired.",
      "Run it daily on a computer that the servers cannot access. It needs no cluster."
    },
    footer = {
      "",
      "Example: hactl vm backup pull sftp:reader@nas:/srv/backup /srv/copy --password-file password"
    })
final class PullBackupsCommand implements Callable<Integer> {
  private static final String PASSWORD = CredentialFile.PASSWORD.fileName();

  private final Context context;

  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description = "A directory, sftp:USER@HOST:/PATH or s3:https://HOST/BUCKET. It is only read.")
  private String source = "";

  @Parameters(
      index = "1",
      paramLabel = "TARGET",
      description = "The directory of the copy. The first pull creates it.")
  private String target = "";

  @Option(
      names = "--password-file",
      required = true,
      paramLabel = "FILE",
      description = "File with the source's password, or - for standard input.")
  private Path passwordFile = Path.of("-");

  @Option(
      names = "--target-password-file",
      paramLabel = "FILE",
      description = "File with the copy's password. Default: the source's password.")
  private @Nullable Path targetPasswordFile;

  @Option(names = "--s3-key-id", paramLabel = "ID", description = "Access key ID for S3.")
  private @Nullable String s3KeyId;

  @Option(
      names = "--s3-secret-file",
      paramLabel = "FILE",
      description = "File with the secret key for S3.")
  private @Nullable Path s3SecretFile;

  @Option(
      names = "--keep",
      split = ",",
      paramLabel = "PERIOD=N",
      description = "Retention by the time of arrival (default: daily=14,weekly=8,monthly=12).")
  private List<String> keep = new ArrayList<>();

  @Option(
      names = "--max-age",
      paramLabel = "DURATION",
      description = "Fail if no backup has arrived for this long (default: 3d).")
  private Duration maxAge = Duration.ofDays(3);

  @Option(
      names = "--dry-run",
      description = "List all backups with their arrival and the planned changes. Change nothing.")
  private boolean dryRun;

  @Option(
      names = "--repair",
      description =
          "Remove damaged data from the copy, and copy it again. Deletes the backups that still"
              + " lack data.")
  private boolean repair;

  PullBackupsCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return Interruptible.call(this::pull);
  }

  private void pull() throws Refusal, InterruptedException {
    RepositoryAddress from = address("source", source);
    RepositoryAddress to = address("target", target);
    if (to.type() != RepositoryType.DIRECTORY) {
      throw invalid("the target must be a directory", "run the command where the copy is stored");
    }
    PullMode mode = mode();
    OffsiteRetention retention = retention();
    String password = SecretInput.line(context, passwordFile);
    Map<String, String> credentials = new HashMap<>(Map.of(PASSWORD, password));
    if (from.type() == RepositoryType.S3) {
      if (s3KeyId == null || s3SecretFile == null) {
        throw invalid("the keys for S3 are missing", "add --s3-key-id and --s3-secret-file");
      }
      credentials.put(CredentialFile.S3_KEY_ID.fileName(), s3KeyId);
      credentials.put(
          CredentialFile.S3_SECRET_KEY.fileName(), SecretInput.line(context, s3SecretFile));
    }
    if (targetPasswordFile != null) {
      password = SecretInput.line(context, targetPasswordFile);
    }
    Path home =
        Path.of(context.environment().getOrDefault("HOME", System.getProperty("user.home")));
    Path state = home.resolve(".local/state/ha/pull-" + Sha256.hex(to.text()).substring(0, 12));
    try (PullWorkspace workspace =
        new PullWorkspace(CommandRunner.system(CommandJournal.none()), state)) {
      PullReport report =
          new OffsitePull(
                  workspace.open("source", from, credentials),
                  workspace.open("target", to, Map.of(PASSWORD, password)),
                  workspace.marker(),
                  retention,
                  maxAge)
              .run(context.now(), mode);
      context.show(report, page -> show(page, report));
    } catch (IOException e) {
      throw new CommandFailure(
          Kind.INVALID,
          OffsiteError.OFFSITE_COPY_FAILED,
          "cannot use the directory " + state + ": " + e.getMessage());
    }
  }

  /** The error omits the argument, which may contain a password. */
  private static RepositoryAddress address(String role, String text) {
    return RepositoryAddress.parse(text.contains(":") ? text : absolute(text))
        .orElseThrow(
            () -> invalid("the " + role + " is not valid", "use " + RepositoryAddress.EXPECTED));
  }

  private static String absolute(String directory) {
    return directory.isEmpty() ? "" : Path.of(directory).toAbsolutePath().normalize().toString();
  }

  private PullMode mode() {
    if (dryRun && repair) {
      throw invalid("a repair has no dry run", "use either --repair or --dry-run");
    }
    return repair ? PullMode.REPAIR : dryRun ? PullMode.DRY_RUN : PullMode.NORMAL;
  }

  private OffsiteRetention retention() {
    Map<String, Integer> counts = new HashMap<>();
    for (String rule : keep) {
      if (!rule.matches("daily=[1-9]\\d{0,3}|(weekly|monthly)=\\d{1,4}")) {
        throw invalid(
            "'" + rule + "' is not a valid value for --keep",
            "use daily, weekly or monthly with a number, such as daily=30; daily is at least 1");
      }
      String[] parts = rule.split("=", 2);
      counts.put(parts[0], Integer.parseInt(parts[1]));
    }
    return new OffsiteRetention(
        counts.getOrDefault("daily", OffsiteRetention.DEFAULT.daily()),
        counts.getOrDefault("weekly", OffsiteRetention.DEFAULT.weekly()),
        counts.getOrDefault("monthly", OffsiteRetention.DEFAULT.monthly()));
  }

  private static CommandFailure invalid(String message, String advice) {
    return new CommandFailure(RequestError.INVALID_ARGUMENT, message, Fix.advice(advice));
  }

  private void show(Page page, PullReport report) {
    List<PulledBackup> shown =
        report.backups().stream().filter(one -> dryRun || one.action() != PullAction.KEPT).toList();
    if (!shown.isEmpty()) {
      Table table =
          Table.of(6)
              .row(
                  Stream.of("id", "name", "time", "arrived", "action", "")
                      .map(title -> Line.of(Tone.FAINT, title))
                      .toArray(Line[]::new));
      for (PulledBackup one : shown) {
        table.row(
            Line.of(one.backup().shortId()),
            Line.of(one.backup().subject().name()),
            Line.of(Times.minute(one.backup().at(), context.zone())),
            Line.of(Times.minute(one.arrived(), context.zone())),
            Line.of(Spelling.of(one.action())),
            Line.of(BackupView.method(one.backup()).orElse("")));
      }
      table.onto(page, 0);
    }
    page.gap()
        .add(
            (dryRun
                    ? "Dry run: would copy %s, keep %d and delete %d."
                    : "Copied %s, kept %d and deleted %d.")
                .formatted(
                    Phrases.counted(report.count(PullAction.COPIED), "backup"),
                    report.count(PullAction.KEPT),
                    report.count(PullAction.EXPIRED)));
    if (report.count(PullAction.LOST) > 0) {
      page.add(
          "The repair has also deleted %s whose damaged data the source no longer has."
              .formatted(Phrases.counted(report.count(PullAction.LOST), "backup")));
    }
  }
}
