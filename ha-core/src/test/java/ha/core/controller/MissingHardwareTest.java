package ha.core.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.NodeHardware.Source;
import ha.api.Order;
import ha.api.Refusal;
import ha.core.api.status.HardwareReadings;
import ha.core.api.status.SensorReport;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.hardware.SensorReading;
import ha.model.hardware.SensorReading.Component;
import ha.model.hardware.SensorReading.Condition;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LedgerEntry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MissingHardwareTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final Order ACCEPT = new Order.HardwareAcceptOrder(BOB, "sold");
  private static final SensorReading FIRST = supply("PSU 1", Condition.OK);
  private static final String MISSING =
      "[hardware-missing] on bob, power supply 'PSU 2' is missing";

  private final EvacuationScene scene = new EvacuationScene(EvacuationScene.vm("web", ""));

  private static SensorReading supply(String name, Condition condition) {
    return new SensorReading(Component.POWER_SUPPLY, name, condition, "", Optional.empty());
  }

  private static SensorReading temperature(String name, Condition condition) {
    return new SensorReading(Component.TEMPERATURE, name, condition, "", Optional.empty());
  }

  private void bmc(SensorReading... readings) {
    report(
        Source.BMC, SensorReport.of(List.of(readings)).withParts(List.of(), List.of("Redundancy")));
  }

  private void disks(String... names) {
    report(Source.KERNEL, SensorReport.of(List.of()).withParts(List.of(names), List.of()));
  }

  private void report(Source source, SensorReport report) {
    scene.report(BOB, source, report);
    scene.deliver(new HardwareReadings(scene.view()).inventoryUpdates());
  }

  @Test
  void aSupplyIsMissingUntilItReturnsOrTheChangeIsAccepted() throws Refusal {
    bmc(FIRST, supply("PSU 2", Condition.CRITICAL));
    bmc(FIRST);
    assertThat(scene.problems()).contains(MISSING);
    bmc(FIRST, supply("PSU 2", Condition.OK));
    assertThat(scene.problems()).doesNotContain("[hardware-");
    bmc(FIRST, supply("PSU 2", Condition.UNKNOWN));
    assertThat(scene.problems()).contains(MISSING);
    scene.order(ACCEPT);
    bmc(FIRST, supply("PSU 2", Condition.UNKNOWN));
    assertThat(scene.problems()).doesNotContain("[hardware-");
    assertThat(scene.cluster.record().history())
        .map(HistoryEvent::text)
        .contains("root@alice accepted that bob no longer has power supply 'PSU 2': sold");
  }

  @Test
  void aDiskThatDisappearsWhileTheNodeIsOffIsMissingUnderANewLeader() {
    disks("A", "B");
    scene.lead(ALICE);
    scene.commit(new LedgerEntry.NodeLeft(scene.cluster.wall(), BOB, new Incarnation(1)));
    assertThatThrownBy(() -> scene.order(ACCEPT)).isInstanceOf(Refusal.class);
    disks("A", "C");
    scene.lead(BOB, ALICE);
    assertThat(scene.problems()).containsOnlyOnce("[hardware-missing]").contains("disk 'B'");
  }

  @Test
  void anUnreadableBmcKeepsItsParts() throws Refusal {
    bmc(FIRST, supply("PSU 2", Condition.OK));
    disks("A");
    report(Source.BMC, SensorReport.failed("no response"));
    assertThat(scene.problems()).doesNotContain("[hardware-missing]");
    disks();
    scene.order(ACCEPT);
    bmc(FIRST);
    assertThat(scene.problems()).contains(MISSING).doesNotContain("disk 'A'");
  }

  @Test
  void emptySlotsAndRedundancySensorsAreNeverMissing() {
    bmc(FIRST, supply("PSU 2", Condition.UNKNOWN), supply("Redundancy", Condition.CRITICAL));
    bmc(FIRST);
    assertThat(scene.problems()).doesNotContain("[hardware-");
    assertThat(new HardwareReadings(scene.view()).inventoryUpdates()).isEmpty();
  }

  @Test
  void onlyASensorThatHadAReadingDisqualifiesAnEvacuationTarget() {
    SensorReading inlet = temperature("Inlet", Condition.OK);
    SensorReading unused = temperature("CPU 2", Condition.UNKNOWN);
    bmc(inlet, unused, temperature("CPU 1", Condition.OK));
    bmc(inlet, unused, temperature("CPU 1", Condition.UNKNOWN));
    scene.report(
        ALICE, Source.BMC, SensorReport.of(List.of(temperature("Inlet", Condition.CRITICAL))));
    scene.run(20);
    assertThat(scene.operations()).isEmpty();
    bmc(inlet, unused, temperature("CPU 1", Condition.OK));
    scene.run(20);
    assertThat(scene.operations()).contains("migrate_to web on alice");
  }
}
