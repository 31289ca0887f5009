package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Limits the concurrent runs of {@code xl create}. libxl gives each hotplug script 40 seconds,
 * including its wait for a CPU and for the lock that all disk scripts share. Thread-safe.
 */
final class CreationSlots {
  private final Semaphore slots;

  CreationSlots(int count) {
    this.slots = new Semaphore(count, true);
  }

  /**
   * Waits for at most a third of the remaining time, so that one hung creation cannot fail the
   * others.
   */
  AgentResult run(AgentCall call, AgentResult.Part creation) throws InterruptedException {
    boolean acquired = slots.tryAcquire(call.remaining().toMillis() / 3, TimeUnit.MILLISECONDS);
    try {
      return AgentResult.inOrder(creation);
    } finally {
      if (acquired) {
        slots.release();
      }
    }
  }
}
