package ha.cli.command.vm;

import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.backup.BackupChoice;
import ha.api.job.BackupMessages.BackupQuery;
import ha.api.job.VolumeRequest.PruneBackups;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.text.Times;
import ha.model.ResourceId;
import ha.model.backup.StoredBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm backup remove}. */
@Command(
    name = "remove",
    description = "Delete one backup, or all backups of a VM that no longer exists.",
    footer = {"", "Example: hactl vm backup remove --all wiki"})
final class RemoveBackupCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final JobOptions options = new JobOptions();

  @Parameters(
      paramLabel = "ID",
      description =
          "The ID from 'hactl vm backup list'. With --all, also the name of a former VM or volume.")
  private String id = "";

  @Option(
      names = "--all",
      description =
          "Delete all backups of that former VM or volume. Those of a new one with its name"
              + " remain.")
  private boolean all;

  @Option(
      names = "--confirm",
      paramLabel = "NAME",
      description = "The name of the backup's VM, volume or node, instead of the question.")
  private @Nullable String confirm;

  RemoveBackupCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    List<String> warnings = new ArrayList<>();
    List<StoredBackup> backups =
        all
            ? ofFormerVm(warnings)
            : List.of(
                new Session(context).ask(Endpoints.BACKUP_MANIFEST, new BackupQuery(id)).backup());
    StoredBackup newest = backups.getLast();
    List<String> ids = backups.stream().map(StoredBackup::id).toList();
    return new JobStarter(context, options, warnings)
        .runConfirmedByName(
            new PruneBackups(Optional.of(ids.getFirst()), false, ids.subList(1, ids.size())),
            switch (newest.subject().kind()) {
              case VM -> "VM";
              case VOLUME, RAW_VOLUME -> "volume";
              case CLUSTER -> "node";
            },
            new ResourceId(
                backups.stream().anyMatch(one -> one.subject().name().equals(id))
                    ? id
                    : newest.subject().name()),
            confirm,
            (ids.size() == 1
                    ? "this permanently deletes the backup of %s from %s"
                    : "this permanently deletes all "
                        + ids.size()
                        + " backups of %s, the newest from %s")
                .formatted(newest.subject().text(), Times.minute(newest.at(), context.zone())));
  }

  private List<StoredBackup> ofFormerVm(List<String> warnings) {
    BackupChoice choice = BackupLookup.of(context).choice();
    try {
      List<StoredBackup> backups = choice.ofFormer(id);
      choice
          .heirOf(backups.getLast())
          .ifPresent(heir ->
              warnings.add(
                  "%s was restored from these backups, and has none of its own yet."
                      .formatted(heir)));
      return backups;
    } catch (Refusal e) {
      throw new CommandFailure(e.error());
    }
  }
}
