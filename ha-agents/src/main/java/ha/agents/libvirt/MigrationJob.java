package ha.agents.libvirt;

import ha.agents.vm.MigrationWatch.MemoryTransfer;
import ha.agents.vm.MigrationWatch.TransferState;
import java.util.Optional;
import java.util.regex.Pattern;

/** libvirt's job for an outgoing migration. */
record MigrationJob(Virsh source, String uuid) implements MemoryTransfer {

  @Override
  public Optional<TransferState> state() throws InterruptedException {
    String statistics = source.read("domjobinfo", "--rawstats", uuid).orElse("");
    return field(statistics, "memory_total")
        .flatMap(total ->
            field(statistics, "memory_remaining").map(left -> new TransferState(total, left)));
  }

  @Override
  public void abort() throws InterruptedException {
    source.run("domjobabort", uuid);
  }

  private static Optional<Long> field(String statistics, String name) {
    return Pattern.compile("(?m)^" + name + ": (\\d{1,16})$")
        .matcher(statistics)
        .results()
        .map(match -> Long.valueOf(match.group(1)))
        .findFirst();
  }
}
