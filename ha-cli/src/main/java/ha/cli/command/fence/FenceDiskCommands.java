package ha.cli.command.fence;
import ha.cli.command.support.CommandGroup;

import ha.api.ApiError.Kind;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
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
import ha.model.Shell;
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
        "Shared disks with message slots, for devices of agent disk.",
        "say create, list or clear",
        new Create(),
        new ListSlots(),
        new Clear());
  }

  /** {@code hactl fence disk create}. */
  @Command(
      name = "create",
      description = {
        "Prepares a shared disk, once, on one node. What stands at its beginning is lost.",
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
        description = "Every node that is to have a slot.")
    private List<NodeName> nodes = new ArrayList<>();

    @Option(names = "--cluster", paramLabel = "NAME", description = "Whose disk it is; for people.")
    private String cluster = "";

    @Option(
        names = "--loss-timeout",
        paramLabel = "TIME",
        description = "After this time without a good read the disk counts as lost (default: 5s).")
    private Duration lossTimeout = Duration.ofSeconds(5);

    @Option(names = "--yes", description = "Also if the disk was prepared before.")
    private boolean yes;

    @Override
    public Integer call() {
      try {
        if (!yes && FenceDisk.isPrepared(device)) {
          throw new CommandFailure(
              Kind.REFUSED,
              device + " is prepared already; nodes may be watching it",
              "hactl fence disk list " + Shell.word(device) + "; to begin anew: --yes");
        }
        FenceDisk.create(device, cluster, nodes, lossTimeout, context.now());
      } catch (IOException e) {
        throw new CommandFailure(
            Kind.INTERNAL, "the disk cannot be prepared: " + e.getMessage(), "are you root?");
      }
      context.print(context.page().add(Line.GOOD.plus(device + " has slots for " + nodes)));
      return ExitCode.OK;
    }
  }

  /** {@code hactl fence disk list}. */
  @Command(
      name = "list",
      description = "Shows what stands on a shared disk: who watches it, which messages.")
  private final class ListSlots implements Callable<Integer> {
    @Parameters(paramLabel = "DEVICE", description = "The disk.")
    private Path device = Path.of("/");

    /** What is printed as JSON. */
    private record Listing(DiskHeader header, List<Slot> slots) {}

    /** One node's. */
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
                    + ", prepared "
                    + Times.moment(header.created(), context.zone())
                    + ", lost after "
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
        throw new CommandFailure(Kind.INTERNAL, String.valueOf(e.getMessage()), "are you root?");
      }
    }

    private static Line watched(Optional<DiskPresence> presence) {
      return presence
          .map(p ->
              Line.of("watched by life " + p.life())
                  .plus(Tone.FAINT, ", watchdog " + Times.precise(p.watchdog())))
          .orElse(Line.of(Tone.WARNING, "watched by nobody"));
    }

    private Line message(DiskMessage message) {
      return switch (message.kind()) {
        case CLEAR -> Line.of(Tone.FAINT, "no message");
        case RESET ->
            Line.of(Tone.BAD, "be reset")
                .plus(
                    " (life "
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
        "Takes the message in a node's slot back, or mends a damaged slot. Needed only by hand: a",
        "message is void once the node's daemon has begun anew. A fence under way is not confirmed"
            + " then."
      })
  private final class Clear implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "DEVICE", description = "The disk.")
    private Path device = Path.of("/");

    @Parameters(index = "1", paramLabel = "NODE", description = "Whose slot.")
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
            "cleared by hand");
      } catch (IOException e) {
        throw new CommandFailure(Kind.INTERNAL, String.valueOf(e.getMessage()), "are you root?");
      }
      context.print(context.page().add(Line.GOOD.plus("the slot of " + node + " is clear")));
      return ExitCode.OK;
    }
  }
}
