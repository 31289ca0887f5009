package ha.cli.status;

import ha.api.DetectionStatus;
import ha.cli.text.Line;
import ha.cli.text.Times;
import ha.cli.text.Tone;
import ha.model.Durations;
import ha.model.detection.Detection;
import ha.model.detection.Silence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The lines about the failure detection timeout in the header of the status. */
final class DetectionLines {
  private DetectionLines() {}

  /** A fixed timeout is shown only in the wide view, or if a longer one is suggested. */
  static List<Line> of(DetectionStatus detection, Instant now, boolean wide) {
    List<Line> lines = new ArrayList<>();
    boolean chosen = !detection.least().equals(detection.most());
    if (chosen || wide || detection.proposal().isPresent()) {
      String bounds =
          " (%s to %s)"
              .formatted(Durations.text(detection.least()), Durations.text(detection.most()));
      String why = detection.cause().map(cause -> told(cause, now)).orElse(detection.reason());
      String time = Durations.text(detection.inForce());
      lines.add(
          Line.of(
              Tone.FAINT,
              "failure detection timeout " + time + (chosen ? bounds : "") + ": " + why));
    }
    detection.proposal().ifPresent(proposal -> lines.add(proposed(proposal, now)));
    return lines;
  }

  private static Line proposed(Detection.Proposal proposal, Instant now) {
    return Line.of(
        Tone.WARNING,
        told(proposal.because(), now)
            + "; to tolerate this, set '"
            + proposal.line()
            + "' in the cluster section (a failover may then start only after "
            + Durations.text(proposal.detection())
            + ")");
  }

  private static String told(Silence silence, Instant now) {
    return silence.text() + ", " + Times.ago(silence.at(), now);
  }
}
