package ha.core.api.status;

import ha.api.LastEnd;
import ha.api.LastEnd.Cause;
import ha.api.LastEnd.Known;
import ha.core.api.view.ApiView;
import ha.core.api.view.CurrentState;
import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.core.identity.FatalPowerOff;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Finds out why a node or its daemon last stopped. The sources are the cluster state and the node's
 * black box, which it shares when it is back.
 */
public final class LastEndHandler {
  /** How far back to search for the cause. This also exceeds the clock skew between nodes. */
  private static final Duration BEFORE = Duration.ofMinutes(2);

  private static final int FACTS = 15;

  private final ApiView situation;
  private final ClusterRecord record;
  private final NodeName node;
  private final NodeFact fact;
  private final Optional<FormerEnd> box;
  private final Optional<FenceFact> fence;

  public LastEndHandler(ApiView situation, NodeName node) {
    this.situation = situation;
    this.node = node;
    this.record = CurrentState.of(situation);
    this.fact = record.node(node);
    this.box = Optional.ofNullable(said().get(FormerEnd.ATTRIBUTE)).flatMap(FormerEnd::read);
    this.fence = isHere() ? fenceOfPreviousIncarnation() : fenceOfLatestIncarnation();
  }

  /** The node's attributes. */
  private SortedMap<String, String> said() {
    return node.equals(situation.self())
        ? situation.own().attributes()
        : situation.record().attributes().getOrDefault(node, Collections.emptySortedMap());
  }

  /** Whether the node is online and has sent its report. */
  private boolean isHere() {
    return situation.reports().containsKey(node);
  }

  private Optional<FenceFact> fenceOfPreviousIncarnation() {
    return box.flatMap(end ->
        newestFence(f ->
            !end.life().newerThan(f.incarnation())
                && f.orderedAt().isBefore(end.nextBegan().plus(BEFORE))));
  }

  private Optional<FenceFact> fenceOfLatestIncarnation() {
    return newestFence(f -> f.incarnation().equals(fact.incarnation()));
  }

  private Optional<FenceFact> newestFence(Predicate<FenceFact> wanted) {
    return situation.record().fences().reversed().stream()
        .filter(f -> f.node().equals(node) && f.state() == FenceFact.State.CONFIRMED)
        .filter(wanted)
        .findFirst();
  }

  public LastEnd answer() {
    Optional<Note> fatal = box.filter(end -> isHere()).flatMap(this::unexplainedOrder);
    if (fatal.isPresent()) {
      return answer(
          Cause.UNKNOWN,
          Optional.of(fatal.get().at()),
          "%s lost power right after it sent a power-off command to the fence device %s: that device is probably the BMC of %1$s"
              .formatted(node, fatal.get().text()));
    }
    if (fence.isPresent() && !fence.get().wasOffBefore()) {
      return fenced(fence.get());
    }
    return box.filter(end -> isHere()).map(this::byItsOwnBox).orElseGet(this::byTheLedger);
  }

  private Optional<Note> unexplainedOrder(FormerEnd end) {
    Optional<Definitions> definitions = situation.definitions();
    boolean explained =
        definitions.isPresent()
            && FatalPowerOff.of(node, end)
                .filter(order -> order.isExplained(situation.record(), definitions.get()))
                .isPresent();
    return explained ? Optional.empty() : end.fatalOrder();
  }

  private LastEnd fenced(FenceFact f) {
    // The survivor of two nodes records no reason of its own for a fence.
    Optional<String> reason =
        f.reason().equals(f.detail())
            ? record.loss(node, f.incarnation()).map(LedgerEntry.NodeLost::how)
            : Optional.of(f.reason());
    String verdict =
        node
            + " was fenced by "
            + f.by()
            + f.requestedBy().map(author -> " at the request of " + author).orElse("")
            + reason.map(why -> ": " + why).orElse("");
    String own =
        box.flatMap(end -> end.newest(Note.Kind.WATCHDOG_STARVED))
            .map(note -> "; it had also stopped feeding its watchdog: " + note.text())
            .orElse("");
    return answer(Cause.FENCED, Optional.of(f.changedAt()), verdict + own);
  }

  private LastEnd byItsOwnBox(FormerEnd end) {
    Optional<Note> starved = stillStarved(end);
    Optional<Note> broke = end.newest(Note.Kind.BROKE);
    Optional<Note> ended = end.newest(Note.Kind.ENDED);
    if (!end.sameBoot() && starved.isPresent()) {
      return answer(
          Cause.WATCHDOG,
          Optional.of(end.lastSign()),
          node + " was reset by its own watchdog: " + starved.get().text());
    }
    if (ended.isPresent()) {
      String what =
          end.sameBoot()
              ? "the daemon of " + node + " was stopped, and the node was not rebooted"
              : node + " was shut down and has booted again";
      return answer(
          Cause.ORDERLY, Optional.of(ended.get().at()), what + " (" + ended.get().text() + ")");
    }
    if (broke.isPresent()) {
      return answer(
          Cause.BUG,
          Optional.of(broke.get().at()),
          "the daemon of " + node + " exited because of a bug: " + broke.get().text());
    }
    return end.sameBoot()
        ? answer(
            Cause.KILLED,
            Optional.of(end.lastSign()),
            node + " was not rebooted: its daemon was killed or crashed after this last heartbeat")
        : answer(
            Cause.UNKNOWN,
            Optional.of(end.lastSign()),
            fence
                .map(this::offBefore)
                .orElse(
                    node
                        + " stopped after this last heartbeat, with no clean shutdown and no"
                        + " recorded fence: probably a power failure or a kernel crash"));
  }

  private String offBefore(FenceFact f) {
    return f.isConfirmedByPerson()
        ? "%s was manually confirmed as powered off by %s (%s); the cluster did not power it off"
            .formatted(node, f.by(), f.detail())
        : "%s was already powered off when %s checked its power state: the node lost power or was powered off manually"
            .formatted(node, f.by());
  }

  /** The entry for the watchdog no longer being fed, unless feeding resumed afterward. */
  private static Optional<Note> stillStarved(FormerEnd end) {
    Optional<Note> spared = end.newest(Note.Kind.WATCHDOG_SPARED);
    return end.newest(Note.Kind.WATCHDOG_STARVED)
        .filter(note -> spared.map(s -> s.number() < note.number()).orElse(true));
  }

  private LastEnd byTheLedger() {
    if (isHere()) {
      return answer(
          Cause.NONE,
          Optional.empty(),
          node
              + " is running, and its black box (local event log) has no record of an earlier run");
    }
    Optional<Instant> since = Optional.of(fact.since());
    return switch (fact.standing()) {
      case LEFT ->
          answer(Cause.ORDERLY, since, node + " left the cluster cleanly and has not returned");
      case FENCED ->
          fence
              .map(f -> answer(Cause.UNKNOWN, since, offBefore(f)))
              .orElseGet(() -> answer(Cause.FENCED, since, node + " was fenced: " + fact.detail()));
      case LOST -> lost();
      case MEMBER ->
          answer(
              Cause.NONE,
              Optional.empty(),
              node
                  + " was online when this node last had a leader; run this command on "
                  + node
                  + " or on the leader");
      case UNSEEN -> answer(Cause.NONE, Optional.empty(), node + " has never joined the cluster");
      case JOINING, LEAVING ->
          answer(Cause.NONE, Optional.empty(), node + " is joining or leaving the cluster");
    };
  }

  private LastEnd lost() {
    Instant since =
        record.loss(node, fact.incarnation()).map(LedgerEntry.NodeLost::began).orElse(fact.since());
    return answer(
        Cause.LOST,
        Optional.of(since),
        "%s is unreachable and not confirmed as powered off: %s. When the node is back, its black box (local event log) will show the cause"
            .formatted(node, fact.detail()));
  }

  private LastEnd answer(Cause cause, Optional<Instant> at, String verdict) {
    return new LastEnd(node, cause, at, verdict, known());
  }

  private List<Known> known() {
    List<Known> all = new ArrayList<>();
    Instant end =
        box.map(FormerEnd::lastSign)
            .or(() -> record.loss(node, fact.incarnation()).map(LedgerEntry.NodeLost::began))
            .orElse(fact.since());
    Instant from = fence.map(FenceFact::orderedAt).filter(t -> t.isBefore(end)).orElse(end);
    record.history().stream()
        .filter(e ->
            e.node().equals(Optional.of(node)) && e.resource().isEmpty() && !e.describesInternals())
        .filter(e -> e.at().isAfter(from.minus(BEFORE)))
        .forEach(e -> all.add(new Known(e.at(), Known.CLUSTER_LOG, e.text())));
    box.ifPresent(b -> {
      b.notes().forEach(n -> all.add(new Known(n.at(), "black box", words(n))));
      b.fatalOrder().ifPresent(n -> all.add(new Known(n.at(), "black box", words(n))));
      all.add(new Known(b.lastSign(), "black box", "last recorded heartbeat"));
      all.add(
          new Known(
              b.nextBegan(),
              "black box",
              b.sameBoot()
                  ? "the daemon started again, without a reboot"
                  : "the daemon started again, after a reboot"));
    });
    all.sort(Comparator.comparing(Known::at));
    return all.subList(Math.max(0, all.size() - FACTS), all.size());
  }

  private static String words(Note note) {
    String what =
        switch (note.kind()) {
          case BEGAN -> "the daemon started";
          case BEAT -> "heartbeat";
          case MEMBER -> "member of the cluster";
          case ALONE -> "lost contact with the cluster";
          case WATCHDOG_BEGUN -> "the watchdog was armed";
          case WATCHDOG_STARVED -> "the daemon stopped feeding the watchdog";
          case WATCHDOG_SPARED -> "the daemon feeds the watchdog again";
          case WATCHDOG_ENDED -> "the watchdog was disarmed";
          case FENCE_ORDERED -> "the cluster decided to fence this node";
          case DISOWNED -> "the cluster considers this node powered off";
          case ENDED -> "the daemon exited";
          case BROKE -> "bug";
          case POWER_OFF_BEGINS -> "sending a power-off";
          case POWER_OFF_ENDED -> "the power-off command has finished";
        };
    return note.text().isEmpty() ? what : what + ": " + note.text();
  }
}
