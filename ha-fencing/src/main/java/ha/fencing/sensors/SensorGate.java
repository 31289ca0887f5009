package ha.fencing.sensors;

import ha.fencing.BmcSensors;
import ha.fencing.device.Cause;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * Gives the fence operations of this process priority over sensor reads on one BMC. Thread-safe and
 * lock-free, so a fence never waits for a read.
 */
public final class SensorGate {
  private static final Map<String, SensorGate> BY_ADDRESS = new ConcurrentHashMap<>();

  private final AtomicInteger operations = new AtomicInteger();
  private final AtomicBoolean reading = new AtomicBoolean();
  private volatile SensorRead latest = new SensorRead();

  private SensorGate() {}

  /** The gate for a host and port. A configuration change replaces devices, but not their gate. */
  public static SensorGate of(String address) {
    return BY_ADDRESS.computeIfAbsent(address, _ -> new SensorGate());
  }

  /** Cancels the current read, and refuses new ones until {@link #resumeReads}. */
  public void suspendReads() {
    operations.incrementAndGet();
    latest.cancel();
  }

  public void resumeReads() {
    operations.decrementAndGet();
  }

  /**
   * Runs the reader on its own thread. An interrupt closes the sockets of a virtual thread, so the
   * caller's thread could not log out.
   */
  public BmcSensors.Result read(Function<SensorRead, BmcSensors.Result> reader) {
    if (!reading.compareAndSet(false, true)) {
      return new BmcSensors.Failed(Cause.BUSY, "the previous sensor read has not finished");
    }
    SensorRead read = new SensorRead();
    latest = read;
    if (operations.get() > 0 || Thread.currentThread().isInterrupted()) {
      reading.set(false);
      return SensorRead.CANCELED;
    }
    return read.run(() -> {
      try {
        return reader.apply(read);
      } finally {
        reading.set(false);
      }
    });
  }
}
