package ha.cli.command.vm;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import ha.api.ApiError;
import ha.api.ApiError.Kind;
import ha.api.ApplyRequest;
import ha.api.ConfigLoss;
import ha.api.ConfigLoss.LossKind;
import ha.api.Endpoints;
import ha.api.RequestError;
import ha.api.backup.BackupError;
import ha.api.job.BackupMessages.RepositoryReady;
import ha.api.job.BackupMessages.RepositorySetup;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Consent;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.SecretInput;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.RepositoryAddress.CredentialFile;
import ha.model.definition.DefinitionKeys;
import ha.model.definition.Definitions;
import ha.model.ledger.BackupCoverage;
import ha.model.ledger.Revision;
import ha.model.message.Fix;
import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.YamlEdit;
import ha.policy.options.QuartzCron;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm backup setup}. */
@Command(
    name = "setup",
    description = {
      "Create or open a backup repository, store its credentials on all servers, and schedule the"
          + " backups.",
      "Repeat the command to change a setting or a credential. Other settings stay unchanged."
    },
    footer = {"", "Example: hactl vm backup setup sftp:backup@nas:/srv/backup"})
final class SetUpBackupCommand implements Callable<Integer> {
  private static final String RETENTION_PREFIX = "keep-";

  /**
   * The JSON output.
   *
   * @param previousRepository present if the command has changed the repository
   */
  private record BackupSetupOutput(
      @JsonUnwrapped RepositoryReady ready,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> previousRepository) {}

  private final Context context;
  private final Map<String, Object> settings = new LinkedHashMap<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  @Parameters(
      arity = "0..1",
      paramLabel = "REPOSITORY",
      description =
          "nfs:HOST:/SHARE, a directory that all servers mount, sftp:USER@HOST:/PATH or"
              + " s3:https://HOST/BUCKET. Default: the configured one.")
  private @Nullable String repository;

  @Mixin private final BackupCredentialOptions credentials = new BackupCredentialOptions();

  @Option(
      names = "--password-saved",
      description = "Confirm that a copy of the password is stored outside the cluster.")
  private boolean passwordSaved;

  @Option(names = "--local-disk", description = "Allow a new repository on the root file system.")
  private boolean localDisk;

  @Option(names = "--new-host-key", description = "Accept a changed host key of the SFTP server.")
  private boolean newHostKey;

  @Option(
      names = "--schedule",
      paramLabel = "WHEN",
      description =
          "A time such as 02:30, five crontab fields, a Quartz expression, or 'never' (default:"
              + " daily at 02:00).")
  private @Nullable String schedule;

  @Option(
      names = "--test-schedule",
      paramLabel = "WHEN",
      description =
          "The same for restore tests of all backups (default: one VM each Saturday at 16:00, if"
              + " backups are scheduled).")
  private @Nullable String testSchedule;

  @Option(
      names = "--test-count",
      paramLabel = "N",
      description = "Test only this many VMs each time, in rotation.")
  private @Nullable Integer testCount;

  @Option(
      names = "--check-days",
      paramLabel = "N",
      description =
          "Read the whole repository within this many days to find damage, or 0 (default: 30).")
  private @Nullable Integer checkDays;

  @Option(
      names = "--differential-days",
      paramLabel = "N",
      description =
          "Store only the changes of KVM guests for this many days after a full backup, or 0"
              + " (default: 30).")
  private @Nullable Integer differentialDays;

  @Option(
      names = "--all-volumes",
      description = "Also schedule the volumes of adopted VMs and other resources (default).")
  private boolean allVolumes;

  @Option(
      names = "--keep",
      split = ",",
      paramLabel = "PERIOD=N",
      description = "Retention (default: last=3,daily=7,weekly=4,monthly=6).")
  private List<String> keep = new ArrayList<>();

  @Option(
      names = "--max-rate",
      paramLabel = "SIZE",
      description = "Maximum data read per second, or 'unlimited' (default: 100M).")
  private @Nullable String maxRate;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason for the change, recorded in the history.")
  private String reason = "backup setup";

  SetUpBackupCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    Optional<BackupSettings> before = session.definitions().backup();
    RepositoryAddress address = address(before);
    collectSettings(address, before.isEmpty());
    if (before.isEmpty()) {
      settings.putIfAbsent("differential-days", "30");
    }
    var _ = configure(session, true);
    RepositoryReady ready = connect(session, address);
    Definitions after = configure(session, false);
    Optional<String> previous =
        before
            .map(BackupSettings::repository)
            .filter(old -> !old.equals(address))
            .map(RepositoryAddress::text);
    context.show(
        new BackupSetupOutput(ready, previous),
        page -> {
          show(page, ready, after, session.ask(Endpoints.MANAGED_VOLUMES));
          previous.ifPresent(old -> warnOfChange(page, old));
        });
    return ExitCode.OK;
  }

  private static void warnOfChange(Page page, String previous) {
    page.add(
        Line.WARNING,
        "the repository has changed; the backups in %s remain there, but are no longer listed or pruned"
            .formatted(previous));
    page.add(
        Line.of("  To restore one of them, first switch back with: ")
            .plus(Tone.COMMAND, Fix.hactl("vm", "backup", "setup", previous).text()));
  }

  /** The error omits the argument, which may contain a password. */
  private RepositoryAddress address(Optional<BackupSettings> before) {
    return (repository == null
            ? before.map(BackupSettings::repository)
            : RepositoryAddress.parse(repository))
        .orElseThrow(() ->
            new CommandFailure(
                RequestError.INVALID_ARGUMENT,
                repository == null ? "the repository is missing" : "the repository is not valid",
                Fix.advice("use " + RepositoryAddress.EXPECTED)));
  }

  private void collectSettings(RepositoryAddress address, boolean first) {
    settings.put("repository", address.text());
    if (first && !context.zone().normalized().equals(ZoneOffset.UTC)) {
      settings.put("zone", context.zone().getId());
    }
    Optional.ofNullable(schedule).ifPresent(value -> settings.put("schedule", value));
    Optional.ofNullable(testSchedule).ifPresent(value -> settings.put("test-schedule", value));
    Optional.ofNullable(testCount).ifPresent(value -> settings.put("test-count", value.toString()));
    Optional.ofNullable(checkDays).ifPresent(value -> settings.put("check-days", value.toString()));
    Optional.ofNullable(differentialDays)
        .ifPresent(value -> settings.put("differential-days", value.toString()));
    if (allVolumes) {
      settings.put("all-volumes", "true");
    }
    Optional.ofNullable(maxRate).ifPresent(value -> settings.put("max-rate", value));
    List<String> periods =
        DefinitionKeys.of(BackupSettings.SECTION).names().stream()
            .filter(key -> key.startsWith(RETENTION_PREFIX))
            .map(key -> key.substring(RETENTION_PREFIX.length()))
            .toList();
    for (String rule : keep) {
      String[] parts = rule.split("=", 2);
      if (parts.length < 2 || !periods.contains(parts[0]) || parts[1].isEmpty()) {
        throw new CommandFailure(
            RequestError.INVALID_ARGUMENT,
            "'" + rule + "' is not a valid value for --keep",
            Fix.advice("use " + Phrases.any(periods) + " with a number, such as daily=14"));
      }
      // The name of the loss has the number without a sign or leading zeros.
      settings.put(
          RETENTION_PREFIX + parts[0], parts[1].strip().replaceFirst("^\\+?0*(?=\\d)", ""));
    }
  }

  private Definitions configure(Session session, boolean dryRun) {
    Revision current = session.revision(Optional.empty());
    YamlEdit edit = YamlEdit.of(current.yaml()).orElseThrow();
    try {
      for (Map.Entry<String, Object> setting : settings.entrySet()) {
        edit = edit.put(List.of(BackupSettings.SECTION, setting.getKey()), setting.getValue());
      }
    } catch (YamlEdit.UnsafeEdit e) {
      throw new CommandFailure(
          Kind.INVALID,
          CommandError.INVALID_INPUT_FILE,
          "'" + e.getMessage() + "' cannot be changed without changing other values",
          Fix.hactl("edit"));
    }
    ApplyRequest request =
        new ApplyRequest(
            ApplyRequest.EDITED,
            edit.text(),
            dryRun,
            Optional.of(current.number()),
            reason,
            List.of(),
            namedLosses());
    for (Finding finding : session.ask(Endpoints.APPLY, request).findings()) {
      if (finding.code().equals(Optional.of(FindingCode.CONFIG_SURPRISING_SCHEDULE.code()))) {
        warnings.add(finding.message() + "; " + finding.fix());
      }
      if (finding.severity() == Finding.Severity.ERROR) {
        throw new CommandFailure(
            ApiError.of(RequestError.INVALID_ARGUMENT, finding.message(), Fix.advice(finding.fix()))
                .at("", finding.expected()));
      }
    }
    return current.withItsDefaults(
        YamlReader.definitionsIn(ApplyRequest.EDITED, edit.text()).orElseThrow());
  }

  /** An option that changes a setting names the loss which that change can cause. */
  private List<String> namedLosses() {
    List<String> names = new ArrayList<>();
    Optional.ofNullable(repository).ifPresent(_ -> names.add(LossKind.REPOSITORY.lossName()));
    Optional.ofNullable(schedule).ifPresent(_ -> names.add(LossKind.BACKUP_SCHEDULE.lossName()));
    Optional.ofNullable(checkDays).ifPresent(_ -> names.add(LossKind.REPOSITORY_CHECK.lossName()));
    Optional.ofNullable(testSchedule).ifPresent(_ -> names.add(LossKind.RESTORE_TEST.lossName()));
    settings.forEach((key, value) -> {
      if (key.startsWith(RETENTION_PREFIX)) {
        names.add(ConfigLoss.retentionName(key, value));
      }
    });
    return names;
  }

  /** The daemon reports what it still needs, and a terminal user is then asked for it. */
  private RepositoryReady connect(Session session, RepositoryAddress address) {
    SortedMap<String, String> files = credentials.given(context);
    boolean asked = false;
    while (true) {
      try {
        return session.ask(
            Endpoints.SET_UP_BACKUP,
            new RepositorySetup(address.text(), files, passwordSaved, localDisk, newHostKey));
      } catch (CommandFailure e) {
        boolean canAsk = new Consent(context, false).canAsk();
        if (canAsk && !asked && e.error().is(BackupError.BACKUP_CREDENTIALS_MISSING)) {
          BackupCredentialOptions.complete(context, address, files);
          asked = true;
        } else if (canAsk
            && !passwordSaved
            && e.error().is(BackupError.BACKUP_PASSWORD_NOT_SAVED)) {
          confirmPassword(e.error().message(), files);
        } else {
          throw e;
        }
      }
    }
  }

  private void confirmPassword(String warning, Map<String, String> files) {
    context.print(context.page().add(Line.WARNING, warning + "."));
    String copy =
        SecretInput.prompt(
            context, "To create it, store the password, and enter it from your copy: ");
    if (!files.computeIfAbsent(CredentialFile.PASSWORD.fileName(), _ -> copy).equals(copy)) {
      throw new CommandFailure(
          Kind.REFUSED,
          CommandError.NOT_CONFIRMED,
          "the passwords do not match; nothing was changed");
    }
    passwordSaved = true;
  }

  private void show(
      Page page, RepositoryReady ready, Definitions definitions, ManagedVolumeList state) {
    BackupSettings backup = definitions.backup().orElseThrow();
    page.add(
        Line.GOOD,
        "The repository %s %s, and works on %s."
            .formatted(
                ready.repository(),
                ready.created() ? "was created" : "exists",
                Phrases.all(ready.nodes())));
    page.add(
        backup
                .schedule()
                .map(cron -> nextRuns(cron, backup.zone()))
                .filter(runs -> !runs.isEmpty())
                .map(runs ->
                    "The next backups start on %s (%s)"
                        .formatted(String.join(", ", runs), backup.zone()))
                .orElse("No backups are scheduled; --schedule changes that")
            + ". To back up now, run: hactl vm backup run");
    warnings.forEach(warning -> page.add(Line.WARNING, warning));
    for (NodeName node : ready.offline()) {
      page.add(
          Line.WARNING,
          node + " is offline and lacks the credentials; repeat this command when it is online");
    }
    BackupCoverage.subjects(definitions, state.vms(), state.volumes()).stream()
        .filter(subject ->
            subject.kind() == BackupSubject.SubjectKind.RAW_VOLUME && backup.allVolumes().isEmpty())
        .forEach(subject ->
            page.add(
                Line.WARNING,
                subject.text() + " is not backed up; to include it, add --all-volumes"));
  }

  private List<String> nextRuns(String cron, String zone) {
    Function<Instant, Optional<Instant>> next = after -> new QuartzCron().next(cron, zone, after);
    DateTimeFormatter weekday =
        DateTimeFormatter.ofPattern("EEE ", Locale.ENGLISH).withZone(ZoneId.of(zone));
    return Stream.iterate(next.apply(context.now()), Optional::isPresent, run -> run.flatMap(next))
        .limit(3)
        .flatMap(Optional::stream)
        .map(run -> weekday.format(run) + Times.minute(run, ZoneId.of(zone)))
        .toList();
  }
}
