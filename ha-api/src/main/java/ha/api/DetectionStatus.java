package ha.api;

import ha.model.detection.Detection;
import ha.model.detection.Silence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The failure detection timeout, and the reason for its value.
 *
 * @param least the minimum timeout; equal to {@code most} if the timeout is fixed
 * @param reason one sentence, without a timestamp
 * @param cause the heartbeat gap that caused the current value
 * @param proposal a suggested setting, if a gap approached or exceeded {@code most}
 * @param silences the recorded heartbeat gaps, oldest first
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
