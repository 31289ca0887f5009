package ha.api.job;

import ha.model.job.JobAction;
import java.util.List;
import java.util.stream.Stream;

/** The sentences that describe the steps of jobs. */
public record JobActionTexts(List<ActionText> actions) {
  public JobActionTexts {
    actions = List.copyOf(actions);
  }

  /**
   * The sentence for one action.
   *
   * @param text {@code %s} stands for the step's volume or VM
   * @param onOneNode true if only one of the step's nodes has to run it
   */
  public record ActionText(JobAction action, String text, boolean onOneNode) {}

  /** The texts of all job actions that this version knows. */
  public static JobActionTexts all() {
    return new JobActionTexts(
        Stream.of(JobAction.values())
            .map(action -> new ActionText(action, action.text("%s"), action.needsOneNode()))
            .toList());
  }
}
