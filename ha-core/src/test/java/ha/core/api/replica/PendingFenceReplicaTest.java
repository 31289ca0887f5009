package ha.core.api.replica;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FencePeerRequest;
import ha.core.api.FencePeerScene;
import ha.core.call.CallResult;
import ha.model.ledger.LedgerEntry;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.snapshot.OcfExitCode;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that is about to be fenced must not become the one with the only current data. */
final class PendingFenceReplicaTest extends FencePeerScene {
  PendingFenceReplicaTest() {
    super("drbd", "disk: {agent: drbd, with: {resource: r0}, promotable: {promoted-max: 2}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "promote"})
  void itsPeerIsNeitherOutdatedNorFenced(String lastOnBob) {
    reports(ALICE, done("disk:0", "promote", OcfExitCode.OK));
    reports(BOB, done("disk:1", lastOnBob, OcfExitCode.OK));
    var request =
        new FencePeerRequest(
            Optional.of("r0"), BOB, Optional.empty(), Optional.of(Duration.ofMinutes(1)));
    assertThat(ask(ALICE, request, AT)).isInstanceOf(CallResult.ToCommit.class);

    commit(new LedgerEntry.OverrideSet(AT, situation(AT).fence(ALICE, FenceMode.OFF), "root", ""));
    assertThat(ask(ALICE, request, AT))
        .isInstanceOfSatisfying(
            CallResult.Refused.class,
            refused -> assertThat(refused.error().message()).contains("about to be fenced"));
  }
}
