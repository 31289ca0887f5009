package ha.setup.preflight;

import ha.model.json.Json;
import java.time.Duration;
import java.util.List;

/** Runs one side of a link trial as a program, for use in a network namespace. */
final class LinkProbeMain {
  private LinkProbeMain() {}

  /** Arguments: the node name, its address, and the peer's address. */
  public static void main(String[] args) {
    try (LinkProbe probe = LinkProbe.open(args[0], List.of(args[1]), 7805, "token")) {
      System.out.println(Json.text(probe.run(List.of(args[2]), Duration.ofSeconds(12))));
    }
  }
}
