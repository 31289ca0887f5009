package ha.cli.status;

import ha.api.ClusterStatus;
import ha.api.FenceIdentity.Proof;
import ha.api.NodeStatus;
import ha.api.NodeStatus.CheckState;
import ha.api.NodeStatus.FenceDeviceStatus;
import ha.api.NodeStatus.LinkState;
import ha.api.NodeStatus.LinkStatus;
import ha.cli.text.Line;
import ha.cli.text.Page;
import ha.cli.text.Table;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Incarnation;
import ha.model.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The table of nodes. */
record NodesView(ClusterStatus status, boolean wide) {
  void onto(Page page) {
    if (status.nodes().isEmpty()) {
      return;
    }
    page.heading("Nodes");
    Table table = new Table(Table.KEEP, Table.KEEP, 1, 3, 2, 0, Table.KEEP);
    for (NodeStatus node : status.nodes()) {
      table.row(
          mark(node).plus(" ").plus(Tone.STRONG, node.name().value()),
          standing(node),
          since(node),
          links(node),
          fencing(node),
          wide ? Line.of(Tone.FAINT, "incarnation " + node.incarnation()) : Line.EMPTY,
          doing(node));
    }
    table.onto(page, 2);

    if (wide) {
      attributes(page);
    }
  }

  private void attributes(Page page) {
    if (status.nodes().stream().allMatch(node -> node.attributes().isEmpty())) {
      return;
    }
    page.heading("Node attributes");
    Table table = new Table(Table.KEEP, Table.KEEP, Table.KEEP);
    for (NodeStatus node : status.nodes()) {
      node.attributes()
          .forEach((name, value) ->
              table.row(Line.of(node.name().value()), Line.of(name), Line.of(value)));
    }
    table.onto(page, 2);
  }

  private static boolean isBooting(NodeStatus node) {
    return node.booting().orElse(false);
  }

  private static Line mark(NodeStatus node) {
    return switch (node.standing()) {
      case MEMBER ->
          node.standby() || node.maintenance()
              ? Line.of(Tone.WARNING, "●")
              : Line.of(Tone.GOOD, "●");
      case JOINING, LEAVING -> Line.of(Tone.WARNING, "◐");
      case LEFT, FENCED, UNSEEN ->
          node.keeps().isEmpty() && !isBooting(node)
              ? Line.of(Tone.FAINT, "○")
              : Line.of(Tone.WARNING, "◐");
      case LOST -> Line.of(Tone.BAD, "✖");
    };
  }

  private Line standing(NodeStatus node) {
    List<Line> words = new ArrayList<>();
    words.add(
        switch (node.standing()) {
          case MEMBER -> Line.of("member");
          case JOINING -> Line.of(Tone.WARNING, "joining");
          case LEAVING -> Line.of(Tone.WARNING, "leaving");
          case LEFT ->
              Line.of(
                  Tone.FAINT,
                  node.incarnation().equals(Incarnation.UNKNOWN) ? "never joined" : "left");
          case LOST -> Line.of(Tone.BAD, "lost");
          case FENCED ->
              isBooting(node)
                  ? Line.of(Tone.WARNING, "booting (fenced)")
                  : Line.of(Tone.FAINT, "off (fenced)");
          case UNSEEN -> Line.of(Tone.FAINT, "never seen");
        });
    if (status.leader().equals(Optional.of(node.name()))) {
      words.add(Line.of("leader"));
    }
    if (node.standby()) {
      words.add(Line.of(Tone.WARNING, "standby"));
    }
    if (node.maintenance()) {
      words.add(Line.of(Tone.WARNING, "maintenance"));
    }
    return Line.join(", ", words);
  }

  private Line since(NodeStatus node) {
    return node.since().map(since -> Line.of(Tone.FAINT, "for " + age(since))).orElse(Line.EMPTY);
  }

  private String age(Instant since) {
    return Times.rough(Duration.between(since, status.at()));
  }

  private Line links(NodeStatus node) {
    List<LinkStatus> known =
        node.links().stream().filter(l -> l.state() != LinkState.UNKNOWN).toList();
    if (known.isEmpty()) {
      return Line.EMPTY;
    }
    List<LinkStatus> down = known.stream().filter(l -> l.state() == LinkState.DOWN).toList();
    String count = (known.size() - down.size()) + " of " + known.size() + " links";
    if (down.isEmpty()) {
      return Line.of(Tone.FAINT, count);
    }
    String names = wide ? " (down: " + addresses(down) + ")" : "";
    return Line.of(down.size() == known.size() ? Tone.BAD : Tone.WARNING, count + names);
  }

  private static String addresses(List<LinkStatus> links) {
    return String.join(", ", links.stream().map(LinkStatus::address).toList());
  }

  private Line fencing(NodeStatus node) {
    if (node.fenceDevices().isEmpty()) {
      // A new or restored cluster loads its configuration only when it has a leader.
      boolean unknown = status.revision() == 0 && status.leader().isEmpty();
      return unknown ? Line.of("") : Line.of(Tone.WARNING, "no fence device");
    }
    List<FenceDeviceStatus> failed =
        node.fenceDevices().stream().filter(d -> d.state() == CheckState.FAILED).toList();
    if (!failed.isEmpty()) {
      FenceDeviceStatus first = failed.getFirst();
      String detail = wide && !first.detail().isEmpty() ? ": " + first.detail() : "";
      return Line.of(Tone.BAD, "✖ " + first.id() + detail);
    }
    Optional<Instant> oldest =
        node.fenceDevices().stream().flatMap(d -> d.checked().stream()).min(Instant::compareTo);
    boolean unchecked =
        node.fenceDevices().stream().anyMatch(d -> d.state() == CheckState.UNCHECKED);
    if (unchecked || oldest.isEmpty()) {
      return Line.of(Tone.WARNING, "fencing not checked");
    }
    String checked = " fencing checked " + Times.ago(oldest.orElseThrow(), status.at());
    return switch (weakestProof(node)) {
      case UNPROVEN, GUID -> Line.of(Tone.WARNING, "▲").plus(Tone.FAINT, checked + ", untested");
      case REAL_FENCE, NOT_NEEDED -> Line.of(Tone.GOOD, "✔").plus(Tone.FAINT, checked);
    };
  }

  private static Proof weakestProof(NodeStatus node) {
    return node.fenceDevices().stream()
        .map(FenceDeviceStatus::proof)
        .min(Comparator.naturalOrder())
        .orElse(Proof.NOT_NEEDED);
  }

  private Line doing(NodeStatus node) {
    Line pending =
        node.pending()
            .map(p -> Line.of(Tone.WARNING, p.text()).plus(Tone.FAINT, " for " + age(p.since())))
            .orElse(Line.EMPTY);
    String kept = Phrases.list(node.keeps());
    Line goesOn =
        kept.isEmpty()
            ? Line.EMPTY
            : Line.of(Tone.WARNING, kept + " running when the daemon stopped");
    return Line.join(
        " · ", List.of(pending, goesOn, version(node), Line.of(Tone.FAINT, node.detail())));
  }

  /** The daemon's version, if another one is installed or the nodes' versions differ. */
  private Line version(NodeStatus node) {
    if (node.installed().isPresent() && node.version().isPresent()) {
      return Line.of(
              Tone.WARNING,
              "installed " + node.installed().get() + ", running " + node.version().get() + ": ")
          .plus(Tone.COMMAND, "hactl upgrade");
    }
    long versions = status.nodes().stream().flatMap(n -> n.version().stream()).distinct().count();
    return versions < 2
        ? Line.EMPTY
        : node.version().map(v -> Line.of(Tone.WARNING, "had " + v)).orElse(Line.EMPTY);
  }
}
