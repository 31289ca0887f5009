package ha.vm.reboot;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.PlanSummary;
import ha.host.schedule.VirtualTasks;
import ha.jobs.ClusterApi;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.OperatorOverride;
import ha.model.yaml.YamlReader;
import ha.storage.simulated.SimulatedDrbd;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedLvm;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class ResyncWaitTest {
  private static final NodeName ALICE = new NodeName("alice");
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId WEB = new ResourceId("web");
  private static final Definitions DEFINITIONS =
      YamlReader.definitionsIn(
              "cluster.yaml",
              """
              cluster: {name: test, fencing: false}
              nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
              vms: {web: {disks: {root: {size: 1G}}}, mail: {disks: {root: {size: 1G}}}}
              """)
          .orElseThrow();

  private final VirtualTasks daemon = new VirtualTasks();
  private final List<ResourceId> moved = new ArrayList<>();
  private List<String> roles = List.of("Primary", "Secondary");
  private final SimulatedHost host = new SimulatedHost();
  private final SimulatedDrbd.Minor disk;
  private List<PlanSummary.Downtime> downtime =
      List.of(new PlanSummary.Downtime(WEB, Duration.ZERO));
  private final ResyncWait wait =
      new ResyncWait(ALICE, host, daemon.tasks, answering(ClusterApi.class, this::answer));

  ResyncWaitTest() {
    host.drbd.load("8.4.11");
    SimulatedDrbd.Resource replica = host.drbd.up("web-disk");
    replica.primary = true;
    SimulatedLvm.Group group = host.lvm.addGroup("ha", "/dev/sda", 2L << 30);
    disk = replica.attach(100, host.lvm.addVolume(group, "web-disk", 2L << 30), 1 << 30);
    disk.syncSource = true;
    disk.outOfSyncKib = 1_000_000;
  }

  @Test
  void waitsWhileTheResyncAdvancesAndMigratesTheOtherVmsMeanwhile() throws InterruptedException {
    publish();
    for (int minute = 0; minute < 5; minute++, disk.outOfSyncKib--) {
      assertThat(wait.continues()).isTrue();
      daemon.pass(Duration.ofMinutes(1));
    }
    assertThat(moved).containsExactly(new ResourceId("mail"));

    downtime = List.of();
    assertThat(wait.continues()).isFalse();
    assertThat(wait.awaitedVms()).isEmpty();
  }

  @Test
  void aSecondaryWaitsForThePrimaryThatReadsFromIt() throws InterruptedException {
    roles = roles.reversed();
    downtime = List.of();
    publish();

    assertThat(wait.continues()).isTrue();
  }

  @Test
  void givesUpWithoutProgress() throws InterruptedException {
    publish();
    assertThat(wait.continues()).isTrue();
    daemon.pass(Duration.ofMinutes(3));

    assertThat(wait.continues()).isFalse();
    assertThat(wait.awaitedVms()).containsExactly(WEB);
  }

  @Test
  void doesNotWaitForAServerInStandbyOrInMaintenanceMode() {
    for (OperatorOverride mode :
        List.of(
            new OperatorOverride.Standby(BOB, Optional.empty()),
            new OperatorOverride.NodeMaintenance(ALICE, Optional.empty()))) {
      publish(new LedgerEntry.OverrideSet(Instant.EPOCH, mode, "root", ""));
      assertThat(wait.laggingVolumes()).isEmpty();
    }
  }

  private Object answer(Object request) {
    if (((OrderRequest) request).order() instanceof Order.MigrateOrder move) {
      moved.add(move.resource());
      return new OrderAccepted("", "");
    }
    return new PlanSummary(
        List.of(new PlanSummary.Step("migrate", "mail", Optional.of(ALICE), Optional.of(BOB), "")),
        downtime,
        List.of());
  }

  private void publish(LedgerEntry... changes) {
    List<LedgerEntry> entries = new ArrayList<>(List.of(changes));
    entries.add(
        new LedgerEntry.TermBegan(
            Instant.EPOCH,
            new Term(1),
            ALICE,
            new TreeMap<>(Map.of(ALICE, new Incarnation(1), BOB, new Incarnation(1)))));
    entries.add(
        new LedgerEntry.AttributeChanged(
            Instant.EPOCH,
            ALICE,
            "drbd-web-disk",
            Optional.of(
                "resource=web-disk role=%s disk=UpToDate peer=bob,Connected,%s,Inconsistent"
                    .formatted(roles.getFirst(), roles.getLast())),
            "agent"));
    ClusterRecord record = ClusterRecord.EMPTY;
    for (LedgerEntry entry : entries) {
      record = record.apply(record.position(), entry);
    }
    daemon.publish(DEFINITIONS, record);
  }

  /** {@code answer} gets the second argument of each call. */
  private static <T> T answering(Class<T> type, UnaryOperator<Object> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, _, arguments) -> answer.apply(arguments[1])));
  }
}
