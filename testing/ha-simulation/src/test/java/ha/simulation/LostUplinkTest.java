package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.outage.Outage;
import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.fault.Fault;
import ha.simulation.world.Machine;
import ha.simulation.world.Trouble;
import ha.testing.Slow;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A lost uplink with the VMs and volumes that {@code hactl vm create} configures. */
@Slow
final class LostUplinkTest {
  @Test
  void everyVmIsReachableAgainBeforeTheRepair() {
    Simulation simulation =
        new Simulation(
            new Simulation.Order(3, 2, false, Variant.SOUND, false, Optional.empty(), RunKind.VMS));
    try {
      assertThat(simulation.runOutage()).isEmpty();
      Machine host =
          simulation.world().machines().stream()
              .filter(m -> m.instance(VolumeWorkload.VM.user()).isUp())
              .findFirst()
              .orElseThrow();
      host.trouble().set(Trouble.Kind.UPLINK_LOST, "", Long.MAX_VALUE);
      simulation.pacer().advance(Duration.ofMinutes(1));

      assertThat(simulation.pacer().verdict().violation()).isEmpty();
      assertThat(simulation.world().volumes())
          .noneMatch(volume -> host.instance(volume.user()).isUp());
      assertThat(
              host.daemon()
                  .orElseThrow()
                  .core()
                  .controller()
                  .record()
                  .outages()
                  .since(Instant.EPOCH))
          .filteredOn(Outage::unreachable)
          .isNotEmpty()
          .allMatch(outage -> outage.resumedOn().isPresent());
    } finally {
      simulation.world().close();
    }
  }

  @Test
  void lostUplinksAmongRandomFaultsStopNoVm() {
    Run run =
        new Simulation(
                new Simulation.Order(
                    3, 2, false, Variant.SOUND, false, Optional.empty(), RunKind.VMS))
            .run();
    assertThat(run.violation()).as(() -> String.join("\n", run.lines())).isEmpty();
    assertThat(run.faults()).extracting(Fault::kind).contains(Fault.Kind.UPLINK_LOST);
  }
}
