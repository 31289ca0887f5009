package ha.daemon.runtime.agent;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.controller.state.FenceShutdowns;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The stops for which a guest may take any time. */
final class RequestedStopsTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final ResourceId WEB = new ResourceId("web");
  private static final Definitions DEFINITIONS =
      CopySearchTest.read(
          """
            disk: {agent: dummy}
            other: {agent: dummy}
            web: {agent: libvirt, with: {config: /etc/had/web.xml}, depends-on: disk}
          """);

  private ClusterRecord record = ClusterRecord.EMPTY;

  private void commit(LedgerEntry entry) {
    record = record.apply(new Position(Term.NONE, record.position().index() + 1), entry);
  }

  private void set(OperatorOverride override) {
    commit(new LedgerEntry.OverrideSet(Instant.EPOCH, override, "anna@alice", ""));
  }

  private boolean waits(String rule) {
    return new RequestedStops(ALICE, DEFINITIONS, record).include(WEB, rule);
  }

  @Test
  void aStopARestartAndAChangeWait() {
    assertThat(waits("target-role")).isTrue();
    assertThat(waits("definition")).isTrue();
    assertThat(waits("orphan")).isTrue();
  }

  @Test
  void onlyTheStandbyOfThisNodeMakesAMoveARequest() {
    set(new OperatorOverride.Standby(new NodeName("bob"), Optional.empty()));
    assertThat(waits("move")).isFalse();
    set(new OperatorOverride.Standby(ALICE, Optional.empty()));
    assertThat(waits("move")).isTrue();
    assertThat(waits("failed")).isFalse();
    assertThat(waits("quorum")).isFalse();
  }

  @Test
  void theStopOfADependencyIsARequest() {
    set(new OperatorOverride.TargetRole(new ResourceId("other"), Role.STOPPED, Optional.empty()));
    assertThat(waits("no-node")).isFalse();
    set(new OperatorOverride.TargetRole(new ResourceId("disk"), Role.STOPPED, Optional.empty()));
    assertThat(waits("no-node")).isTrue();
  }

  @Test
  void theShutdownBeforeAFenceKeepsItsDeadline() {
    commit(FenceShutdowns.request(WEB, Instant.EPOCH, Duration.ofMinutes(3), "a disk hangs"));
    assertThat(waits("target-role")).isFalse();
  }
}
