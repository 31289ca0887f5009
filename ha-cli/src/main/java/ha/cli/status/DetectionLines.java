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

/** What the header of the status says of the detection. */
final class DetectionLines {
  private DetectionLines() {}

  /** Of one that the definitions fix nothing, unless another is proposed or all is asked for. */
  static List<Line> of(DetectionStatus detection, Instant now, boolean wide) {
    List<Line> lines = new ArrayList<>();
    boolean chosen = !detection.least().equals(detection.most());
    if (chosen || wide || detection.proposal().isPresent()) {
      String bounds =
          " (%s to %s)"
              .formatted(Durations.text(detection.least()), Durations.text(detection.most()));
      String why = detection.cause().map(cause -> told(cause, now)).orElse(detection.reason());
      String time = Durations.text(detection.inForce());
      lines.add(Line.of(Tone.FAINT, "detection " + time + (chosen ? bounds : "") + ": " + why));
    }
    detection.proposal().ifPresent(proposal -> lines.add(proposed(proposal, now)));
    return lines;
  }

  private static Line proposed(Detection.Proposal proposal, Instant now) {
    return Line.of(
        Tone.WARNING,
        told(proposal.because(), now)
            + "; so that this costs no node (a takeover may then wait "
            + Durations.text(proposal.detection())
            + "), write under cluster: "
            + proposal.line());
  }

  private static String told(Silence silence, Instant now) {
    return silence.text() + ", " + Times.ago(silence.at(), now);
  }
}
