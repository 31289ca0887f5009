package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.wire.IpmiCodes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Executes power commands sequentially in the background, so that the BMC keeps responding while
 * the power changes. Thread-safe.
 */
final class BmcPower implements AutoCloseable {
  private final PowerSwitch power;
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("bmc-power").factory());
  private final AtomicInteger newestOff = new AtomicInteger();
  private final AtomicInteger commands = new AtomicInteger();
  private volatile Optional<Long> droppedNanos = Optional.empty();

  BmcPower(PowerSwitch power) {
    this.power = power;
  }

  boolean isOn() {
    return power.isOn();
  }

  /** Whether the power was cut less than {@code time} ago. */
  boolean justDropped(Duration time) {
    return droppedNanos.filter(at -> System.nanoTime() - at < time.toNanos()).isPresent();
  }

  /** The number of power commands received, including those that a lying BMC ignored. */
  int commands() {
    return commands.get();
  }

  /** Accepts a chassis control command and returns the completion code. */
  int accept(int control, BmcFaults faults) {
    if (control < IpmiCodes.POWER_DOWN || control > IpmiCodes.SOFT_SHUTDOWN) {
      return IpmiCodes.BAD_FIELD;
    }
    commands.incrementAndGet();
    if (faults.lying) {
      return IpmiCodes.OK;
    }
    Duration delay = faults.powerDropDelay;
    switch (control) {
      case IpmiCodes.POWER_DOWN, IpmiCodes.SOFT_SHUTDOWN -> {
        int number = newestOff.incrementAndGet();
        run(delay, () -> off(number, faults.restartDrop));
      }
      case IpmiCodes.POWER_UP -> run(Duration.ZERO, this::on);
      case IpmiCodes.POWER_CYCLE, IpmiCodes.HARD_RESET -> {
        if (!power.isOn()) {
          return IpmiCodes.NOT_IN_THIS_STATE;
        }
        run(
            delay,
            () -> {
              power.powerOff();
              power.powerOn();
            });
      }
      default -> {
        return IpmiCodes.BAD_FIELD; // A diagnostic interrupt is not simulated.
      }
    }
    return IpmiCodes.OK;
  }

  private void run(Duration delay, Runnable change) {
    if (delay.isZero()) {
      worker.execute(change);
      return;
    }
    Thread.ofVirtual()
        .start(() -> {
          try {
            TimeUnit.NANOSECONDS.sleep(delay.toNanos());
          } catch (InterruptedException e) {
            return;
          }
          if (!worker.isShutdown()) {
            worker.execute(change);
          }
        });
  }

  private void off(int number, boolean onlyNewest) {
    if (power.isOn() && (!onlyNewest || number == newestOff.get())) {
      power.powerOff();
      droppedNanos = Optional.of(System.nanoTime());
    }
  }

  private void on() {
    if (!power.isOn()) {
      power.powerOn();
    }
  }

  @Override
  public void close() {
    worker.shutdownNow();
  }
}
