package ha.daemon.selffence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.core.WatchdogPromise;
import ha.core.controller.state.NodeActivity;
import ha.fencing.watchdog.ArmedWatchdog;
import ha.model.MonoTime;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a pipe as the watchdog device, and records each byte that is written to it. */
final class NodeWatchdogTest {
  private static final Duration COUNTDOWN = Duration.ofSeconds(8);

  @TempDir private Path directory;
  private final AtomicReference<String> signs = new AtomicReference<>("");
  private Path pipe = Path.of("/nowhere");

  @BeforeEach
  void makePipe() throws Exception {
    pipe = directory.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    // Not a virtual thread: opening a pipe without a writer would block its carrier.
    Thread.ofPlatform().daemon().start(this::read);
  }

  private void read() {
    while (true) {
      try (InputStream in = Files.newInputStream(pipe)) {
        for (int sign = in.read(); sign >= 0; sign = in.read()) {
          String heard = String.valueOf((char) sign);
          signs.updateAndGet(before -> before + heard);
        }
      } catch (IOException e) {
        return;
      }
    }
  }

  private static MonoTime at(long seconds) {
    return new MonoTime(Duration.ofSeconds(seconds).toNanos());
  }

  private static WatchdogFacts facts(boolean mayAct, NodeActivity holding) {
    return new WatchdogFacts(mayAct, holding, false, Optional.empty(), Optional.empty());
  }

  private NodeWatchdog open() {
    return await()
        .ignoreExceptions()
        .until(() -> NodeWatchdog.open(pipe, COUNTDOWN, directory, (kind, text) -> {}), w -> true);
  }

  private void expect(String wanted) {
    await().untilAsserted(() -> assertThat(signs.get()).isEqualTo(wanted));
  }

  /**
   * Starts the watchdog of the first daemon after a boot, and clears the recorded bytes. For that
   * daemon, unprobed resources cannot be running.
   */
  private NodeWatchdog first() {
    NodeWatchdog watchdog =
        await()
            .ignoreExceptions()
            .until(
                () -> {
                  // An earlier attempt without a reader may have left the marker.
                  Files.deleteIfExists(directory.resolve("watchdog-boot"));
                  return NodeWatchdog.open(pipe, COUNTDOWN, directory, (kind, text) -> {});
                },
                w -> true);
    expect(".V");
    signs.set("");
    watchdog.relyOn(WatchdogPromise.AUTHORITY);
    await()
        .until(() -> {
          watchdog.tick(at(0), facts(true, NodeActivity.SOMETHING));
          return watchdog.resetWithin().isPresent();
        });
    return watchdog;
  }

  @Test
  void isFedWithALeaseOrWithoutResourcesAndDisarmedOnACleanExit() throws Exception {
    NodeWatchdog watchdog = first();
    expect(".");
    watchdog.tick(at(1), facts(true, NodeActivity.SOMETHING));
    expect("..");
    watchdog.tick(at(2), facts(false, NodeActivity.SOMETHING));
    watchdog.tick(at(3), facts(false, NodeActivity.SOMETHING));
    watchdog.tick(at(4), facts(false, NodeActivity.NOTHING));
    expect("...");
    watchdog.leave(true);
    expect("...V");
    assertThat(watchdog.resetWithin()).isEmpty();
  }

  @Test
  void aTickAfterACleanDepartureDoesNotArmItAgain() throws Exception {
    NodeWatchdog watchdog = first();
    watchdog.leave(true);
    watchdog.tick(at(10), facts(false, NodeActivity.SOMETHING));
    assertThat(watchdog.isRunning()).isFalse();
    expect(".V");
  }

  @Test
  void isNotFedWithoutALeaseWhileAMigrationMayArrive() throws Exception {
    NodeWatchdog watchdog = first();
    watchdog.tick(at(2), facts(false, NodeActivity.UNVERIFIED));
    watchdog.relyOn(WatchdogPromise.DISK);
    watchdog.tick(at(4), facts(false, NodeActivity.UNVERIFIED));
    watchdog.tick(at(6), facts(false, NodeActivity.NOTHING));
    watchdog.leave(true);

    expect("..V");
  }

  @Test
  void staysArmedIfTheDaemonExitsWithoutLeavingTheCluster() throws Exception {
    NodeWatchdog watchdog = first();
    watchdog.tick(at(1), facts(true, NodeActivity.SOMETHING));
    watchdog.leave(false);
    expect("..");
  }

  @Test
  void isAlwaysFedIfFencingDoesNotRelyOnIt() throws Exception {
    NodeWatchdog watchdog = first();
    watchdog.relyOn(WatchdogPromise.NOTHING);
    assertThat(watchdog.resetWithin()).isEmpty();
    watchdog.tick(at(2), facts(false, NodeActivity.SOMETHING));
    watchdog.tick(at(4), facts(false, NodeActivity.SOMETHING));
    expect("...");
  }

  /** A new daemon must not feed its dead predecessor's watchdog before it has rejoined. */
  @Test
  void restartedDaemonDoesNotFeedBeforeItHasALease() throws Exception {
    first();
    expect(".");
    NodeWatchdog next = open();
    next.relyOn(WatchdogPromise.AUTHORITY);
    next.tick(at(2), facts(false, NodeActivity.UNKNOWN));
    assertThat(next.resetWithin()).isEmpty();
    expect(".");

    next.tick(at(3), facts(true, NodeActivity.UNKNOWN));
    assertThat(next.resetWithin()).contains(COUNTDOWN);
    expect("..");
    next.tick(at(5), facts(false, NodeActivity.UNKNOWN));
    expect("..");
  }

  @Test
  void reportsTheResetTimeOfTheDevice() {
    ArmedWatchdog device =
        new ArmedWatchdog() {
          @Override
          public void feed() {}

          @Override
          public boolean disarm() {
            return true;
          }

          @Override
          public Duration resetTime(Duration timeout) {
            return timeout.multipliedBy(2);
          }
        };
    NodeWatchdog watchdog = new NodeWatchdog(pipe, () -> device, COUNTDOWN, false, (_, _) -> {});
    watchdog.relyOn(WatchdogPromise.AUTHORITY);
    watchdog.tick(at(0), facts(true, NodeActivity.SOMETHING));
    assertThat(watchdog.resetWithin()).contains(Duration.ofSeconds(16));
  }
}
