package ha.cli.command.drbd;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Replica;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code hactl drbd status}. */
@Command(
    name = "status",
    description =
        "Show the state of each DRBD volume on every node. Exits with code 3 if a volume is not in"
            + " sync.")
public record DrbdStatusCommand(Context context) implements Callable<Integer> {
  private static final String UP_TO_DATE = "UpToDate";

  @Override
  public Integer call() {
    Session session = new Session(context);
    SortedMap<String, List<Replica>> all = Replica.all(session.ask(Endpoints.ATTRIBUTES));
    ClusterStatus status = session.status();
    context.show(all, page -> volumes(page, all, status));
    boolean whole =
        all.entrySet().stream()
            .allMatch(e ->
                e.getValue().stream().allMatch(DrbdStatusCommand::isWhole)
                    && behind(e.getKey(), status).isEmpty());
    return whole ? ExitCode.OK : ExitCode.CONDITION_FALSE;
  }

  private static void volumes(
      Page page, SortedMap<String, List<Replica>> all, ClusterStatus status) {
    if (all.isEmpty()) {
      page.remark("No agent reports a replicated volume.");
    }
    all.forEach((resource, sides) -> {
      page.heading(resource + " (" + sides.getFirst().device() + ")");
      Table table = new Table(Table.KEEP, Table.KEEP, Table.KEEP, 1);
      sides.forEach(side -> table.row(row(side)));
      table.onto(page, 2);
      findings(page, resource, sides, status);
    });
  }

  private static Line[] row(Replica side) {
    Tone disk = isWell(side.disk()) ? Tone.GOOD : Tone.BAD;
    String peers =
        side.peers().stream()
            .map(p -> "to " + p.name() + ": " + p.connection() + peerDisk(p))
            .collect(Collectors.joining("; "));
    String frozen =
        side.suspended().isEmpty() ? "" : "; I/O is suspended (" + side.suspended() + ")";
    return new Line[] {
      Line.of(Tone.STRONG, side.node().value()),
      Line.of(side.role()),
      Line.of(disk, side.disk()),
      Line.of(
          Tone.FAINT,
          (peers.isEmpty() ? "no connection" : peers)
              + frozen
              + side.resync().map(resync -> "; " + resync.text()).orElse(""))
    };
  }

  private static String peerDisk(Replica.Peer peer) {
    return peer.isConnected() ? ", " + peer.disk() + " there" : "";
  }

  private static boolean isWhole(Replica side) {
    return isWell(side.disk())
        && side.suspended().isEmpty()
        && !side.peers().isEmpty()
        && side.peers().stream().allMatch(p -> p.isConnected() && isWell(p.disk()));
  }

  /** A client of the others, such as a tie-breaker, is to have no disk. */
  private static boolean isWell(String disk) {
    return disk.equals(UP_TO_DATE) || disk.equals("Client");
  }

  private static void findings(
      Page page, String resource, List<Replica> sides, ClusterStatus status) {
    Optional<String> split = Replica.splitBrain(sides);
    if (split.isPresent()) {
      page.add(Line.of(Tone.BAD, "  ✖ "), split.get());
      page.add(
          Line.of("    do: "),
          Line.of(Tone.COMMAND, "hactl drbd resolve " + resource + " --keep NODE")
              .plus(
                  ", where NODE is the node whose data you want to keep; the other node's changes"
                      + " will be lost"));
    }
    if (sides.size() == 1 && sides.getFirst().isOutdated()) {
      NodeName node = sides.getFirst().node();
      page.add(
          Line.of(Tone.WARNING, "  ▲ "),
          "the data on "
              + node
              + " is outdated, because another node kept writing while the two nodes were"
              + " disconnected");
      page.add(
          Line.of("    do: "),
          Line.of("start the other node; if it is permanently lost, run: ")
              .plus(Tone.COMMAND, "hactl drbd resolve " + resource + " --keep " + node)
              .plus(" (on " + node + ")"));
    }
    behind(resource, status)
        .forEach(active ->
            page.add(
                Line.of(Tone.WARNING, "  ▲ "),
                "the replica on "
                    + ((ReplicaBehind) active.override()).node()
                    + " fell behind "
                    + Times.ago(active.since(), status.at())
                    + " and is not promoted until it has caught up"));
  }

  private static List<OverrideFact> behind(String resource, ClusterStatus status) {
    return status.overrides().stream()
        .filter(
            a -> a.override() instanceof ReplicaBehind b && b.resource().value().equals(resource))
        .toList();
  }
}
