package ha.core.api;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.api.RequestError;
import ha.model.Incarnation;
import ha.model.Role;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord.OverrideFact;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.ledger.Removal;
import ha.model.ledger.StaysOff;
import ha.model.message.Fix;
import ha.model.plan.PlannedAction.FenceMode;
import ha.model.vm.MigrationProgress;
import ha.policy.Scheduler;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CancelTest extends HandlerScene {
  private static final Order CANCEL_FENCE = new Order.CancelOrder("fence/bob", "wrong node");

  @Test
  void restartsAndMovesAreWithdrawn() {
    submit(new Order.RestartOrder(WEB, ""));
    submit(new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), ""));

    assertThat(entries(new Order.CancelOrder("restart/web", "later")))
        .containsExactly(new LedgerEntry.OverrideLifted(AT, "restart/web", "root@alice", "later"));
    submit(new Order.CancelOrder("move/web", ""));
    assertThat(record.overrides())
        .extracting(o -> o.override().key())
        .containsExactly("restart/web");
  }

  @Test
  void aLiveMigrationIsAbortedOnlyIfTheVmWouldKeepRunning() {
    Order cancel = new Order.CancelOrder("migration/web", "");
    assertThat(error(order(cancel, leading())).code())
        .contains(RequestError.NO_SUCH_REQUEST.code());

    submit(new Order.MigrateOrder(WEB, Optional.of(BOB), Optional.empty(), ""));
    String progress =
        Json.text(new MigrationProgress("m1", 40, Optional.empty(), Optional.empty()));
    commit(
        new LedgerEntry.AttributeChanged(
            AT, ALICE, MigrationProgress.attribute(WEB), Optional.of(progress), "agent"));
    assertThat(error(order(cancel, leading())).code())
        .contains(RequestError.MIGRATION_NOT_CANCELABLE.code());

    activeConfig =
        read(
            YAML.replace(
                "agent: dummy", "agent: dummy, operations: {migrate_to: {on-fail: stay}}"));
    submit(cancel);
    assertThat(record.attributes().get(ALICE))
        .containsEntry(MigrationProgress.cancelAttribute(WEB), "m1");
    assertThat(record.overrides()).isEmpty();
  }

  @Test
  void stayFromTheOperationDefaultsAllowsACancellation() {
    activeConfig = read(YAML + "defaults: {operations: {on-fail: stay}}\n");
    String progress =
        Json.text(new MigrationProgress("m1", 40, Optional.empty(), Optional.empty()));
    commit(
        new LedgerEntry.AttributeChanged(
            AT, ALICE, MigrationProgress.attribute(WEB), Optional.of(progress), "agent"));
    submit(new Order.CancelOrder("migration/web", ""));
    assertThat(record.attributes().get(ALICE))
        .containsEntry(MigrationProgress.cancelAttribute(WEB), "m1");
  }

  @Test
  void theStopOfARemovedResourceCanBeCleared() {
    submit(new Order.TargetRoleOrder(WEB, Role.STOPPED, Optional.empty(), ""));
    activeConfig = read(YAML.replace("web:", "other:"));
    submit(new Order.TargetRoleOrder(WEB, Role.STARTED, Optional.empty(), ""));
    assertThat(record.overrides()).isEmpty();
  }

  @Test
  void aRemovedVmThatIsStillShuttingDownCanBePoweredOff() {
    String without = YAML.replace("web:", "other:");
    var removal = new Removal(List.of(WEB), List.of());
    commit(new LedgerEntry.DefinitionsApplied(AT, without, "root", "", List.of(removal)));
    activeConfig = read(without);

    submit(
        new Order.TargetRoleOrder(
            WEB, Role.STOPPED, Optional.empty(), "", Optional.of(true), Optional.empty()));

    assertThat(record.overrides())
        .extracting(fact -> fact.override())
        .containsExactly(
            new OperatorOverride.TargetRole(
                WEB, Role.STOPPED, Optional.of(AT.plusSeconds(60)), Optional.of(true)));
  }

  @Test
  void lastingOverridesAreNotRequests() {
    commit(
        new LedgerEntry.OverrideSet(AT, new OperatorOverride.ReplicaBehind(WEB, BOB, 1), "x", ""));
    submit(new Order.TargetRoleOrder(WEB, Role.STOPPED, Optional.empty(), ""));

    for (String key : List.of("replica-behind/web/bob", "target-role/web", "restart/web")) {
      assertThat(error(order(new Order.CancelOrder(key, ""), leading())).code())
          .contains(RequestError.NO_SUCH_REQUEST.code());
    }
  }

  @Test
  void aCanceledPowerOffDoesNotKeepTheNodeOffLater() {
    submit(new Order.FenceOrder(BOB, FenceMode.OFF, "smoke"));
    assertThat(StaysOff.isRequested(record, BOB)).isTrue();

    submit(CANCEL_FENCE);

    assertThat(record.overrides()).isEmpty();
    assertThat(StaysOff.isRequested(record, BOB)).isFalse();
  }

  @Test
  void aFenceOnRecordIsNeverCanceled() {
    submit(new Order.FenceOrder(BOB, FenceMode.REBOOT, "test"));
    commit(new LedgerEntry.FenceOrdered(AT, BOB, new Incarnation(1), "test"));
    assertRefused();

    commit(new LedgerEntry.FenceFailed(AT, BOB, new Incarnation(1), "pdu", "timeout"));
    submit(
        new Order.MaintenanceOrder(Optional.empty(), Optional.empty(), true, Optional.empty(), ""));
    assertRefused();
  }

  @Test
  void aPlannedFenceIsNotCanceled() {
    submit(new Order.FenceOrder(BOB, FenceMode.REBOOT, "test"));
    plan =
        Scheduler.decide(
            activeConfig.orElseThrow(),
            leading().planInputs(activeConfig.orElseThrow()).snapshot(),
            AT);

    assertRefused();
  }

  @Test
  void theFenceOfALostNodeIsNotCanceled() {
    submit(new Order.FenceOrder(BOB, FenceMode.REBOOT, "test"));
    commit(new LedgerEntry.NodeLost(AT, BOB, new Incarnation(1), "no heartbeats"));

    assertRefused();
  }

  @Test
  void aFenceTestIsMarkedAsOne() {
    submit(new Order.FenceOrder(BOB, FenceMode.REBOOT, "yearly", Optional.of(true)));

    OperatorOverride.FenceWanted plain =
        (OperatorOverride.FenceWanted) leading().fence(BOB, FenceMode.REBOOT);
    assertThat(record.override("fence/bob").map(OverrideFact::override))
        .contains(plain.asTest(Optional.empty()));
  }

  private void assertRefused() {
    assertThat(error(order(CANCEL_FENCE, leading())).code())
        .contains(RequestError.FENCE_NOT_CANCELABLE.code());
  }

  private void submit(Order order) {
    entries(order).forEach(this::commit);
  }

  @Test
  void aNameWithoutItsRequestSuggestsThePendingRequests() {
    submit(new Order.RestartOrder(WEB, ""));
    submit(new Order.TargetRoleOrder(WEB, Role.STOPPED, Optional.empty(), ""));
    assertThat(error(order(new Order.CancelOrder("web", ""), leading())).fixes())
        .containsExactly(Fix.hactl("cancel", "restart/web"));
  }
}
