package ha.agents.process;

import ha.agents.Watch;
import ha.agents.command.ProcessExits;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Detects the exit of a process. Our own child is reaped first, so its exit status is known. */
final class ExitWatch implements Watch {

  private final AtomicBoolean open = new AtomicBoolean(true);
  private final Runnable ended;

  private ExitWatch(Runnable ended) {
    this.ended = ended;
  }

  static Watch begin(RunRecord record, Optional<Process> child, Runnable whenEnded) {
    ExitWatch watch = new ExitWatch(whenEnded);
    if (child.isPresent() && child.get().pid() == record.pid()) {
      Thread.startVirtualThread(() -> watch.await(child.get()));
    } else {
      ProcessExits.afterExit(record.pid(), watch::end);
    }
    return watch;
  }

  private void await(Process child) {
    try {
      child.waitFor();
      end();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void end() {
    if (open.compareAndSet(true, false)) {
      ended.run();
    }
  }

  @Override
  public void close() {
    open.set(false);
  }
}
