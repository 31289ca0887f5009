package ha.setup.preflight;

import ha.model.definition.Definitions;
import ha.model.definition.PairTopology;
import java.util.Optional;

/**
 * Checks whether one failed switch would separate two servers from each other and their
 * tie-breaker.
 */
public final class TieBreakerLinks {
  private TieBreakerLinks() {}

  public static Optional<PreflightIssue> check(Definitions definitions) {
    if (PairTopology.servers(definitions).stream().noneMatch(node -> node.links().size() == 1)) {
      return Optional.empty();
    }
    return Optional.of(
        PreflightIssue.warns(
            SetupCode.TIE_BREAKER_SINGLE_LINK,
            "the servers have only one link, so with a tie-breaker a reboot of the switch stops all"
                + " VMs instead of pausing their writes",
            "connect the servers with a direct cable, and add its addresses to their links: hactl"
                + " config edit"));
  }
}
