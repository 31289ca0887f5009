package ha.core;

import static ha.core.ReadyPair.ALICE;
import static ha.core.ReadyPair.BOB;
import static ha.core.ReadyPair.running;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.FailoverReadiness.Survival;
import ha.core.api.InlineVmSamples;
import ha.core.api.view.ApiView;
import ha.core.api.whatif.FailoverCheck;
import ha.core.controller.event.CoreEvent;
import ha.model.NodeName;
import ha.model.definition.MemoryBudget;
import ha.model.vm.HostReport;
import ha.policy.Scheduler;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The memory that is offered for another VM is the limit of the failover check. */
final class SpareMemoryTest {
  @ParameterizedTest
  @CsvSource({
    "'', true, 3072",
    "'', false, 4096",
    "'memory: 2048', true, 1024",
    "'memory: 6GiB', false, 5120"
  })
  void theOfferIsSafeAndOneMoreMibIsNot(String utilization, boolean checkMemory, long expectedMib) {
    String yaml =
        InlineVmSamples.yaml("libvirt")
            + """
                prefers: {alice: 100}
              db:
                agent: libvirt
                with: {config: /etc/db.xml, check-memory: %s}
            """
                .formatted(checkMemory);
    Bus bus =
        running(
            utilization.isEmpty()
                ? yaml
                : yaml.replace("fence: [pdu]", "fence: [pdu], utilization: {" + utilization + "}"));
    report(bus, ALICE, HostReport.MEMORY, 8192);
    report(bus, BOB, HostReport.MEMORY, 4096);
    report(bus, ALICE, "utilization-memory-db", 1L << 30);
    ApiView view = bus.core(bus.leader()).apiView();
    long offered =
        new MemoryBudget(view.definitions().orElseThrow(), view.record().attributes())
            .spare(vm -> vm.id().value().equals("db"))
            .orElseThrow();

    assertThat(offered >> 20).isEqualTo(expectedMib);
    assertThat(withWebOf(bus, offered)).isEqualTo(Survival.READY);
    assertThat(withWebOf(bus, offered + (1 << 20))).isEqualTo(Survival.AT_RISK);
  }

  private static Survival withWebOf(Bus bus, long bytes) {
    report(bus, ALICE, "utilization-memory-web", bytes);
    return FailoverCheck.now(bus.core(bus.leader()).apiView(), Scheduler::decide)
        .orElseThrow()
        .verdict();
  }

  private static void report(Bus bus, NodeName node, String name, long value) {
    bus.step(node, new CoreEvent.AttributeSet(name, Optional.of(Long.toString(value))));
    bus.pass(Duration.ofSeconds(2));
  }
}
