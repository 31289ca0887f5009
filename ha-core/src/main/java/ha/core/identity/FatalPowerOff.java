package ha.core.identity;

import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.ClusterRecord.FenceFact;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A power-off command during which its sender lost power. The device is probably the sender's own,
 * unless the cluster state shows another cause.
 *
 * @param life the sender's incarnation
 * @param at when the command was sent, by the sender's clock
 * @param alone the sender had lost contact with the cluster
 */
public record FatalPowerOff(
    NodeName sender, NodeName target, Incarnation life, Instant at, boolean alone) {
  /** The black box records a heartbeat only every five seconds. */
  private static final Duration BEFORE = Duration.ofSeconds(6);

  /** The longest supported power-off latency, plus a margin for the clocks. */
  private static final Duration AFTER = Duration.ofSeconds(12);

  /** The command that the black box of {@code sender} reports, if any. */
  public static Optional<FatalPowerOff> of(NodeName sender, FormerEnd end) {
    return end.fatalOrder()
        .flatMap(note ->
            note.order()
                .map(order ->
                    new FatalPowerOff(
                        sender, order.target(), end.life(), note.at(), wasAlone(end))));
  }

  private static boolean wasAlone(FormerEnd end) {
    long member = end.newest(Note.Kind.MEMBER).map(Note::number).orElse(Long.MIN_VALUE);
    return end.newest(Note.Kind.ALONE).filter(note -> note.number() > member).isPresent();
  }

  /** True if the sender's power loss is no sign of a wrong device. */
  public boolean isExplained(ClusterRecord record, Definitions definitions) {
    return record.fences().stream().anyMatch(fence -> explains(fence, definitions))
        || Optional.ofNullable(record.attributes().get(target))
            .map(attributes -> attributes.get(FormerEnd.ATTRIBUTE))
            .flatMap(FormerEnd::read)
            .filter(this::endedTheTarget)
            .isPresent();
  }

  /**
   * The sender's own device reported the power loss, or the sender lost a fence race. A sender that
   * was still a member was fenced only after its power loss, so a device that then read on belongs
   * to another server.
   */
  private boolean explains(FenceFact fence, Definitions definitions) {
    List<String> confirmedBy = List.of(fence.by().split(", | and ", -1));
    return fence.node().equals(sender)
        && fence.incarnation().equals(life)
        && fence.state() == FenceFact.State.CONFIRMED
        && (alone || fence.wasOffBefore())
        && PowerLevel.of(definitions, sender).stream()
            .flatMap(level -> level.devices().stream())
            .anyMatch(device -> confirmedBy.contains(device.value()));
  }

  /** The target was running until the command, and lost power then: the command reached it. */
  private boolean endedTheTarget(FormerEnd end) {
    boolean running = wasAlone(end) || end.newest(Note.Kind.FENCE_ORDERED).isPresent();
    return running
        && end.newest(Note.Kind.ENDED).isEmpty()
        && end.lastSign().isAfter(at.minus(BEFORE))
        && end.lastSign().isBefore(at.plus(AFTER));
  }
}
