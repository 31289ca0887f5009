package ha.host.schedule;

import ha.model.MonoTime;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs a daemon's tasks on the test's thread, in virtual time. */
public final class VirtualTasks {
  private static final Duration STEP = Duration.ofMillis(100);

  private MonoTime now = new MonoTime(0);
  public boolean lease = true;
  public final TaskScheduler scheduler = new TaskScheduler(() -> now, Runnable::run);
  public final DaemonTasks tasks = new DaemonTasks(scheduler, () -> now, _ -> lease);

  public static CoreSnapshot leader(
      Definitions definitions, ClusterRecord record, boolean recent, boolean fencing) {
    return new CoreSnapshot(
        record,
        Optional.of(definitions),
        record.term(),
        Integer.MAX_VALUE,
        true,
        recent,
        true,
        !fencing,
        fencing,
        List.of());
  }

  /** Publishes the state of an idle leader, and runs the tasks that become due. */
  public void publish(Definitions definitions, ClusterRecord record) {
    tasks.publish(leader(definitions, record, true, false));
    scheduler.runDue();
  }

  public void pass(Duration time) {
    for (MonoTime end = now.plus(time); now.before(end); ) {
      now = now.plus(STEP);
      scheduler.runDue();
    }
  }
}
