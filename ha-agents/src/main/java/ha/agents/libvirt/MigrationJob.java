package ha.agents.libvirt;

import ha.agents.vm.MigrationWatch.MemoryTransfer;
import ha.agents.vm.MigrationWatch.TransferState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * libvirt's job for an outgoing migration, and its limits.
 *
 * <p>QEMU pauses the guest as soon as it can copy the remaining memory within its downtime limit.
 * We lower that limit, because the guest also has to wait until the source's QEMU has exited.
 */
final class MigrationJob implements MemoryTransfer {
  private static final String DEFAULT_DOWNTIME_MS = "300";
  private static final String SHORT_DOWNTIME_MS = "100";

  /** A guest that needs more passes over its memory gets the default downtime limit back. */
  private static final int MAX_SHORT_PASSES = 3;

  private final Virsh source;
  private final String uuid;
  private volatile boolean shortened;
  private Optional<String> formerSpeed = Optional.empty();

  MigrationJob(Virsh source, String uuid) {
    this.source = source;
    this.uuid = uuid;
  }

  /** Reads the current limits, and returns the XML of the running domain; empty after an error. */
  String inspect() throws InterruptedException {
    List<String> downtime = List.of("migrate-getmaxdowntime", uuid);
    List<String> speed = List.of("migrate-getspeed", uuid);
    List<String> xml = List.of("dumpxml", "--migratable", "--update-cpu", uuid);
    Map<List<String>, String> outputs = source.readAll(List.of(downtime, speed, xml));
    // Another value was set by an administrator.
    shortened = DEFAULT_DOWNTIME_MS.equals(outputs.get(downtime));
    formerSpeed = Optional.ofNullable(outputs.get(speed)).filter(value -> !value.isEmpty());
    return outputs.getOrDefault(xml, "");
  }

  /** The commands that set the limits before the transfer. */
  List<List<String>> setLimits(Optional<Integer> bandwidth) {
    return limits(SHORT_DOWNTIME_MS, bandwidth.map(String::valueOf));
  }

  /** A domain that stays on this node would otherwise keep the limits for its next migration. */
  List<List<String>> restoreLimits() {
    return limits(DEFAULT_DOWNTIME_MS, formerSpeed);
  }

  private List<List<String>> limits(String downtime, Optional<String> speed) {
    List<List<String>> commands = new ArrayList<>();
    if (shortened) {
      commands.add(List.of("migrate-setmaxdowntime", uuid, downtime));
    }
    speed.ifPresent(value -> commands.add(List.of("migrate-setspeed", uuid, value)));
    return commands;
  }

  @Override
  public Optional<TransferState> state() throws InterruptedException {
    String statistics = source.read("domjobinfo", "--rawstats", uuid).orElse("");
    if (shortened && field(statistics, "memory_iteration").orElse(0L) > MAX_SHORT_PASSES) {
      source.run("migrate-setmaxdowntime", uuid, DEFAULT_DOWNTIME_MS);
    }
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
