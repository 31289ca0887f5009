package ha.core.api.status;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FenceIdentity.Proof;
import ha.api.Order;
import ha.api.StatusProblem;
import ha.core.api.HandlerScene;
import ha.core.blackbox.FormerEnd;
import ha.core.blackbox.Note;
import ha.core.controller.state.FenceCheckResult;
import ha.core.identity.DeviceFault;
import ha.core.identity.FatalPowerOff;
import ha.core.identity.LevelEvidence;
import ha.core.identity.PowerLevel;
import ha.core.identity.SharedEvidence;
import ha.model.DeviceId;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord.FenceFact;
import ha.model.ledger.LedgerEntry;
import ha.model.yaml.YamlReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The identity, latency and password of fence devices in the status. */
final class IdentityViewTest extends HandlerScene {
  private static final Incarnation INCARNATION = new Incarnation(1);
  private static final String TWO =
      """
      cluster: {name: test, fence-delay: 5s}
      nodes:
        alice: {links: [127.0.0.1], fence: [alice-bmc]}
        bob: {links: [127.0.0.2], fence: [bob-bmc]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 127.0.0.11, user: ha, password-file: a}
        bob-bmc: {agent: ipmi, address: 127.0.0.12, user: ha, password-file: b}
      """;

  @BeforeEach
  void twoNodes() {
    activeConfig = read(TWO);
  }

  private PowerLevel level() {
    return PowerLevel.of(activeConfig.orElseThrow(), BOB).getFirst();
  }

  private void set(NodeName node, String name, String value) {
    commit(new LedgerEntry.AttributeChanged(AT, node, name, Optional.of(value), "agent"));
  }

  private void share(LevelEvidence evidence) {
    set(BOB, SharedEvidence.attribute(level()), Json.text(evidence));
  }

  private Proof proof() {
    return new FenceView(leading(), activeConfig.orElseThrow()).devices(BOB).getFirst().proof();
  }

  @Test
  void aWorkingDeviceIsUnprovenButNoProblem() {
    share(LevelEvidence.NEW.seenOn());

    assertThat(proof()).isEqualTo(Proof.UNPROVEN);
    assertThat(new StatusBuilder(leading()).problems()).isEmpty();
  }

  @Test
  void theProofEndsWithAnotherAddressButNotWithAnotherNameOrAccount() {
    share(LevelEvidence.NEW.tested());

    activeConfig =
        read(TWO.replace("bob-bmc", "ilo").replace("user: ha", "user: root, timeout: 9s"));
    assertThat(proof()).isEqualTo(Proof.REAL_FENCE);
    activeConfig = read(TWO.replace("127.0.0.12", "127.0.0.13"));
    assertThat(proof()).isEqualTo(Proof.UNPROVEN);
  }

  @Test
  void onlyTwoNodesAreWarnedOfAFenceDelayThatIsTooShort() {
    share(LevelEvidence.NEW.timed(Duration.ofMillis(3700), AT));
    assertThat(new StatusBuilder(leading()).problems()).isEmpty();

    share(LevelEvidence.NEW.timed(Duration.ofMillis(3800), AT));
    assertThat(new StatusBuilder(leading()).problems())
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.text()).startsWith("fence-delay 5s is too short for bob-bmc");
          assertThat(problem.remedy()).startsWith("set 'fence-delay' to at least 7s");
        });

    activeConfig =
        read(TWO.replace("nodes:\n", "nodes:\n  carol: {links: [127.0.0.3], kind: witness}\n"));
    assertThat(new StatusBuilder(leading()).problems())
        .noneMatch(problem -> problem.text().contains("fence-delay"));
  }

  @Test
  void redfishWithoutItsSystemLoadsWithAWarning() {
    String yaml =
        TWO.replaceFirst("bob-bmc: .*", "bob-bmc: {agent: fence_redfish, ip: 127.0.0.12}");
    assertThat(new YamlReader().read("test", yaml).findings().toString())
        .contains("warning", "'bob-bmc' has no 'systems-uri");
  }

  @Test
  void clearRemovesASuspicionAndProvesNothing() {
    Order clear = new Order.FenceClearOrder(BOB, "checked");
    assertThat(error(order(clear, leading())).message()).contains("no fence device of bob");
    LevelEvidence suspected =
        LevelEvidence.NEW.seenOn().failed(DeviceFault.of(DeviceFault.Kind.SWAPPED, ALICE));
    share(suspected);

    entries(clear).forEach(this::commit);

    LevelEvidence shared = new SharedEvidence(record).of(level()).orElseThrow();
    assertThat(suspected.merge(shared).objection(level())).isEmpty();
    assertThat(proof()).isEqualTo(Proof.UNPROVEN);
  }

  @Test
  void aRejectedPasswordNamesTheCommandThatWorksInThisSituation() {
    commit(new LedgerEntry.NodeLost(AT, BOB, INCARNATION, "no heartbeats"));
    commit(new LedgerEntry.FenceOrdered(AT, BOB, INCARNATION, "bob is lost"));
    members = Set.of(ALICE);
    FenceCheckResult check =
        new FenceCheckResult(ALICE, new DeviceId("bob-bmc"), BOB, false, AT, "BAD_PASSWORD (no)");
    set(ALICE, check.attribute(), check.value());

    assertThat(new StatusBuilder(leading()).problems())
        .extracting(StatusProblem::remedy)
        .anyMatch(remedy -> remedy.contains("hactl fence password bob-bmc --without bob; or"));
    assertThat(
            new FenceView(alone(), activeConfig.orElseThrow())
                .passwordFix(BOB)
                .map(fix -> fix.command()))
        .contains(List.of("hactl", "fence", "password", "bob-bmc"));
  }

  @Test
  void aCanceledTestIsNoLongerShownAsAFenceInProgress() {
    commit(new LedgerEntry.FenceOrdered(AT, BOB, INCARNATION, "somebody asked for it"));
    commit(new LedgerEntry.FenceFailed(AT, BOB, INCARNATION, "bob-bmc", "refused"));

    assertThat(new StatusBuilder(leading()).build().node(BOB).orElseThrow().pending()).isEmpty();
    assertThat(new StatusBuilder(leading()).problems()).isEmpty();
  }

  private boolean isExplained(boolean alone) {
    return new FatalPowerOff(ALICE, BOB, INCARNATION, AT, alone)
        .isExplained(record, activeConfig.orElseThrow());
  }

  @Test
  void aLostFenceRaceExplainsAPowerLossButAManualConfirmationDoesNot() {
    commit(new LedgerEntry.FenceConfirmed(AT, ALICE, INCARNATION, "", "root@bob", "I looked"));
    assertThat(isExplained(true)).isFalse();

    commit(
        new LedgerEntry.FenceConfirmed(
            AT, ALICE, INCARNATION, "alice-bmc", "", FenceFact.SWITCHED));
    assertThat(isExplained(true)).isTrue();
    assertThat(isExplained(false)).isFalse();
  }

  @Test
  void aTargetThatLostPowerAtTheSameTimeWasHitByThePowerOff() {
    bobEnded(AT.plusSeconds(600));
    assertThat(isExplained(true)).isFalse();

    bobEnded(AT.plusSeconds(2));
    assertThat(isExplained(true)).isTrue();
  }

  private void bobEnded(Instant at) {
    Note alone = new Note(1, AT, INCARNATION, "", Note.Kind.ALONE, "");
    set(
        BOB,
        FormerEnd.ATTRIBUTE,
        new FormerEnd(INCARNATION, at, false, at, List.of(alone)).write());
  }
}
