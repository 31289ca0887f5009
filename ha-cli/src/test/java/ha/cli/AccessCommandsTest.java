package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.AuditEntry;
import ha.api.AuditPage;
import ha.api.ConsoleClosed;
import ha.api.ConsoleLink;
import ha.api.Endpoints;
import ha.model.NodeName;
import ha.model.definition.AccessRole;
import ha.model.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** {@code hactl console} and {@code hactl audit}. */
final class AccessCommandsTest extends CommandTest {
  private static final String LINK = "https://alice:7806/#" + "t".repeat(120);
  private static final String BY_ADDRESS = LINK.replace("alice", "10.0.0.1");

  @Test
  void linkIsNeverBroken() {
    daemon()
        .on(
            Endpoints.CONSOLE,
            _ ->
                new ConsoleLink(
                    LINK,
                    List.of(BY_ADDRESS),
                    Samples.NOW,
                    "AB:CD",
                    Samples.ALICE,
                    "anna",
                    AccessRole.VIEWER));

    assertThat(run().hactl("console").out())
        .contains(
            "for anna with the role viewer", "  " + LINK + "\n", "  " + BY_ADDRESS + "\n", "AB:CD");
    assertThat(Json.read(run().hactl("console", "-o", "json").out(), ConsoleLink.class).link())
        .isEqualTo(LINK);
  }

  @Test
  void closeSaysIfThePortStaysOpen() {
    daemon().on(Endpoints.CLOSE_CONSOLE, _ -> new ConsoleClosed(Samples.ALICE, 2, true));

    assertThat(run().hactl("console", "--close").out())
        .containsIgnoringWhitespaces("stays open", "2 sessions ended");
  }

  private static AuditPage auditOf(NodeName node) {
    boolean here = node.equals(Samples.ALICE);
    AuditEntry entry =
        new AuditEntry(
            Samples.ago(Duration.ofMinutes(here ? 1 : 2)),
            node,
            "anna",
            here ? Optional.empty() : Optional.of("192.0.2.1"),
            Optional.of(AccessRole.VIEWER),
            "RestartOrder resource=web",
            "slow",
            AuditEntry.Result.REFUSED,
            "not you");
    return new AuditPage(List.of(entry), false);
  }

  @Test
  void auditIsGatheredFromAllNodesInTheOrderOfTime() {
    daemon().on(Endpoints.AUDIT, query -> auditOf(query.node()));

    assertThat(run().hactl("audit").out().replaceAll("\\s+", " "))
        .containsSubsequence(
            "refused anna as viewer at bob's console from 192.0.2.1: RestartOrder resource=web"
                + " \"slow\" (not you)",
            "refused anna as viewer at alice's socket:");
  }
}
