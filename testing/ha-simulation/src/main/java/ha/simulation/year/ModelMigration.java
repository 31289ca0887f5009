package ha.simulation.year;

import ha.agents.AgentTable;
import ha.agents.Operation;
import ha.agents.vm.MigrationLimit;
import ha.agents.vm.MigrationWatch;
import ha.model.MonoTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** A live migration over 1 GbE, under the agents' own limits. */
record ModelMigration(Duration duration, Optional<String> abortReason) {
  private static final Duration POLL = Duration.ofSeconds(10);

  /** {@code copies} is how often the guest's writes make the hypervisor send the memory. */
  static ModelMigration of(String agent, long memoryBytes, int copies) {
    Duration timeout = AgentTable.of(agent).timeout(Operation.MIGRATE_TO).orElseThrow();
    AtomicLong nanos = new AtomicLong();
    MigrationLimit limit = new MigrationLimit(() -> new MonoTime(nanos.get()));
    while (true) {
      Duration elapsed = Duration.ofNanos(nanos.addAndGet(POLL.toNanos()));
      long sent = elapsed.toSeconds() * ModelSteps.LINK_RATE;
      Optional<String> reason =
          elapsed.compareTo(timeout) > 0
              ? Optional.of("its timeout has expired")
              : limit.check(
                  new MigrationWatch.TransferState(
                      memoryBytes, memoryBytes - sent % memoryBytes, sent));
      if (reason.isPresent() || sent >= copies * memoryBytes) {
        return new ModelMigration(elapsed, reason);
      }
    }
  }
}
