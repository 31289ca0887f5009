package ha.fencing.redfish;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.TestTime;
import ha.fencing.device.BmcDevice;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.DeviceBuild;
import ha.fencing.device.DeviceFactories;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.ipmi.Rig;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.redfish.sim.RedfishQuirk;
import ha.fencing.redfish.sim.SimulatedRedfish;
import ha.model.DeviceId;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.SourcePosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A simulated controller for each test, and devices that use it. */
public abstract class RedfishFixture {
  protected static final Duration LONG = TestTime.LONG;

  protected final MemoryPower power = new MemoryPower(true);
  protected final SimulatedRedfish bmc = start(power);
  @TempDir protected Path directory;

  static SimulatedRedfish start(MemoryPower power) {
    try {
      return new SimulatedRedfish(power, Rig.PASSWORD);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first request also loads the TLS code, which would use up a short deadline. */
  @BeforeEach
  protected final void logIn() {
    Rig.secret(directory, "password", Rig.PASSWORD);
    assertThat(status(device()).power()).isEqualTo(PowerState.ON);
  }

  @AfterEach
  protected final void stopController() throws IOException {
    bmc.close();
  }

  protected final void enable(RedfishQuirk... quirks) {
    bmc.behavior.quirks.addAll(List.of(quirks));
  }

  /** The arguments are pairs of a key and its value. */
  final DeviceBuild build(String... changes) {
    SortedMap<String, String> parameters =
        new TreeMap<>(
            Map.of(
                "address",
                bmc.origin().host(),
                "port",
                String.valueOf(bmc.origin().port()),
                "user",
                SimulatedRedfish.USER,
                "password-file",
                "password",
                "certificate",
                bmc.certificate().toString(),
                "connect-timeout",
                "60s"));
    for (int i = 0; i < changes.length; i += 2) {
      parameters.put(changes[i], changes[i + 1]);
    }
    return DeviceFactories.load()
        .build(
            new FenceDeviceDefinition(
                new DeviceId("bob-bmc"), "redfish", parameters, SourcePosition.NONE),
            directory);
  }

  protected final BmcDevice device(String... changes) {
    return (BmcDevice) ((DeviceBuild.Built) build(changes)).device();
  }

  static FenceResult off(FenceDevice device, Duration limit) {
    return device.off(Rig.TARGET, Deadline.after(limit));
  }

  /** Passes when the controller has received this many further requests. */
  final Deadline afterRequests(int count) {
    int last = bmc.requests() + count;
    return TestTime.expiringWhen(() -> bmc.requests() >= last);
  }

  static FenceResult status(FenceDevice device) {
    return device.status(Rig.TARGET, Deadline.after(LONG));
  }

  static FenceResult check(FenceDevice device) {
    return device.monitor(Rig.TARGET, Deadline.after(LONG));
  }

  static void assertResult(FenceResult result, Cause cause, String detail) {
    assertThat(result.cause()).as(result.toString()).isEqualTo(cause);
    assertThat(result.detail()).contains(detail).doesNotContain(Rig.PASSWORD);
  }
}
