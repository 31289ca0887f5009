package ha.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ResourceId;
import ha.simulation.world.Machine;
import ha.testing.Slow;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The target of a migration shuts down, and loses its leader at that moment. */
@Slow
final class LeavingTargetTest {
  @Test
  void keepsTheVolumeOfTheArrivingVmPromoted() {
    try (var pair = new ServerPair(AddedDevice.NONE, 1)) {
      Machine source = pair.active;
      assertThat(pair.leader()).isEqualTo(source);
      pair.world.setTrap((_, action) -> {
        boolean sends = action.operation().equals("migrate_to");
        if (sends) {
          pair.world
              .timeline()
              .after(
                  Duration.ofMillis(50),
                  () -> {
                    source.daemon().orElseThrow().pause(Duration.ofSeconds(3));
                    pair.idle.unwant();
                  });
        }
        return sends;
      });
      pair.operators.migrate(source, new ResourceId("web"), pair.idle);
      assertThat(pair.pacer.await(Duration.ofSeconds(30), () -> whyNotPaused(source))).isEmpty();
      pair.pass(2);

      assertThat(pair.replica(pair.idle).isPrimary()).isTrue();
    }
  }

  private static Optional<String> whyNotPaused(Machine host) {
    return host.daemon().filter(daemon -> !daemon.isPaused()).map(_ -> "it is running");
  }
}
