package ha.fencing.agent;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceDevice;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Secret;
import ha.fencing.device.Target;
import ha.model.DeviceId;
import ha.model.system.SecretFile;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A device that runs an external fence agent. Power commands are verified with the agent's status
 * action, if it has one. Thread-safe; operations are serialized.
 */
final class AgentDevice implements FenceDevice {
  private static final int ON = 0;
  private static final int OFF = 2;
  private static final Duration POLL = Duration.ofSeconds(1);

  private final DeviceId id;
  private final FenceAgentSettings settings;
  private final Semaphore turn = new Semaphore(1, true);

  AgentDevice(DeviceId id, FenceAgentSettings settings) {
    this.id = id;
    this.settings = settings;
  }

  @Override
  public DeviceId id() {
    return id;
  }

  @Override
  public boolean unfences() {
    return settings.unfences();
  }

  @Override
  public Duration timeout() {
    return settings.timeout();
  }

  /** An operation with exclusive access to the device. */
  private interface Operation {
    FenceResult run() throws InterruptedException, SecretFile.Unusable;
  }

  @Override
  public FenceResult off(Target target, Deadline deadline, BooleanSupplier wanted) {
    return alone(deadline, () -> switchOff(target, deadline, wanted));
  }

  @Override
  public FenceResult on(Target target, Deadline deadline) {
    return alone(deadline, () -> switchOn(target, deadline));
  }

  @Override
  public FenceResult status(Target target, Deadline deadline) {
    return alone(deadline, () -> read(target, deadline));
  }

  @Override
  public FenceResult monitor(Target target, Deadline deadline) {
    return alone(
        deadline,
        () -> settings.verifiable() ? read(target, deadline) : plainMonitor(target, deadline));
  }

  private FenceResult alone(Deadline deadline, Operation operation) {
    try {
      if (!turn.tryAcquire(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
        return FenceResult.failed(
            Cause.BUSY, "another operation on this device did not finish in time");
      }
      try {
        return operation.run();
      } catch (SecretFile.Unusable e) {
        return FenceResult.failed(Cause.BAD_CONFIGURATION, String.valueOf(e.getMessage()));
      } finally {
        turn.release();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return FenceResult.failed(Cause.CANCELLED, "interrupted");
    }
  }

  private FenceResult switchOff(Target target, Deadline deadline, BooleanSupplier wanted)
      throws InterruptedException, SecretFile.Unusable {
    if (!serves(target)) {
      return notServed(target);
    }
    if (!settings.verifiable()) {
      if (!wanted.getAsBoolean()) {
        return FenceResult.unwanted();
      }
      AgentRun run = run("off", target, deadline);
      return run.exited(0)
          ? new FenceResult(
              Cause.OFF_CONFIRMED,
              PowerState.OFF,
              "not verified, because the agent has no status action")
          : failed("off", run);
    }
    FenceResult before = read(target, deadline);
    if (before.power() == PowerState.UNKNOWN) {
      return unread(before);
    }
    if (!wanted.getAsBoolean()) {
      return FenceResult.unwanted();
    }
    long sentNanos = System.nanoTime();
    AgentRun run = run("off", target, deadline);
    // The power state determines the result, regardless of the agent's exit code.
    FenceResult read =
        run.exited(0) ? awaitPower(PowerState.OFF, target, deadline) : read(target, deadline);
    Duration latency = Duration.ofNanos(System.nanoTime() - sentNanos);
    // One reading may be false.
    read = read.power() == PowerState.OFF ? read(target, deadline) : read;
    return switch (read.power()) {
      case OFF ->
          before.power() == PowerState.OFF
              ? FenceResult.read(
                  PowerState.OFF,
                  "the power was already off before the power-off command, and is still off")
              : new FenceResult(Cause.OFF_CONFIRMED, PowerState.OFF, "power-off confirmed")
                  .timed(latency);
      case ON ->
          run.exited(0)
              ? new FenceResult(
                  Cause.STILL_ON,
                  PowerState.ON,
                  "the agent reported a successful power-off, but its status action reports that"
                      + " the power is on")
              : new FenceResult(Cause.FAILED, PowerState.ON, failed("off", run).detail());
      case UNKNOWN -> run.exited(0) ? unknownAfter(read) : failed("off", run);
    };
  }

  /**
   * The failure for an unreadable power state. No power-off is sent, because it could not be
   * confirmed and the node may have returned. Agents use the same exit code for all errors.
   */
  private static FenceResult unread(FenceResult before) {
    return before.cause().lasting()
        ? before
        : FenceResult.failed(Cause.UNREACHABLE, "no power command was sent: " + before.detail());
  }

  private static FenceResult unknownAfter(FenceResult read) {
    return FenceResult.failed(
        read.success() ? Cause.TIMEOUT : read.cause(),
        "the agent reported a successful power-off, but the power state could not be read: "
            + read.detail());
  }

  private FenceResult switchOn(Target target, Deadline deadline)
      throws InterruptedException, SecretFile.Unusable {
    if (!serves(target)) {
      return notServed(target);
    }
    if (!settings.switchesOn()) {
      return FenceResult.read(
          PowerState.ON, "the agent cannot power a node on; nodes restart automatically");
    }
    AgentRun run = run("on", target, deadline);
    if (!settings.verifiable() || !run.exited(0)) {
      return run.exited(0)
          ? FenceResult.read(PowerState.ON, "not verified, because the agent has no status action")
          : failed("on", run);
    }
    FenceResult read = awaitPower(PowerState.ON, target, deadline);
    return read.power() == PowerState.OFF
        ? new FenceResult(
            Cause.STILL_OFF,
            PowerState.OFF,
            "the agent reported a successful power-on, but its status action reports that the power"
                + " is off")
        : read;
  }

  private FenceResult awaitPower(PowerState wanted, Target target, Deadline deadline)
      throws InterruptedException, SecretFile.Unusable {
    FenceResult last = read(target, deadline);
    while (last.power() != wanted
        && deadline.remaining().compareTo(POLL) > 0
        && !last.cause().lasting()) {
      TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
      FenceResult next = read(target, deadline);
      if (next.cause() == Cause.TIMEOUT && last.power() != PowerState.UNKNOWN) {
        return last;
      }
      last = next;
    }
    return last;
  }

  private FenceResult read(Target target, Deadline deadline) throws SecretFile.Unusable {
    if (!serves(target)) {
      return notServed(target);
    }
    AgentRun run = run("status", target, deadline);
    if (run.exited(ON)) {
      return FenceResult.read(PowerState.ON, "reported by the agent");
    }
    return run.exited(OFF)
        ? FenceResult.read(PowerState.OFF, "reported by the agent")
        : failed("status", run);
  }

  private FenceResult plainMonitor(Target target, Deadline deadline) throws SecretFile.Unusable {
    AgentRun run = run("monitor", target, deadline);
    return run.exited(0)
        ? FenceResult.read(PowerState.UNKNOWN, "the agent's monitor action succeeded")
        : failed("monitor", run);
  }

  private AgentRun run(String action, Target target, Deadline deadline) throws SecretFile.Unusable {
    String node = target.node().value();
    String plug = settings.plugs().isEmpty() ? node : settings.plugs().getOrDefault(node, "");
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    line(lines, "action", action);
    line(lines, "nodename", node);
    if (!plug.isEmpty() && settings.plugParameter().isPresent()) {
      line(lines, settings.plugParameter().get(), plug);
    }
    settings.parameters().forEach((name, value) -> line(lines, name, value));
    byte[] input = lines.toByteArray();
    List<Secret> secrets = new ArrayList<>();
    try {
      for (Map.Entry<String, Path> entry : settings.secrets().entrySet()) {
        Secret secret = Secret.read(entry.getValue());
        secrets.add(secret);
        input = append(input, entry.getKey(), secret);
      }
      AgentRun run = AgentProcess.run(settings.program(), input, deadline);
      return new AgentRun(
          run.exitCode(),
          run.output(),
          run.lastWords(secrets, settings.parameters()),
          run.started());
    } finally {
      Arrays.fill(input, (byte) 0);
      secrets.forEach(Secret::close);
    }
  }

  private static byte[] append(byte[] input, String name, Secret secret) {
    byte[] key = (name + "=").getBytes(StandardCharsets.UTF_8);
    byte[] all = Arrays.copyOf(input, input.length + key.length + secret.length() + 1);
    System.arraycopy(key, 0, all, input.length, key.length);
    System.arraycopy(secret.bytes(), 0, all, input.length + key.length, secret.length());
    all[all.length - 1] = '\n';
    Arrays.fill(input, (byte) 0);
    return all;
  }

  private static void line(ByteArrayOutputStream out, String name, String value) {
    out.writeBytes((name + "=" + value + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private boolean serves(Target target) {
    return settings.plugs().isEmpty() || settings.plugs().containsKey(target.node().value());
  }

  private FenceResult notServed(Target target) {
    return FenceResult.failed(
        Cause.BAD_CONFIGURATION, "node " + target.node() + " is not in the device's host-map");
  }

  private static FenceResult failed(String action, AgentRun run) {
    if (run.exitCode().isEmpty()) {
      return !run.started()
          ? FenceResult.failed(Cause.BAD_CONFIGURATION, "the agent " + run.errors())
          : FenceResult.failed(
              Cause.TIMEOUT, "the agent timed out and was killed during " + action + said(run));
    }
    return FenceResult.failed(
        Cause.FAILED, action + " exited with code " + run.exitCode().getAsInt() + said(run));
  }

  private static String said(AgentRun run) {
    return run.errors().isBlank() ? "" : ": " + run.errors();
  }

  @Override
  public String toString() {
    return settings.program().getFileName() + " " + id;
  }
}
