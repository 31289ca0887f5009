package ha.core.controller.leader;

import static ha.core.controller.Samples.ALICE;
import static ha.core.controller.Samples.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.ConnectedControllers;
import ha.core.controller.Samples;
import ha.model.ledger.LedgerEntry;
import ha.model.snapshot.OcfExitCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fixing a resource's configuration clears its failures without a cleanup. */
final class ObsoleteFailuresTest {
  private static final String GOOD =
      "{agent: 'ocf:heartbeat:nginx', with: {port: 80}, migration-threshold: 1,"
          + " operations: {start: {timeout: 60s}, monitor: {interval: 10s}}}";

  private static ConnectedControllers one(String web) {
    return new ConnectedControllers(yaml(web), List.of(ALICE));
  }

  private static String yaml(String web) {
    return Samples.yaml(List.of(ALICE), "resources:\n  web: " + web + "\n");
  }

  private static void apply(ConnectedControllers one, String web) {
    one.exits.clear();
    one.commit(new LedgerEntry.DefinitionsApplied(one.wall(), yaml(web), "root@alice", ""));
    one.pass(Duration.ofSeconds(1));
  }

  @ParameterizedTest
  @CsvSource({
    "start, 1, port: 80, port: 8o",
    "start, 2, port: 80, port: 8o",
    "start, 5, port: 80, port: 8o",
    "start, 6, port: 80, port: 8o",
    "start, 1, heartbeat:nginx, heartbeat:ngnix",
    "start, 5, heartbeat:nginx, heartbeat:ngnix",
    "start, 1, timeout: 60s, timeout: 1s",
    "monitor, 1, port: 80, port: 8o",
  })
  void failedResourceIsRetriedAfterItsConfigurationChanges(
      String operation, int exit, String right, String wrong) {
    ConnectedControllers one = one(GOOD);
    one.lead(ALICE);
    assertThat(one.on(ALICE)).contains(WEB);

    apply(one, GOOD.replace("port: 80", "port: 81"));
    one.during.put(
        (operation.equals("start") ? "stop" : "start") + " web on alice",
        () -> one.exits.put(operation + " web on alice", exit));
    one.commit(
        new LedgerEntry.DefinitionsApplied(
            one.wall(), yaml(GOOD.replace(right, wrong)), "root@alice", ""));
    one.pass(Duration.ofMinutes(1));
    assertThat(one.on(ALICE)).isEmpty();

    // This is the effect of hactl config rollback.
    apply(one, GOOD);
    assertThat(one.on(ALICE)).contains(WEB);
  }

  @ParameterizedTest
  @ValueSource(
      ints = {OcfExitCode.INVALID_PARAMETER, OcfExitCode.NOT_INSTALLED, OcfExitCode.NOT_CONFIGURED})
  void failedProbeIsRepeated(int exit) {
    ConnectedControllers one = one(GOOD.replace("port: 80", "port: 8o"));
    one.exits.put("monitor web on alice", exit);
    one.lead(ALICE);
    one.pass(Duration.ofMinutes(1));
    assertThat(one.on(ALICE)).isEmpty();

    apply(one, GOOD);
    assertThat(one.on(ALICE)).contains(WEB);
  }

  /** A different position in the file is not a change. */
  @Test
  void movingTheResourceInTheFileKeepsItsFailure() {
    ConnectedControllers one = one(GOOD);
    one.exits.put("start web on alice", OcfExitCode.GENERIC_ERROR);
    one.lead(ALICE);

    apply(one, "\n\n    " + GOOD);
    assertThat(one.on(ALICE)).isEmpty();
    assertThat(one.record().failures()).hasSize(1);
  }
}
