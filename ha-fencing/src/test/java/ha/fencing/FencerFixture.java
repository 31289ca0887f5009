package ha.fencing;

import static ha.fencing.TestTime.LONG;
import static ha.fencing.TestTime.await;

import ha.fencing.device.FenceDevice;
import ha.fencing.ipmi.IpmiDevice;
import ha.fencing.ipmi.Rig;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.model.DeviceId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;

/** A fencer with short intervals and generous timeouts, and two simulated BMCs. */
abstract class FencerFixture {
  static final Duration NONE = Duration.ZERO;

  /** A fence delay that is longer than any test. */
  static final Duration DELAY = Duration.ofMinutes(10);

  final Rig first;
  final Rig second;
  final FenceDevice one;
  final FenceDevice two;
  final FencerClock clock =
      new FencerClock(
          new FencerSettings(
              3,
              Duration.ofHours(1),
              Duration.ofMillis(50),
              Duration.ofMillis(200),
              Duration.ofMillis(300),
              Duration.ofMillis(50),
              LONG,
              Duration.ofMillis(100),
              Duration.ofSeconds(2)));
  final Fencer fencer = clock.fencer;

  FencerFixture(Path directory) throws IOException {
    first = new Rig(Files.createDirectory(directory.resolve("first")));
    second = new Rig(Files.createDirectory(directory.resolve("second")));
    one = new IpmiDevice(new DeviceId("one"), first.settings("admin"));
    two = new IpmiDevice(new DeviceId("two"), second.settings("admin"));
  }

  @AfterEach
  void stop() {
    fencer.close();
    first.close();
    second.close();
  }

  FenceSpy fence(FenceRequest request) {
    FenceSpy spy = new FenceSpy();
    fencer.fence(request, spy);
    return spy;
  }

  /** Disconnects the first BMC, and returns a device that soon reports it as unreachable. */
  FenceDevice disconnectFirst() {
    first.faults(BmcFaults.deadOne());
    return new IpmiDevice(
        one.id(), first.settings("admin").withTimes(Duration.ofSeconds(1), LONG, NONE));
  }

  /** Executes the power-off that the first BMC has accepted while it was lying. */
  void completePowerOff() {
    first.faults(BmcFaults.NONE);
    first.power.powerOff();
  }

  /** Lets the timeout of the fence expire after this many attempts. */
  FenceOutcome timeOutAfter(int count, FenceRequest request) {
    FenceSpy spy = fence(request);
    await().until(() -> clock.attempts.get() >= count || spy.finished.isDone());
    clock.skip(LONG);
    return spy.end();
  }
}
