package ha.cli.status;

import ha.cli.text.Times;
import ha.model.vm.MigrationProgress;
import java.time.Duration;

/** Describes the progress and the result of a live migration. */
public final class MigrationText {
  private MigrationText() {}

  public static String of(MigrationProgress progress) {
    return progress.percent()
        + "% copied"
        + progress.remaining().map(left -> ", about " + Times.rough(left) + " left").orElse("");
  }

  public static String pause(Duration pause) {
    return "paused for at most " + Times.precise(pause);
  }
}
