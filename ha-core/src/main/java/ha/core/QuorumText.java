package ha.core;

import ha.api.ClusterStatus.QuorumStatus;
import ha.api.ClusterStatus.Waiting;
import ha.api.StatusProblem;
import ha.core.api.view.ApiView.Program;
import ha.core.api.view.LinkDiagnosis;
import ha.core.api.view.QuorumProblems;
import ha.core.api.view.QuorumProblems.DaemonRestarting;
import ha.core.api.view.QuorumProblems.ElectionInProgress;
import ha.core.api.view.QuorumProblems.FencingFailed;
import ha.core.api.view.QuorumProblems.FencingNotPossible;
import ha.core.api.view.QuorumProblems.FencingPeer;
import ha.core.api.view.QuorumProblems.NoMajority;
import ha.core.api.view.QuorumProblems.PeerMayBeRunning;
import ha.core.api.view.QuorumProblems.StateDiskFailed;
import ha.core.api.view.QuorumProblems.WaitingForAllNodes;
import ha.core.api.view.QuorumProblems.WaitingForPeer;
import ha.membership.agreement.AgreementEvent;
import ha.membership.agreement.AgreementView;
import ha.membership.agreement.AgreementView.PeerView;
import ha.membership.agreement.WaitReason;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ledger.ClusterRecord;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts the agreement's view into the quorum status of the API, with advice for the user. */
final class QuorumText {
  /** A daemon that has just started may need this long to notice a peer that was always online. */
  private static final Duration FIRST_MOMENTS = Duration.ofSeconds(10);

  private QuorumText() {}

  /**
   * @param age the uptime of this daemon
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
    missing.sort(Comparator.comparing(view.electorate()::isWitness));
    int total = (int) view.electorate().votesOf(view.electorate().nodes().keySet());
    int votes = (int) view.electorate().votesOf(together);
    boolean two = view.electorate().voters().size() == 2;
    int needed = view.mayAct() && (two || 2 * votes <= total) ? votes : total / 2 + 1;
    Optional<Boolean> suspended = Optional.of(view.tieBreakerSuspended());
    if (!view.mayAct()) {
      StatusProblem problem =
          problem(view, missing, age, diagnosis).withTimes(Optional.of(since), Optional.empty());
      Waiting waiting =
          new Waiting(
              missing, since, problem.text(), Optional.of(problem), lostPeer(view, diagnosis));
      return new QuorumStatus(
          false,
          votes,
          needed,
          total,
          problem.text(),
          Optional.of(waiting),
          Optional.empty(),
          suspended);
    }
    return new QuorumStatus(
        true,
        votes,
        needed,
        total,
        reason(view, two),
        Optional.empty(),
        Optional.empty(),
        suspended);
  }

  /** A node that has just booted has lost no peer, and may have old data. */
  private static Optional<NodeName> lostPeer(AgreementView view, LinkDiagnosis diagnosis) {
    WaitReason reason = view.waitReason().orElseThrow();
    Optional<NodeName> peer = Optional.empty();
    if (reason instanceof WaitReason.PeerRestarting restarting) {
      peer = Optional.of(restarting.peer());
    } else if (reason instanceof WaitReason.PeerUnconfirmed lost
        && lost.failure().filter(failure -> failure.device().isEmpty()).isEmpty()) {
      peer = Optional.of(lost.peer());
    }
    return peer.filter(node -> view.diskTrouble().isEmpty() && diagnosis.obstacle(node).isEmpty());
  }

  private static String reason(AgreementView view, boolean two) {

    return two && view.members().keySet().stream().filter(view.electorate()::votes).count() == 1
        ? view.lastMan()
            .map(l -> l.peer() + (l.left() ? " shut down cleanly" : " is confirmed off"))
            .orElse("running alone")
        : Phrases.counted(view.members().size(), "node") + " online";
  }

  /** The agreement knows which nodes are missing. Only the links show that one of them runs. */
  private static StatusProblem problem(
      AgreementView view, List<NodeName> missing, Duration age, LinkDiagnosis diagnosis) {
    for (NodeName node : missing) {
      Optional<ProblemKind> obstacle = diagnosis.obstacle(node);
      if (obstacle.isPresent()) {
        return StatusProblem.of(Severity.ERROR, node, obstacle.get());
      }
    }
    ProblemKind kind = kind(view, missing);
    Optional<NodeName> first = missing.stream().findFirst();
    StatusProblem problem = StatusProblem.of(Severity.ERROR, Optional.empty(), first, kind);
    if (kind instanceof WaitingForPeer waiting && age.compareTo(FIRST_MOMENTS) < 0) {
      problem = problem.withNext("the cluster starts as soon as " + waiting.peer() + " is online");
    }
    return first.isEmpty() || kind instanceof StateDiskFailed || kind instanceof DaemonRestarting
        ? problem
        : problem.withFixes(fixes(view, missing, age, diagnosis));
  }

  private static ProblemKind kind(AgreementView view, List<NodeName> missing) {
    if (view.diskTrouble().isPresent()) {
      return new StateDiskFailed(view.self(), view.diskTrouble().get());
    }
    return switch (view.waitReason().orElseThrow()) {
      case WaitReason.MajorityMissing r -> new NoMajority(r.votes(), r.total(), r.missing());
      case WaitReason.FirstStart r -> new WaitingForAllNodes(r.missing());
      case WaitReason.PeerUnseen r -> new WaitingForPeer(r.peer(), r.confirmedOff());
      case WaitReason.PeerNotOff r -> new PeerMayBeRunning(r.peer(), r.poweredOn());
      case WaitReason.NetworkSilent r -> new QuorumProblems.WaitingForNetwork(r.peer());
      case WaitReason.PeerRestarting r -> new DaemonRestarting(r.peer());
      case WaitReason.PeerUnconfirmed r ->
          r.failure().map(QuorumText::failed).orElse(new FencingPeer(r.peer()));
      case WaitReason.OtherReason _ ->
          minority(view, missing).orElse(new ElectionInProgress(view.waitsFor()));
    };
  }

  private static ProblemKind failed(AgreementEvent.FenceFailed failure) {
    return failure.device().isEmpty()
        ? new FencingNotPossible(failure.node(), failure.cause())
        : new FencingFailed(failure.node(), failure.device(), failure.cause());
  }

  /** A node that never proposes a term, such as a witness, does not count the votes itself. */
  private static Optional<ProblemKind> minority(AgreementView view, List<NodeName> missing) {
    List<NodeName> absent = missing.stream().filter(view.electorate()::votes).toList();
    long total = view.electorate().votesOfAll();
    long votes = total - view.electorate().votesOf(new TreeSet<>(absent));
    return view.electorate().voters().size() > 2 && 2 * votes <= total
        ? Optional.of(new NoMajority(votes, total, absent))
        : Optional.empty();
  }

  private static List<Fix> fixes(
      AgreementView view, List<NodeName> missing, Duration age, LinkDiagnosis diagnosis) {
    NodeName first = missing.getFirst();
    String port =
        diagnosis
            .port(first)
            .map(number -> " and check that UDP port " + number + " is open")
            .orElse("");
    if (view.electorate().voters().size() != 2 || view.electorate().isWitness(first)) {
      List<String> names = missing.stream().map(node -> named(view, node)).toList();
      Fix start = Fix.advice("start " + Phrases.any(names) + port);
      WaitReason reason = view.waitReason().orElseThrow();
      Optional<NodeName> peer = view.electorate().otherBesideWitness(view.self());
      if (reason instanceof WaitReason.MajorityMissing majority
          && majority.canBeForced()
          && age.compareTo(FIRST_MOMENTS) >= 0) {
        return List.of(start, QuorumProblems.forceQuorum(peer.orElseThrow()));
      }
      return peer.filter(_ ->
              reason instanceof WaitReason.PeerUnseen
                  || reason instanceof WaitReason.PeerUnconfirmed)
          .map(server -> withoutPeer(view, server, start, age))
          .orElse(List.of(start));
    }
    if (view.peers().stream().anyMatch(peer -> peer.node().equals(first) && peer.heard())) {
      return waitBecause(
          first + " is running and sends heartbeats; if the problem persists, check its log");
    }
    if (diagnosis.isRunning(first)) {
      // A leader that has to be fenced sends no heartbeats, but its links stay up.
      return waitBecause(
          first + " is running; if one of the two nodes must be fenced, check its fence device");
    }
    return withoutPeer(view, first, Fix.advice("start had on " + first + port), age);
  }

  /**
   * A node that has lost its peer has the latest state and only needs to know that the peer is off.
   * Forcing quorum is a risk, so it is not suggested while the peer may appear at any moment.
   */
  private static List<Fix> withoutPeer(AgreementView view, NodeName peer, Fix start, Duration age) {
    WaitReason reason = view.waitReason().orElseThrow();
    if (reason instanceof WaitReason.MajorityMissing) {
      return List.of(start); // The configuration does not let one node continue alone.
    }
    if (reason instanceof WaitReason.NetworkSilent) {
      return List.of(Fix.advice("connect the network cables"), QuorumProblems.forceQuorum(peer));
    }
    if (reason instanceof WaitReason.PeerUnconfirmed) {
      return List.of(QuorumProblems.forceQuorum(peer), start);
    }
    return age.compareTo(FIRST_MOMENTS) < 0
        ? waitBecause("this node has just started and is looking for " + peer)
        : List.of(start, QuorumProblems.forceQuorum(peer));
  }

  private static List<Fix> waitBecause(String reason) {
    return List.of(Fix.advice("wait: " + reason));
  }

  private static String named(AgreementView view, NodeName node) {
    return (view.electorate().isWitness(node) ? "the witness " : "") + node;
  }

  /** The daemon versions of this node and the reachable nodes. */
  static SortedMap<NodeName, Program> programs(AgreementView view) {
    TreeMap<NodeName, Program> programs = new TreeMap<>();
    programs.put(view.self(), new Program(view.build().version(), Optional.empty(), false));
    view.peers().stream()
        .filter(PeerView::heard)
        .forEach(peer ->
            programs.put(
                peer.node(),
                new Program(peer.build().version(), peer.incompatibility(), peer.slowWitness())));
    return programs;
  }

  /** The newer of the node's last seen and recorded incarnations. */
  static Incarnation latestIncarnation(NodeName node, AgreementView view, ClusterRecord record) {
    Incarnation recorded = record.node(node).incarnation();
    return view.peers().stream()
        .filter(p -> p.node().equals(node) && p.incarnation().newerThan(recorded))
        .map(PeerView::incarnation)
        .findFirst()
        .orElse(recorded);
  }
}
