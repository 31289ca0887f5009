package ha.setup.preflight;

import ha.model.json.Json;
import java.time.Duration;
import java.util.List;

/** One side of a trial as a program, for networks of a test's own. */
final class LinkTrialMain {
  private LinkTrialMain() {}

  /** Name, own address, the other's. */
  public static void main(String[] args) {
    try (LinkTrial trial = LinkTrial.open(args[0], List.of(args[1]), 7805, "token")) {
      System.out.println(Json.text(trial.run(List.of(args[2]), Duration.ofSeconds(12))));
    }
  }
}
