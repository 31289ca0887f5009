package ha.cli.command.fence;

import ha.api.ApiError.Kind;
import ha.cli.CommandError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.command.support.CommandGroup;
import ha.cli.text.Line;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.fencing.disk.DiskHeader;
import ha.fencing.disk.DiskMessage;
import ha.fencing.disk.DiskPresence;
import ha.fencing.disk.FenceDisk;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.message.Fix;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl fence disk}. */
record FenceDiskCommands(Context context) {
  CommandLine group() {
    return CommandGroup.of(
        "disk",
        "Manage the shared disks that the fence agent 'disk' uses.",
        "use the subcommand 'create', 'list' or 'clear'",
        new Create(),
        new ListSlots(),
        new Clear());
  }

  /** {@code hactl fence disk create}. */
  @Command(
      name = "create",
      description = {
        "Initialize a shared disk for fencing. Run it once, on one node. It overwrites the start of"
            + " the disk.",
        "Example: hactl fence disk create /dev/disk/by-id/wwn-0x5 --node alice,bob"
      })
  private final class Create implements Callable<Integer> {
    @Parameters(
        paramLabel = "DEVICE",
        description = "A disk or partition that is used for nothing else.")
    private Path device = Path.of("/");

    @Option(
        names = "--node",
        paramLabel = "NODE",
        split = ",",
        required = true,
        description = "The nodes that get a message slot.")
    private List<NodeName> nodes = new ArrayList<>();

    @Option(
        names = "--cluster",
        paramLabel = "NAME",
        description = "Cluster name to store on the disk as a label.")
    private String cluster = "";

    @Option(
        names = "--loss-timeout",
        paramLabel = "TIME",
        description =
            "The disk is considered lost after this time without a successful read (default: 5s).")
    private Duration lossTimeout = Duration.ofSeconds(5);

    @Option(names = "--yes", description = "Overwrite a disk that is already initialized.")
    private boolean yes;

    @Override
    public Integer call() {
      try {
        if (!yes && FenceDisk.isPrepared(device)) {
          throw new CommandFailure(
              Kind.REFUSED,
              CommandError.FENCE_DISK_EXISTS,
              device + " is already initialized, and nodes may be using it",
              Fix.hactl("fence", "disk", "list", device),
              Fix.advice("repeat the command with --yes to initialize it again"));
        }
        FenceDisk.create(device, cluster, nodes, lossTimeout, context.now());
      } catch (IOException e) {
        throw new CommandFailure(
            Kind.INTERNAL,
            CommandError.FENCE_DISK_ERROR,
            "cannot initialize the disk: " + e.getMessage(),
            Fix.advice("check the device, and run the command as root"));
      }
      context.print(context.page().add(Line.GOOD.plus(device + " has slots for " + nodes)));
      return ExitCode.OK;
    }
  }

  /** {@code hactl fence disk list}. */
  @Command(
      name = "list",
      description =
          "Show the slots of a shared disk: the nodes that monitor it, and their fence messages.")
  private final class ListSlots implements Callable<Integer> {
    @Parameters(paramLabel = "DEVICE", description = "The disk.")
    private Path device = Path.of("/");

    /** The JSON output. */
    private record Listing(DiskHeader header, List<Slot> slots) {}

    /** The slot of one node. */
    private record Slot(DiskMessage message, Optional<DiskPresence> watchedBy) {}

    @Override
    public Integer call() {
      Listing listing = read();
      context.show(
          listing,
          page -> {
            DiskHeader header = listing.header();
            page.add(
                device
                    + (header.cluster().isEmpty() ? "" : " of cluster " + header.cluster())
                    + ", initialized "
                    + Times.moment(header.created(), context.zone())
                    + ", considered lost if it cannot be read for "
                    + Times.precise(header.lossTimeout()));
            Table table = Table.of(3);
            for (Slot slot : listing.slots()) {
              table.row(
                  Line.of(Tone.STRONG, slot.message().node().value()),
                  watched(slot.watchedBy()),
                  message(slot.message()));
            }
            table.onto(page, 2);
          });
      return ExitCode.OK;
    }

    private Listing read() {
      try (FenceDisk disk = FenceDisk.open(device)) {
        List<Slot> slots = new ArrayList<>();
        for (NodeName node : disk.header().nodes()) {
          slots.add(new Slot(disk.message(node), disk.presence(node)));
        }
        return new Listing(disk.header(), slots);
      } catch (IOException e) {
        throw new CommandFailure(
            Kind.INTERNAL,
            CommandError.FENCE_DISK_ERROR,
            String.valueOf(e.getMessage()),
            Fix.advice("check the device, and run the command as root"));
      }
    }

    private static Line watched(Optional<DiskPresence> presence) {
      return presence
          .map(p ->
              Line.of("monitored by incarnation " + p.life())
                  .plus(Tone.FAINT, ", watchdog " + Times.precise(p.watchdog())))
          .orElse(Line.of(Tone.WARNING, "not monitored"));
    }

    private Line message(DiskMessage message) {
      return switch (message.kind()) {
        case CLEAR -> Line.of(Tone.FAINT, "no message");
        case RESET ->
            Line.of(Tone.BAD, "fence message")
                .plus(
                    " (incarnation "
                        + message.incarnation()
                        + "), from "
                        + message.from()
                        + " at "
                        + Times.moment(message.at(), context.zone()));
      };
    }
  }

  /** {@code hactl fence disk clear}. */
  @Command(
      name = "clear",
      description = {
        "Clear the fence message in a node's slot, or repair a damaged slot. This is rarely needed,"
            + " because a",
        "message expires when the node's daemon restarts. If you clear the slot while the node is"
            + " being fenced, the fencing will not be confirmed."
      })
  private final class Clear implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DEVICE", description = "The disk.")
    private Path device = Path.of("/");

    @Parameters(index = "1", paramLabel = "NODE", description = "The node whose slot is cleared.")
    private NodeName node = new NodeName("none");

    @Override
    public Integer call() {
      try (FenceDisk disk = FenceDisk.open(device)) {
        disk.send(
            node,
            DiskMessage.Kind.CLEAR,
            Incarnation.UNKNOWN,
            System.getProperty("user.name", ""),
            context.now(),
            "cleared manually");
      } catch (IOException e) {
        throw new CommandFailure(
            Kind.INTERNAL,
            CommandError.FENCE_DISK_ERROR,
            String.valueOf(e.getMessage()),
            Fix.advice("check the device, and run the command as root"));
      }
      context.print(context.page().add(Line.GOOD.plus("the slot of " + node + " is clear")));
      return ExitCode.OK;
    }
  }
}
