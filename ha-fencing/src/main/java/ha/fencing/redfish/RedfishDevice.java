package ha.fencing.redfish;

import ha.fencing.BmcSensors;
import ha.fencing.device.BmcDevice;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.Secret;
import ha.fencing.device.Target;
import ha.fencing.redfish.https.RedfishFailure;
import ha.fencing.sensors.SensorGate;
import ha.model.DeviceId;
import ha.model.system.SecretFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/** The BMC of one node, over Redfish. Thread-safe. */
public final class RedfishDevice implements BmcDevice, BmcSensors {
  /** A BMC may need a moment before it accepts a new password. */
  private static final Duration PASSWORD_DELAY = Duration.ofSeconds(2);

  private final DeviceId id;
  private final RedfishSettings settings;
  private final SensorGate gate;
  private final AtomicBoolean knownOpenBmc = new AtomicBoolean();
  private final AtomicReference<Optional<SystemReading>> latest =
      new AtomicReference<>(Optional.empty());

  private interface SystemOperation {
    FenceResult run(RedfishSystem system) throws RedfishFailure, SecretFile.Unusable;
  }

  /** Does not connect yet. */
  public RedfishDevice(DeviceId id, RedfishSettings settings) {
    this.id = id;
    this.settings = settings;
    this.gate = SensorGate.of(settings.origin().toString());
  }

  @Override
  public DeviceId id() {
    return id;
  }

  @Override
  public Duration timeout() {
    return settings.timeout();
  }

  @Override
  public Duration settle() {
    return settings.settle();
  }

  @Override
  public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
    return run(
        settings.passwordFile(), deadline, system -> new RedfishPowerOff(system, wanted).run());
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    return run(settings.passwordFile(), deadline, RedfishPowerOn::run);
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    return read(settings.passwordFile(), deadline);
  }

  private FenceResult read(Path password, Deadline deadline) {
    return run(
        password,
        deadline,
        system -> FenceResult.read(system.firstReading(false).power(), "read over Redfish"));
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    FenceResult result =
        run(settings.passwordFile(), deadline, system -> new RedfishCheck(system).run());
    if (result.cause() == Cause.BAD_CONFIGURATION) {
      latest.set(Optional.empty()); // The choice of the system may have become ambiguous.
    }
    return result;
  }

  /** Sends no request, because every reading includes the UUID. */
  @Override
  public Optional<byte[]> systemGuid(Deadline deadline) {
    return latest
        .get()
        .flatMap(SystemReading::uuid)
        .map(uuid -> HexFormat.of().parseHex(uuid.hex()));
  }

  @Override
  public FenceResult changePassword(Path fresh, Deadline deadline) {
    return run(
        settings.passwordFile(),
        deadline,
        system -> {
          try (Secret password = Secret.read(fresh)) {
            RedfishAccount.find(system.client(), settings.user(), deadline)
                .setPassword(system.client(), password, deadline);
          }
          return verifyPassword(fresh, deadline);
        });
  }

  private FenceResult verifyPassword(Path fresh, Deadline deadline) throws RedfishFailure {
    FenceResult login = read(fresh, deadline);
    if (login.cause() == Cause.BAD_PASSWORD) {
      PollBackoff.sleep(deadline.atMost(PASSWORD_DELAY).remaining());
      login = read(fresh, deadline);
    }
    // FAILED makes the nodes keep both passwords.
    return login.success()
        ? login
        : FenceResult.failed(
            Cause.FAILED,
            "the BMC accepted the new password, but the login with it failed: " + login.detail());
  }

  @Override
  public Result readSensors(Deadline deadline) {
    return gate.read(read -> {
      try (Secret password = Secret.read(settings.passwordFile());
          RedfishClient client = new RedfishClient(settings, password)) {
        client.cancelWith(read);
        // A copy, so that a sensor read never changes which system is fenced.
        AtomicReference<Optional<SystemReading>> known = new AtomicReference<>(latest.get());
        RedfishSystem system = new RedfishSystem(client, settings, known, knownOpenBmc, deadline);
        return new RedfishSensors(system).read(read);
      } catch (SecretFile.Unusable e) {
        return new Failed(Cause.BAD_CONFIGURATION, String.valueOf(e.getMessage()));
      } catch (RedfishFailure e) {
        return new Failed(e.reason(), e.detail());
      }
    });
  }

  private FenceResult run(Path passwordFile, Deadline deadline, SystemOperation operation) {
    FenceResult result;
    gate.suspendReads();
    try (Secret password = Secret.read(passwordFile);
        RedfishClient client = new RedfishClient(settings, password)) {
      result = operation.run(new RedfishSystem(client, settings, latest, knownOpenBmc, deadline));
    } catch (SecretFile.Unusable e) {
      result = FenceResult.failed(Cause.BAD_CONFIGURATION, String.valueOf(e.getMessage()));
    } catch (RedfishFailure e) {
      result = e.result();
    } finally {
      gate.resumeReads();
    }
    return result.cause() == Cause.CERTIFICATE
        ? FenceResult.failed(
            Cause.CERTIFICATE,
            result.detail() + "; if it was renewed, run: hactl fence certificate " + id)
        : result;
  }

  @Override
  public String toString() {
    return "redfish " + id + " at " + settings.origin();
  }
}
