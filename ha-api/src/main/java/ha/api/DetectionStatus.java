package ha.api;

import ha.model.detection.Detection;
import ha.model.detection.Silence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * After which silence a node is lost, and why.
 *
 * @param least that the cluster may choose; equal to {@code most} where the definitions fix it
 * @param reason one sentence, without a moment
 * @param cause the silence for whose sake it is as long as it is
 * @param proposal what to write, because a silence was nearly as long as {@code most}, or longer
 * @param silences all that are remembered, oldest first
 */
public record DetectionStatus(
    Duration inForce,
    Duration lease,
    Duration least,
    Duration most,
    String reason,
    Optional<Silence> cause,
    Optional<Detection.Proposal> proposal,
    List<Silence> silences) {
  public DetectionStatus {
    silences = List.copyOf(silences);
  }
}
