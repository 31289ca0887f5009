package ha.cli.command.vm;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.VolumeError;
import ha.api.backup.BackupChoice;
import ha.api.job.BackupMessages.BackupQuery;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.Session;
import ha.cli.command.volume.JobOptions;
import ha.cli.command.volume.JobStarter;
import ha.cli.command.volume.StorageOptions;
import ha.cli.command.volume.StorageOptions.NodePairOptions;
import ha.cli.text.Times;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSubject;
import ha.model.backup.StoredBackup;
import ha.model.message.Fix;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl vm restore}. */
@Command(
    name = "restore",
    description = {
      "Restore a VM or a volume from the backup repository.",
      "It gets new disks, and nothing is overwritten unless you add --in-place."
    },
    footer = {
      "",
      "Examples:",
      "  hactl vm restore web --as web-copy",
      "  hactl vm restore web --backup 5f3a9c1e --in-place"
    })
final class RestoreVmCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final JobOptions options = new JobOptions();
  @Mixin private final FileSystemOption fileSystem = new FileSystemOption();
  @Mixin private final StorageOptions storage = new StorageOptions();
  @Mixin private final NodePairOptions pair = new NodePairOptions();

  @Parameters(
      paramLabel = "NAME",
      description = "Current name of the VM or volume, or else its name in the backup.")
  private ResourceId name = VmCommands.NONE;

  @Option(
      names = "--backup",
      paramLabel = "ID",
      description = "Backup from 'hactl vm backup list' (default: the newest one).")
  private @Nullable String id;

  @Option(
      names = "--as",
      paramLabel = "NAME",
      description = "Name of the restored VM or volume (default: its name in the backup).")
  private @Nullable ResourceId as;

  @Option(
      names = "--in-place",
      description = "Stop the existing VM or file system, and overwrite its data.")
  private boolean inPlace;

  @Option(
      names = "--confirm",
      paramLabel = "NAME",
      description = "With --in-place: the name again, instead of the question.")
  private @Nullable String confirm;

  @Option(
      names = "--keep-settings",
      description = "With --in-place: restore only the disks, and keep the VM's current settings.")
  private boolean keepSettings;

  @Option(
      names = "--bridge",
      paramLabel = "NAME",
      description = "Network bridge (default: the saved one, or the only one that the nodes have).")
  private @Nullable String bridge;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "Replace a saved setting, such as memory=4G. Can be repeated.")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--mount",
      paramLabel = "DIRECTORY",
      description = "Mount point of a restored volume (default: the saved one).")
  private @Nullable String mount;

  @Option(names = "--start", description = "Start the restored VM (default: add it as stopped).")
  private boolean start;

  RestoreVmCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    checkOptions();
    Session session = new Session(context);
    BackupLookup lookup = BackupLookup.of(context);
    StoredBackup backup = lookup.select(name.value(), id);
    BackupManifest manifest =
        session.ask(Endpoints.BACKUP_MANIFEST, new BackupQuery(backup.id())).manifest();
    String source =
        "the backup %s of %s from %s"
            .formatted(
                backup.shortId(),
                backup.subject().text(),
                Times.minute(backup.at(), context.zone()));
    ResourceId target = as == null ? defaultTarget(lookup.choice(), backup) : as;
    JobStarter starter = new JobStarter(context, options, warnings(lookup.choice(), backup));
    if (!context.json()) {
      context.print(context.page().add("Using " + source + "."));
    }
    if (inPlace) {
      String noun = manifest.vm().isPresent() ? "VM" : "volume";
      String volumeId = volumeId(lookup.choice().state(), target, manifest, noun);
      return starter.runConfirmedByName(
          new RestoreInPlace(target, backup.id(), manifest, volumeId, keepSettings),
          noun,
          target,
          confirm,
          "this stops %s, and permanently replaces its data with %s%s"
              .formatted(
                  target,
                  source,
                  volumeId.equals(backup.subject().source())
                      ? ""
                      : ", which was made of another " + noun));
    }
    return starter.run(
        new RestoreAsNew(
            target,
            backup.id(),
            manifest,
            fileSystem.addedTo(storage.target(pair)),
            SetVmCommand.parse(settings),
            Optional.ofNullable(bridge),
            Optional.ofNullable(mount),
            Optional.of(start).filter(_ -> start || manifest.vm().isPresent())));
  }

  private List<String> warnings(BackupChoice choice, StoredBackup backup) {
    List<String> warnings = new ArrayList<>();
    choice
        .laterName(backup)
        .filter(_ -> id == null)
        .ifPresent(later ->
            warnings.add(
                "This VM was renamed, and has newer backups under the name " + later + "."));
    if (backup.suspect().isPresent()) {
      warnings.add(
          "This backup is suspect: a later one found changes that it may lack. Prefer a full"
              + " backup.");
    }
    return warnings;
  }

  /** The name of a VM can stand for the backup of its volume. */
  private ResourceId defaultTarget(BackupChoice choice, StoredBackup backup) {
    return choice.state().volumes().stream()
        .filter(volume ->
            backup.subject().kind() != BackupSubject.SubjectKind.VM
                && volume.id().equals(backup.subject().source()))
        .map(ManagedVolume::name)
        .findFirst()
        .orElse(name);
  }

  private void checkOptions() {
    if (!inPlace && (confirm != null || keepSettings)) {
      throw StorageOptions.usage(
          "--confirm and --keep-settings need --in-place", "add --in-place, or omit them");
    }
    boolean creates = bridge != null || mount != null || start || !settings.isEmpty();
    if (inPlace
        && (creates || !fileSystem.addedTo(storage.target(pair)).equals(StorageTarget.DEFAULT))) {
      throw StorageOptions.usage(
          "--in-place uses the existing VM or volume, so the options for a new one do not apply",
          "omit --disk, --vg, --file-system, --nodes, --link, --bridge, --set, --mount and"
              + " --start");
    }
  }

  private static String volumeId(
      ManagedVolumeList state, ResourceId target, BackupManifest manifest, String noun) {
    Optional<String> found =
        manifest.vm().isPresent()
            ? state.vms().stream()
                .filter(vm -> vm.name().equals(target))
                .map(VmRecord::volumeId)
                .findFirst()
            : state.volumes().stream()
                .filter(volume -> volume.name().equals(target))
                .map(volume -> volume.id())
                .findFirst();
    return found.orElseThrow(() ->
        new CommandFailure(
            ApiError.Kind.NOT_FOUND,
            manifest.vm().isPresent() ? VolumeError.NO_SUCH_VM : VolumeError.NO_SUCH_VOLUME,
            "the cluster has not created a " + noun + " named '" + target + "'",
            Fix.advice("omit --in-place to create it from the backup")));
  }
}
