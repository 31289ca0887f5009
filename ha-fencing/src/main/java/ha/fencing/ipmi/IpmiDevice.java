package ha.fencing.ipmi;

import ha.fencing.BmcSensors;
import ha.fencing.device.BmcDevice;
import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.HostResolver;
import ha.fencing.device.PowerState;
import ha.fencing.device.Secret;
import ha.fencing.device.Target;
import ha.fencing.ipmi.wire.Privilege;
import ha.fencing.sensors.SensorGate;
import ha.model.DeviceId;
import ha.model.system.SecretFile;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The BMC of one node, over IPMI 2.0. Thread-safe; one operation at a time per BMC. */
public final class IpmiDevice implements BmcDevice, BmcSensors {
  private static final int MAX_SECRET = 20;
  private static final Duration TAKING = Duration.ofSeconds(2);
  private static final String TOO_LONG =
      "an IPMI 2.0 password or Kg key has at most " + MAX_SECRET + " bytes";

  private final DeviceId id;
  private final IpmiSettings settings;
  private final Bmc bmc;
  private final SensorGate gate;
  private final IpmiSensors sensors = new IpmiSensors();

  private interface LinkOperation<T> {
    T run(BmcLink link, IpmiLogin login) throws IpmiFailure;
  }

  /** Does not connect or read any file yet. */
  public IpmiDevice(DeviceId id, IpmiSettings settings) {
    this.id = id;
    this.settings = settings;
    this.bmc = Bmc.at(settings);
    this.gate = SensorGate.of(settings.address());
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
    return run(settings, deadline, operation -> operation.off(wanted));
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    // A power-on has no fallback device, so try to connect until the deadline.
    IpmiSettings patient =
        settings.withTimes(deadline.remaining(), settings.timeout(), settings.settle());
    return run(patient, deadline, IpmiOperation::on);
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    return run(settings, deadline, IpmiOperation::status);
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    if (settings.privilege() == Privilege.USER) {
      return FenceResult.failed(
          Cause.PRIVILEGE,
          "the privilege level 'user' cannot control the power; set 'privilege: operator'");
    }
    return run(settings, deadline, operation -> operation.check(settings.privilege()));
  }

  @Override
  public FenceResult changePassword(Path fresh, Deadline deadline) {
    try (Secret former = Secret.read(settings.passwordFile());
        Secret password = Secret.read(fresh)) {
      if (password.length() > MAX_SECRET) {
        return FenceResult.failed(Cause.BAD_CONFIGURATION, TOO_LONG);
      }
      return run(
          settings.with(Privilege.ADMINISTRATOR),
          deadline,
          session -> {
            FenceResult taken = session.changePassword(settings.user(), password);
            FenceResult login = taken.success() ? login(fresh, deadline) : taken;
            return taken.success() && login.cause() == Cause.BAD_PASSWORD
                ? undone(session.changePassword(settings.user(), former))
                : login;
          });
    } catch (SecretFile.Unusable e) {
      return FenceResult.failed(Cause.BAD_CONFIGURATION, String.valueOf(e.getMessage()));
    }
  }

  /** Logs in with the new password. Retries briefly, because the BMC may apply it with a delay. */
  private FenceResult login(Path fresh, Deadline deadline) {
    Deadline soon = Deadline.after(TAKING);
    try {
      while (true) {
        FenceResult result =
            entered(
                settings.with(fresh), deadline, operation -> operation.check(settings.privilege()));
        if (result.cause() != Cause.BAD_PASSWORD || soon.passed()) {
          return result;
        }
        TimeUnit.MILLISECONDS.sleep(500);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return FenceResult.failed(Cause.TIMEOUT, "interrupted");
    }
  }

  /** Reports a password rollback. Some BMCs accept 20 bytes but silently store only 16. */
  private static FenceResult undone(FenceResult back) {
    String what = "the BMC did not store this password unchanged (try 16 bytes or fewer)";
    return back.success()
        ? FenceResult.failed(Cause.BAD_PASSWORD, what + "; the previous password was restored")
        : FenceResult.failed(
            Cause.FAILED,
            what + ", and the previous password could not be restored: " + back.detail());
  }

  @Override
  public Optional<byte[]> systemGuid(Deadline deadline) {
    AtomicReference<Optional<byte[]>> told = new AtomicReference<>(Optional.empty());
    FenceResult asked =
        run(
            settings,
            deadline,
            operation -> {
              told.set(operation.systemGuid());
              return FenceResult.read(PowerState.UNKNOWN, "system GUID read");
            });
    return asked.success() ? told.get() : Optional.empty();
  }

  @Override
  public Result readSensors(Deadline deadline) {
    return gate.read(read -> {
      try {
        return connected(
            settings, deadline, (_, login) -> sensors.read(login.openIfFree(read::isCanceled)));
      } catch (IpmiFailure e) {
        return new Failed(e.why(), e.detail());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return new Failed(Cause.CANCELLED, "interrupted");
      }
    });
  }

  /**
   * Runs an operation with exclusive access to the BMC.
   *
   * @param as the credentials and connect timeout to use
   */
  private FenceResult run(
      IpmiSettings as, Deadline deadline, Function<IpmiOperation, FenceResult> operation) {
    gate.suspendReads();
    try {
      if (!bmc.enter(deadline)) {
        return FenceResult.failed(
            Cause.BUSY, "the BMC is still busy with another operation, or does not respond");
      }
      try {
        return entered(as, deadline, operation);
      } finally {
        bmc.leave();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return FenceResult.failed(Cause.CANCELLED, "interrupted");
    } finally {
      gate.resumeReads();
    }
  }

  private FenceResult entered(
      IpmiSettings as, Deadline deadline, Function<IpmiOperation, FenceResult> operation)
      throws InterruptedException {
    try {
      return connected(
          as,
          deadline,
          (link, login) -> {
            try (IpmiOperation current = new IpmiOperation(link, login, settings.settle())) {
              return operation.apply(current);
            }
          });
    } catch (IpmiFailure e) {
      return FenceResult.failed(e.why(), e.detail());
    }
  }

  private <T> T connected(IpmiSettings as, Deadline deadline, LinkOperation<T> operation)
      throws IpmiFailure, InterruptedException {
    try (Secret password = Secret.read(as.passwordFile());
        Secret kg = kg()) {
      if (password.length() > MAX_SECRET || kg.length() > MAX_SECRET) {
        throw IpmiFailure.ended(Cause.BAD_CONFIGURATION, TOO_LONG);
      }
      Optional<InetSocketAddress> address =
          HostResolver.resolve(settings.host(), settings.port(), deadline);
      if (address.isEmpty()) {
        throw IpmiFailure.ended(
            Cause.UNREACHABLE, "host name '" + settings.host() + "' could not be resolved");
      }
      try (BmcLink link = new BmcLink(address.get(), deadline, as.connectTimeout())) {
        return operation.run(link, new IpmiLogin(link, bmc, as, password, kg));
      }
    } catch (SecretFile.Unusable e) {
      throw IpmiFailure.ended(Cause.BAD_CONFIGURATION, String.valueOf(e.getMessage()));
    }
  }

  private Secret kg() throws SecretFile.Unusable {
    if (settings.kgFile().isEmpty()) {
      return Secret.none();
    }
    Secret written = Secret.read(settings.kgFile().get());
    byte[] bytes = written.bytes();
    if (bytes.length < 2 || bytes[0] != '0' || bytes[1] != 'x') {
      return written;
    }
    try (written) {
      char[] digits = new char[bytes.length - 2];
      for (int i = 0; i < digits.length; i++) {
        digits[i] = (char) bytes[i + 2];
      }
      return Secret.of(HexFormat.of().parseHex(digits, 0, digits.length));
    } catch (IllegalArgumentException e) {
      throw new SecretFile.Unusable(
          "secret file " + settings.kgFile().get() + " begins with 0x but is not hexadecimal");
    }
  }

  @Override
  public String toString() {
    return "ipmi " + id + " at " + settings.address();
  }
}
