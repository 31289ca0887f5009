package ha.fencing.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Secret;
import ha.fencing.ipmi.sim.MemoryPower;
import ha.fencing.redfish.sim.SimulatedRedfish;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.LoggerFactory;

/** Loads the TLS and Redfish code before a failover needs it. */
public final class RedfishWarmUp {
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private RedfishWarmUp() {}

  /** Powers off a simulated controller on loopback, in the background and once per process. */
  public static void start() {
    if (!STARTED.getAndSet(true)) {
      Thread.ofVirtual()
          .name("warm-up")
          .start(() -> LoggerFactory.getLogger(RedfishWarmUp.class).debug("warmed up: {}", run()));
    }
  }

  static FenceResult run() {
    String random = UUID.randomUUID().toString();
    try (SimulatedRedfish bmc = new SimulatedRedfish(new MemoryPower(true), random);
        Secret password = Secret.of(random.getBytes(UTF_8))) {
      RedfishSettings settings =
          RedfishSettings.of(
              bmc.origin(),
              bmc.certificate(),
              SimulatedRedfish.USER,
              Path.of(""),
              Optional.empty());
      try (RedfishClient client = new RedfishClient(settings, password)) {
        RedfishSystem system =
            new RedfishSystem(
                client,
                settings,
                new AtomicReference<>(Optional.empty()),
                new AtomicBoolean(),
                Deadline.after(settings.timeout()));
        return new RedfishPowerOff(system, () -> true).run();
      }
    } catch (IOException e) {
      return FenceResult.failed(Cause.FAILED, String.valueOf(e.getMessage()));
    }
  }
}
