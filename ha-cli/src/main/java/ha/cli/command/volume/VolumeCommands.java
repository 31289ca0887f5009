package ha.cli.command.volume;

import ha.api.Endpoints;
import ha.api.VolumeError;
import ha.api.job.VolumeRequest;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.support.TimeArguments;
import ha.cli.command.volume.StorageOptions.NodePairOptions;
import ha.cli.command.volume.VolumeView.VolumeStatus;
import ha.cli.text.Line;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFileSystem;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl volume}. */
public record VolumeCommands(Context context) {
  private static final ResourceId NONE = new ResourceId("none");

  public CommandLine group() {
    return CommandGroup.of(
        "volume",
        "Create and maintain replicated volumes (DRBD on LVM).",
        "use the subcommand 'create', 'list', 'show', 'grow', 'verify', 'repair',"
            + " 'replace-disk', 'replicate', 'remove' or"
            + " 'bench'",
        new CreateVolumeCommand(),
        new ListVolumesCommand(),
        new ShowVolumeCommand(),
        new GrowVolumeCommand(),
        new VerifyVolumeCommand(),
        new RepairVolumeCommand(),
        new ReplaceDiskCommand(),
        new ReplicateCommand(context),
        new RemoveVolumeCommand(),
        new BenchCommand());
  }

  private static VolumeFileSystem.Type type(
      String option, String text, VolumeFileSystem.Type... allowed) {
    return Arrays.stream(allowed)
        .filter(type -> type.text().equals(text))
        .findFirst()
        .orElseThrow(() ->
            StorageOptions.usage(
                option + " does not support '" + text + "'",
                "use --filesystem ext4, --filesystem xfs or --shared ocfs2"));
  }

  private VolumeStatus find(ResourceId name) {
    List<VolumeStatus> all = VolumeView.all(new Session(context));
    return all.stream()
        .filter(volume -> volume.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new CommandFailure(
                VolumeError.NO_SUCH_VOLUME,
                "there is no volume named '" + name + "'",
                Fix.hactl("volume", "list")));
  }

  @Command(
      name = "create",
      description = {
        "Create a volume that is replicated between two nodes, and add it to the cluster.",
        "Without a file system, the volume is the disk of one VM, which can migrate live."
      })
  final class CreateVolumeCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();
    @Mixin private final StorageOptions storage = new StorageOptions();
    @Mixin private final NodePairOptions pair = new NodePairOptions();

    @Parameters(
        paramLabel = "NAME",
        description = "Name of the volume and of its cluster resource.")
    private ResourceId name = NONE;

    @Option(
        names = "--size",
        required = true,
        paramLabel = "SIZE",
        description = "Usable size, such as 50G.")
    private String size = "";

    @Option(
        names = "--filesystem",
        paramLabel = "ext4|xfs",
        description = "Create a file system that is mounted on one node at a time.")
    private @Nullable String filesystem;

    @Option(
        names = "--shared",
        paramLabel = "ocfs2",
        description = "Create a cluster file system that is mounted on both nodes.")
    private @Nullable String shared;

    @Option(
        names = "--mount",
        paramLabel = "DIRECTORY",
        description = "Mount point of the file system (default: /srv/NAME).")
    private @Nullable String mount;

    @Option(
        names = "--port",
        paramLabel = "PORT",
        description = "TCP port for the replication (default: the first free port from 7900).")
    private @Nullable Integer port;

    @Option(
        names = "--if-missing",
        description = "Change nothing and exit with code 0 if the volume already exists.")
    private boolean ifMissing;

    @Override
    public Integer call() {
      if (ifMissing
          && new Session(context)
              .ask(Endpoints.MANAGED_VOLUMES).volumes().stream()
                  .anyMatch(volume -> volume.name().equals(name) && volume.complete())) {
        return JobStarter.unchanged(context, "no changes: " + name + " already exists");
      }
      return new JobStarter(context, options)
          .run(
              new VolumeRequest.CreateVolume(
                  name,
                  StorageOptions.bytes(size),
                  storage.target(pair),
                  fileSystem(),
                  Optional.ofNullable(port)));
    }

    private Optional<VolumeFileSystem> fileSystem() {
      if (filesystem != null && shared != null) {
        throw StorageOptions.usage(
            "--filesystem and --shared cannot be used together", "choose one of them");
      }
      Optional<VolumeFileSystem.Type> type =
          Optional.ofNullable(filesystem)
              .map(text ->
                  type("--filesystem", text, VolumeFileSystem.Type.EXT4, VolumeFileSystem.Type.XFS))
              .or(() ->
                  Optional.ofNullable(shared)
                      .map(text -> type("--shared", text, VolumeFileSystem.Type.OCFS2)));
      if (type.isEmpty() && mount != null) {
        throw StorageOptions.usage(
            "--mount needs a file system",
            "add --filesystem ext4, --filesystem xfs or --shared ocfs2");
      }
      String directory = mount == null ? "/srv/" + name : mount.replaceFirst("(?<=.)/+$", "");
      return type.map(found -> new VolumeFileSystem(found, directory));
    }
  }

  @Command(name = "list", description = "List the volumes and their replication state.")
  final class ListVolumesCommand implements Callable<Integer> {
    @Override
    public Integer call() {
      List<VolumeStatus> volumes = VolumeView.all(new Session(context));
      context.show(volumes, page -> VolumeView.list(page, volumes));
      return ExitCode.OK;
    }
  }

  @Command(
      name = "show",
      description = "Show the layout, the replicas and the last verification of a volume.")
  final class ShowVolumeCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "Volume to show.")
    private ResourceId name = NONE;

    @Override
    public Integer call() {
      VolumeStatus volume = find(name);
      context.show(volume, page -> VolumeView.show(page, volume, context));
      return ExitCode.OK;
    }
  }

  @Command(name = "grow", description = "Grow a volume and its file system while they are in use.")
  final class GrowVolumeCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "Volume to grow.")
    private ResourceId name = NONE;

    @Option(
        names = "--size",
        required = true,
        paramLabel = "[+]SIZE",
        description = "New size, such as 80G, or the size to add, such as +30G.")
    private String size = "";

    @Override
    public Integer call() {
      long bytes = StorageOptions.bytes(size.replaceFirst("^\\+", ""));
      long current =
          size.startsWith("+") ? find(name).managed().map(ManagedVolume::bytes).orElse(0L) : 0;
      return new JobStarter(context, options)
          .run(new VolumeRequest.GrowVolume(name, current + bytes));
    }
  }

  @Command(
      name = "verify",
      description = {
        "Compare the two replicas of a volume while it is in use, or schedule such comparisons.",
        "New volumes are verified every 30 days. Exits with code 1 if the replicas differ."
      })
  final class VerifyVolumeCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "Volume to verify.")
    private ResourceId name = NONE;

    @Option(
        names = "--every",
        paramLabel = "TIME|never",
        description = "Do not verify now, but at this interval, such as 30d.")
    private @Nullable String every;

    @Option(
        names = "--starting",
        paramLabel = "TIME",
        description =
            "With --every: the time of the first run, such as 02:00 (default: after one interval).")
    private @Nullable String starting;

    @Override
    public Integer call() {
      JobStarter starter = new JobStarter(context, options);
      if (every == null && starting != null) {
        throw StorageOptions.usage(
            "--starting needs --every", "add an interval, such as --every 30d");
      } else if (every == null) {
        return starter.run(new VolumeRequest.VerifyVolume(name));
      }
      Optional<VerifyState.VerifySchedule> schedule =
          Optional.of(every).filter(text -> !text.equals("never")).map(this::schedule);
      String is = options.dryRun ? " would be " : " is ";
      String text =
          schedule
              .map(due -> name + is + "verified " + VolumeView.schedule(due, context))
              .orElse(name + is + "verified only on request");
      context.show(
          starter.send(new VolumeRequest.ScheduleVerify(name, schedule), options.dryRun),
          page ->
              page.add(
                  Line.GOOD,
                  options.dryRun ? text + ". This was a dry run, so nothing was changed." : text));
      return ExitCode.OK;
    }

    private VerifyState.VerifySchedule schedule(String text) {
      Duration interval =
          Durations.read(text)
              .orElseThrow(() ->
                  StorageOptions.usage(
                      "'" + text + "' is not an interval",
                      "use days or hours, such as 30d or 12h, or use never"));
      return new VerifyState.VerifySchedule(
          interval,
          starting == null ? context.now().plus(interval) : TimeArguments.ahead(starting, context));
    }
  }

  @Command(
      name = "repair",
      description = {
        "Copy the blocks that a verification found to differ from the Primary to the other"
            + " replica.",
        "The volume stays in use, and is verified again afterward."
      })
  final class RepairVolumeCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "Volume to repair.")
    private ResourceId name = NONE;

    @Option(
        names = "--keep",
        paramLabel = "NODE",
        description = "Node whose data is kept. The command is refused unless this is the Primary.")
    private @Nullable NodeName keep;

    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .runConfirmed(
              new VolumeRequest.RepairVolume(name, Optional.ofNullable(keep)),
              "Repair the volume?");
    }
  }

  @Command(
      name = "replace-disk",
      description = {
        "Move one replica of a volume to another disk, or rebuild it from the healthy replica.",
        "Use it before or after a disk failure, and on a server that replaces a node."
      })
  final class ReplaceDiskCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();
    @Mixin private final StorageOptions storage = new StorageOptions();

    @Parameters(paramLabel = "NAME", description = "Volume to repair.")
    private ResourceId name = NONE;

    @Option(
        names = "--node",
        required = true,
        paramLabel = "NODE",
        description = "Node whose replica is moved or rebuilt.")
    private NodeName node = new NodeName("none");

    @Option(
        names = "--confirm",
        paramLabel = "NAME",
        description = "The volume's name again, instead of the question.")
    private @Nullable String confirm;

    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .runConfirmedByName(
              new VolumeRequest.ReplaceDisk(name, node, storage.target(new NodePairOptions())),
              name,
              confirm,
              "this copies "
                  + name
                  + " to the new location on "
                  + node
                  + ", and discards the old replica there");
    }
  }

  @Command(
      name = "remove",
      description = "Remove a volume from the cluster, and delete its data on both nodes.")
  final class RemoveVolumeCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();

    @Parameters(paramLabel = "NAME", description = "Volume to delete.")
    private ResourceId name = NONE;

    @Option(
        names = "--confirm",
        paramLabel = "NAME",
        description = "The volume's name again, instead of the question.")
    private @Nullable String confirm;

    @Override
    public Integer call() {
      return new JobStarter(context, options)
          .runConfirmedByName(
              new VolumeRequest.RemoveVolume(name),
              name,
              confirm,
              "this permanently deletes all data of " + name + " on both nodes");
    }
  }

  @Command(
      name = "bench",
      description = {
        "Measure with fio what replication costs on this hardware.",
        "Uses scratch volumes, and deletes them afterward. It slows down the running VMs."
      })
  final class BenchCommand implements Callable<Integer> {
    @Mixin private final JobOptions options = new JobOptions();
    @Mixin private final StorageOptions storage = new StorageOptions();
    @Mixin private final NodePairOptions pair = new NodePairOptions();

    @Option(
        names = "--size",
        paramLabel = "SIZE",
        description = "Size of each scratch volume (default: 2G).")
    private String size = "2G";

    @Option(
        names = "--duration",
        paramLabel = "TIME",
        description = "Length of each of the 12 or 15 tests (default: 10s).")
    private Duration duration = Duration.ofSeconds(10);

    @Option(
        names = "--shared",
        paramLabel = "ocfs2",
        description = "Also measure the cluster file system.")
    private @Nullable String shared;

    @Override
    public Integer call() {
      boolean ocfs2 =
          Optional.ofNullable(shared)
              .map(text -> type("--shared", text, VolumeFileSystem.Type.OCFS2))
              .isPresent();
      return new JobStarter(context, options)
          .runConfirmed(
              new VolumeRequest.BenchVolumes(
                  StorageOptions.bytes(size), storage.target(pair), duration, ocfs2),
              "Start the benchmark?");
    }
  }
}
