package ha.core;

import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.model.NodeName;
import ha.model.detection.Silence;
import ha.model.event.NodeEvents;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.NodeLoss;
import ha.model.message.Described;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds nodes that were fenced while they were frozen. Such a node never resumes, so the length of
 * its pause cannot be measured. It is recognized because it had power, its port was not closed, and
 * its black box shows no loss of contact, which a disconnected node would have recorded.
 */
final class HangDetector {
  /** Events that say nothing about why a node is fenced. */
  private static final List<Class<? extends Described>> UNRELATED =
      List.of(
          NodeEvents.FenceStarted.class,
          NodeEvents.FenceFailed.class,
          NodeEvents.FenceConfirmed.class,
          NodeEvents.NodeJoined.class,
          NodeEvents.NodePoweredOn.class,
          NodeEvents.NodeNotPoweredOn.class,
          NodeEvents.LinkFailed.class,
          NodeEvents.LinkRestored.class);

  /** The last evaluated {@link FormerEnd} of each node, so that each is evaluated once. */
  private final Map<NodeName, String> judged = new TreeMap<>();

  /**
   * The hangs that have appeared in the cluster state since the last call.
   *
   * @param detection the failure detection timeout, which is the minimum length of a hang
   */
  List<Silence> newHangs(ClusterRecord record, Duration detection) {
    List<Silence> found = new ArrayList<>();
    record
        .attributes()
        .forEach((node, said) -> {
          String text = said.get(FormerEnd.ATTRIBUTE);
          if (text != null && !text.equals(judged.put(node, text))) {
            FormerEnd.read(text)
                .filter(HangDetector::noticedNothing)
                .flatMap(end -> fence(node, end, record))
                .map(fence -> new Silence(fence.changedAt(), node, detection, Silence.Kind.HUNG))
                .ifPresent(found::add);
          }
        });
    return found;
  }

  private static boolean noticedNothing(FormerEnd end) {
    long alone = end.newest(Note.Kind.ALONE).map(Note::number).orElse(Long.MIN_VALUE);
    return end.newest(Note.Kind.MEMBER).filter(member -> member.number() > alone).isPresent();
  }

  private static Optional<FenceFact> fence(NodeName node, FormerEnd end, ClusterRecord record) {
    List<FenceFact> all =
        record.fences().stream()
            .filter(fence -> fence.node().equals(node) && fence.incarnation().equals(end.life()))
            .toList();
    return all.stream()
        .filter(FenceFact::hadPower)
        .filter(fence -> wasForSilence(fence, all.getFirst().orderedAt(), record))
        .findFirst();
  }

  /** Whether missed heartbeats preceded the first fence request, and so were not caused by it. */
  private static boolean wasForSilence(FenceFact fence, Instant first, ClusterRecord record) {
    return record.typedHistory().reversed().stream()
        .filter(event -> !event.at().isAfter(first))
        .filter(event -> event.node().equals(Optional.of(fence.node())))
        .filter(event -> event.resource().isEmpty())
        .filter(event -> UNRELATED.stream().noneMatch(event::is))
        .findFirst()
        .filter(event -> event.is(NodeEvents.NodeLost.class))
        .filter(event -> event.field("cause").equals(NodeLoss.Cause.NO_HEARTBEAT.name()))
        .isPresent();
  }
}
