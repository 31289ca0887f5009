package ha.daemon.core;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.daemon.api.view.ApiView.Program;
import ha.daemon.api.view.LinkDiagnosis;
import ha.membership.agreement.AgreementView;
import ha.membership.agreement.AgreementView.PeerView;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The agreement's view in the words of the API. */
final class QuorumText {
  /** So long it may take until a daemon that has begun hears one that was there all the time. */
  private static final Duration FIRST_MOMENTS = Duration.ofSeconds(10);

  private QuorumText() {}

  /**
   * @param age of this daemon
   */
  static QuorumStatus of(AgreementView view, Instant since, Duration age, LinkDiagnosis diagnosis) {
    TreeSet<NodeName> together = new TreeSet<>(view.members().keySet());
    List<NodeName> missing = new ArrayList<>();
    for (PeerView peer : view.peers()) {
      if (view.members().isEmpty() && peer.bothWays()) {
        together.add(peer.node());
      }
      if (!peer.bothWays()) {
        missing.add(peer.node());
      }
    }
    together.add(view.self());
    int total = (int) view.electorate().votesOf(view.electorate().nodes().keySet());
    int votes = (int) view.electorate().votesOf(together);
    boolean two = view.electorate().voters().size() == 2;
    int needed = two && view.mayAct() ? votes : total / 2 + 1;
    if (!view.mayAct()) {
      String why = waitsFor(view, missing, diagnosis);
      Waiting waiting =
          new Waiting(missing, since, why, wayOut(view, two, missing, age, diagnosis));
      return new QuorumStatus(false, votes, needed, total, why, Optional.of(waiting));
    }
    return new QuorumStatus(true, votes, needed, total, reason(view, two), Optional.empty());
  }

  /** The agreement knows who is missing; that one lives all the same only the links know. */
  private static String waitsFor(
      AgreementView view, List<NodeName> missing, LinkDiagnosis diagnosis) {
    List<String> living =
        missing.stream().flatMap(node -> diagnosis.oneWay(node).stream()).toList();
    return living.isEmpty()
        ? view.waitsFor().replaceFirst("; to go on without it: .*", "") // That is the way out.
        : String.join("; ", living);
  }

  private static String reason(AgreementView view, boolean two) {
    return two && view.members().size() == 1
        ? "alone: "
            + view.lastMan()
                .map(l -> l.peer() + (l.left() ? " said goodbye" : " is known to be off"))
                .orElse("")
        : view.members().size() + " nodes agree";
  }

  private static String wayOut(
      AgreementView view,
      boolean two,
      List<NodeName> missing,
      Duration age,
      LinkDiagnosis diagnosis) {
    if (missing.isEmpty()) {
      return view.diskTrouble().isEmpty()
          ? ""
          : "free space on the state disk of " + view.self() + ", or make it writable again";
    }
    List<String> living =
        missing.stream()
            .filter(node -> diagnosis.oneWay(node).isPresent())
            .map(diagnosis::wayOut)
            .distinct()
            .toList();
    if (!living.isEmpty()) {
      return String.join(", and ", living);
    }
    NodeName first = missing.getFirst();
    String open =
        diagnosis.port(first).map(port -> " (is UDP port " + port + " open on both?)").orElse("");
    boolean heard = view.peers().stream().anyMatch(p -> p.node().equals(first) && p.heard());
    if (two && !heard && diagnosis.isRunning(first)) {
      // A leader that has to be fenced sends no heartbeats, but its links stay up.
      return "wait: "
          + first
          + " is running; if one of the two is to be fenced, check its fence device";
    }
    return two
        ? withoutTheOther(view, first, open, age)
        : "start "
            + String.join(" or ", missing.stream().map(node -> named(view, node)).toList())
            + open.replace("both", "all");
  }

  /**
   * Who has lost the other knows all that it knew, and needs only the word that it is off. To lead
   * alone is a risk, which is not advised while the other may be a moment away.
   */
  private static String withoutTheOther(
      AgreementView view, NodeName other, String open, Duration age) {
    if (view.peers().stream().anyMatch(peer -> peer.node().equals(other) && peer.heard())) {
      return "wait: " + other + " is on, for it is heard; if it stays so, look at its log";
    }
    boolean lost = view.waitsFor().contains("hactl fence confirm");
    if (!lost && age.compareTo(FIRST_MOMENTS) < 0) {
      return "wait: this node has just begun and listens for "
          + other
          + "; if it stays so, the status says what helps";
    }
    if (view.lastMan().isPresent()) {
      return "start had on %s%s, or power %1$s off; if it is certainly off: hactl quorum lead-alone --off %1$s --reason \"...\""
          .formatted(other, open);
    }
    return "start %s%s; or, if it is certainly off: hactl %s %s --reason \"...\""
        .formatted(other, open, lost ? "fence confirm" : "quorum lead-alone --off", other);
  }

  private static String named(AgreementView view, NodeName node) {
    return (view.electorate().isWitness(node) ? "the witness " : "") + node;
  }

  /** The daemons of this node and of those that are heard. */
  static SortedMap<NodeName, Program> programs(AgreementView view) {
    TreeMap<NodeName, Program> programs = new TreeMap<>();
    programs.put(view.self(), new Program(view.build().version(), Optional.empty()));
    view.peers().stream()
        .filter(PeerView::heard)
        .forEach(peer ->
            programs.put(peer.node(), new Program(peer.build().version(), peer.incompatibility())));
    return programs;
  }

  /** The node's newest life that is heard, or else the one on record. */
  static Incarnation newestLife(NodeName node, AgreementView view, ClusterRecord record) {
    Incarnation recorded = record.node(node).incarnation();
    return view.peers().stream()
        .filter(p -> p.node().equals(node) && p.incarnation().newerThan(recorded))
        .map(PeerView::incarnation)
        .findFirst()
        .orElse(recorded);
  }
}
