package ha.cli.command.drbd;

import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Replica;
import ha.api.ReplicaProblems;
import ha.api.ReplicaSet;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.OperatorOverride.ReplicaBehind;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

  @Override
  public Integer call() {
    Session session = new Session(context);
    SortedMap<String, List<Replica>> all = Replica.all(session.ask(Endpoints.ATTRIBUTES));
    ClusterStatus status = session.status();
    // A mark also matters while no replica of its volume is running.
    SortedMap<String, List<Replica>> shown = new TreeMap<>(all);
    for (OverrideFact fact : status.overrides()) {
      if (fact.override() instanceof ReplicaBehind mark) {
        shown.putIfAbsent(mark.resource().value(), List.of());
      }
    }
    context.show(all, page -> volumes(page, shown, status));
    boolean redundant =
        shown.entrySet().stream()
            .allMatch(e ->
                new ReplicaSet(e.getValue()).isRedundant() && behind(e.getKey(), status).isEmpty());
    return redundant ? ExitCode.OK : ExitCode.CONDITION_FALSE;
  }

  private void volumes(Page page, SortedMap<String, List<Replica>> all, ClusterStatus status) {
    if (all.isEmpty()) {
      page.remark("No agent reports a replicated volume.");
    }
    all.forEach((resource, sides) -> {
      page.heading(
          resource
              + sides.stream()
                  .map(Replica::device)
                  .filter(device -> !device.isEmpty())
                  .findFirst()
                  .map(device -> " (" + device + ")")
                  .orElse(""));
      Table table = new Table(Table.KEEP, Table.KEEP, Table.KEEP, 1);
      sides.forEach(side -> table.row(row(side)));
      table.onto(page, 2);
      findings(page, resource, sides, status);
    });
  }

  private static Line[] row(Replica side) {
    if (side.stale().isPresent()) {
      Line unknown = Line.of(Tone.WARNING, "unknown");
      return new Line[] {
        Line.of(Tone.STRONG, side.node().value()),
        unknown,
        unknown,
        Line.of(Tone.FAINT, side.stale().get().text())
      };
    }
    Tone disk = Replica.isHealthyDisk(side.disk()) && !side.marked() ? Tone.GOOD : Tone.BAD;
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

  private void findings(Page page, String resource, List<Replica> sides, ClusterStatus status) {
    ReplicaSet replicas = new ReplicaSet(sides);
    Optional<String> split = replicas.splitBrain();
    if (split.isPresent()) {
      page.add(Line.of(Tone.BAD, "  ✖ "), split.get());
      page.add(
          Line.of("    do: "),
          Line.of(Tone.COMMAND, "hactl drbd resolve " + resource + " --keep NODE")
              .plus(
                  ", where NODE is the node whose data you want to keep; the other node's changes"
                      + " will be lost"));
    }
    ResourceId id = new ResourceId(resource);
    sides.forEach(side -> diskProblems(page, id, side));
    status.problems().stream()
        .filter(problem ->
            problem.is(ReplicaProblems.VolumeReplicasDiffer.class)
                && problem.resource().equals(Optional.of(id)))
        .forEach(problem -> {
          page.add(Line.of(Tone.WARNING, "  ▲ "), problem.text());
          page.add(Line.of("    do: "), Line.of(Tone.COMMAND, problem.remedy()));
        });
    if (replicas.isBlockedByMarks() && split.isEmpty()) {
      problem(page, new ReplicaProblems.AllReplicasMarked(id));
    } else if (sides.size() == 1 && sides.getFirst().isOutdated()) {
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
    List<OverrideFact> marks = behind(resource, status);
    marks.forEach(mark -> page.add(Line.of(Tone.WARNING, "  ▲ "), markText(mark, status)));
    if (!marks.isEmpty()) {
      page.add(
          Line.of("    "),
          split.isPresent()
              ? "A mark does not show which data to keep: each replica has writes that the other"
                  + " lacks."
              : "A marked replica may lack writes, and is not promoted until it has synchronized.");
    }
  }

  private static void diskProblems(Page page, ResourceId id, Replica side) {
    if (side.isFrozen()) {
      page.add(
          Line.of(Tone.BAD, "  ✖ "),
          new ReplicaProblems.WritesFrozen(id, side.node(), side.freezeCause()).text());
    }
    if (side.disk().equals("Diskless")) {
      page.add(Line.of(Tone.BAD, "  ✖ "), "the replica on " + side.node() + " has no disk");
      page.add(
          Line.of("    do: "),
          Line.of(
                  "check that node's kernel log; to rebuild a managed volume on a new disk from an"
                      + " up-to-date replica, run: ")
              .plus(
                  Tone.COMMAND,
                  "hactl volume replace-disk " + id + " --node " + side.node() + " --disk DEVICE"));
    }
    if (side.hasHangingDisk()) {
      problem(page, new ReplicaProblems.DiskNotResponding(id, side.node()));
    }
  }

  private String markText(OverrideFact mark, ClusterStatus status) {
    return "the replica on %s was marked at %s (%s)%s"
        .formatted(
            ((ReplicaBehind) mark.override()).node(),
            Times.minute(mark.since(), context.zone()),
            Times.ago(mark.since(), status.at()),
            mark.reason().isEmpty() ? "" : ": " + mark.reason());
  }

  private static void problem(Page page, ProblemKind kind) {
    page.add(Line.of(Tone.BAD, "  ✖ "), kind.text());
    page.add(Line.of("    do: "), Line.of(Tone.COMMAND, Fix.text(kind.message().fixes())));
  }

  private static List<OverrideFact> behind(String resource, ClusterStatus status) {
    return status.overrides().stream()
        .filter(
            a -> a.override() instanceof ReplicaBehind b && b.resource().value().equals(resource))
        .toList();
  }
}
