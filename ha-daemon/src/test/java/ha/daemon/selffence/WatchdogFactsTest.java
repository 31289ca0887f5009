package ha.daemon.selffence;

import static org.assertj.core.api.Assertions.assertThat;

import ha.core.WatchdogPromise;
import ha.core.controller.state.NodeActivity;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WatchdogFactsTest {
  private static Optional<String> resetReason(
      WatchdogPromise promise, boolean mayAct, boolean disks) {
    return facts(mayAct, disks).resetReason(promise, true);
  }

  private static WatchdogFacts facts(boolean mayAct, boolean disks) {
    return new WatchdogFacts(
        mayAct, NodeActivity.SOMETHING, disks, Optional.empty(), Optional.empty());
  }

  @Test
  void onlyTheLeaseDecidesWithoutAFenceDisk() {
    assertThat(resetReason(WatchdogPromise.AUTHORITY, true, false)).isEmpty();
    assertThat(resetReason(WatchdogPromise.AUTHORITY, false, true)).isPresent();
    assertThat(resetReason(WatchdogPromise.NOTHING, false, false)).isEmpty();
  }

  @Test
  void lostFenceDiskCausesAResetOnlyWithoutALease() {
    assertThat(resetReason(WatchdogPromise.DISK, false, true)).isEmpty();
    assertThat(resetReason(WatchdogPromise.DISK, true, false)).isEmpty();
    assertThat(resetReason(WatchdogPromise.DISK, false, false).orElseThrow())
        .contains("cannot read");
    assertThat(facts(false, false).resetReason(WatchdogPromise.DISK, false)).isEmpty();
  }

  @Test
  void fenceMessageOnTheDiskAlwaysCausesAReset() {
    WatchdogFacts told =
        new WatchdogFacts(
            true, NodeActivity.NOTHING, true, Optional.empty(), Optional.of("bob wrote so"));

    assertThat(told.resetReason(WatchdogPromise.NOTHING, false).orElseThrow())
        .contains("bob wrote so");
  }

  /** The other nodes also wait for the watchdog of a member, for example after a failed stop. */
  @Test
  void memberThatMustBeFencedIsResetDespiteItsLease() {
    WatchdogFacts ordered =
        new WatchdogFacts(
            true,
            NodeActivity.SOMETHING,
            true,
            Optional.of("stop of web failed"),
            Optional.empty());

    assertThat(ordered.resetReason(WatchdogPromise.AUTHORITY, true).orElseThrow())
        .contains("stop of web");
    assertThat(ordered.resetReason(WatchdogPromise.DISK, true)).isPresent();
    assertThat(ordered.resetReason(WatchdogPromise.NOTHING, true)).isEmpty();
    assertThat(ordered.resetReason(WatchdogPromise.AUTHORITY, false))
        .as("an idle node could start resources after the wait for its reset has passed")
        .isPresent();
  }
}
