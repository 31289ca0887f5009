package ha.fencing.ipmi;

import ha.fencing.device.Deadline;
import ha.fencing.ipmi.wire.CipherSuite;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Serializes the operations on one BMC, and stores its last working cipher suite. Thread-safe. */
final class Bmc {
  private static final Map<String, Bmc> KNOWN = new ConcurrentHashMap<>();

  private final Semaphore turn = new Semaphore(1, true);
  private volatile Optional<CipherSuite> suite = Optional.empty();

  /** Returns the shared instance for the BMC's address. */
  static Bmc at(IpmiSettings settings) {
    return KNOWN.computeIfAbsent(settings.address(), key -> new Bmc());
  }

  /** Acquires exclusive access to the BMC. Returns false if the deadline passes first. */
  boolean enter(Deadline deadline) throws InterruptedException {
    return turn.tryAcquire(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
  }

  /** Releases exclusive access. */
  void leave() {
    turn.release();
  }

  /** The suite that worked last. */
  Optional<CipherSuite> suite() {
    return suite;
  }

  /** Remembers the suite that a session was opened with. */
  void remember(CipherSuite worked) {
    suite = Optional.of(worked);
  }
}
