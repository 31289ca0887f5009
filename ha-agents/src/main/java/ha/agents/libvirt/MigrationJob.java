package ha.agents.libvirt;

import ha.agents.command.Signals;
import ha.agents.vm.MigrationWatch.MemoryTransfer;
import ha.agents.vm.MigrationWatch.TransferState;
import ha.host.libvirt.BatchOutput;
import ha.host.libvirt.LibvirtMigration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * libvirt's job for an outgoing migration, and its limits.
 *
 * <p>QEMU pauses the guest as soon as it can copy the remaining memory within its downtime limit.
 * We lower that limit, because the guest also has to wait until the source's QEMU has exited.
 */
final class MigrationJob implements MemoryTransfer {
  private static final long DEFAULT_DOWNTIME_MS = 300;
  private static final long SHORT_DOWNTIME_MS = 100;

  /** A guest that needs more passes over its memory gets the default downtime limit back. */
  private static final int MAX_SHORT_PASSES = 3;

  private final Virsh source;
  private final LibvirtMigration commands;
  private final MigrationTunnels tunnels;
  private volatile boolean shortened;
  private Optional<Long> formerSpeed = Optional.empty();

  /** The tunnels of other migrations. */
  private final Set<Long> earlierTunnels;

  MigrationJob(Virsh source, String uuid, MigrationTunnels tunnels) {
    this.tunnels = tunnels;
    this.earlierTunnels = tunnels.find();
    this.source = source;
    this.commands = source.driver().migration(uuid);
  }

  /** Reads the current limits, and returns the XML of the running domain; empty after an error. */
  String inspect() throws InterruptedException {
    BatchOutput outputs =
        source.readAll(commands.maxDowntimeMillis(), commands.maxMibPerSecond(), commands.xml());
    // Another value was set by an administrator.
    shortened = outputs.of(commands.maxDowntimeMillis()).equals(Optional.of(DEFAULT_DOWNTIME_MS));
    formerSpeed = outputs.of(commands.maxMibPerSecond());
    return outputs.of(commands.xml()).orElse("");
  }

  /** The commands that set the limits before the transfer. */
  List<List<String>> setLimits(Optional<Integer> bandwidth) {
    return limits(SHORT_DOWNTIME_MS, bandwidth.map(Integer::longValue));
  }

  /** A domain that stays on this node would otherwise keep the limits for its next migration. */
  List<List<String>> restoreLimits() {
    return limits(DEFAULT_DOWNTIME_MS, formerSpeed);
  }

  private List<List<String>> limits(long downtime, Optional<Long> speed) {
    List<List<String>> changes = new ArrayList<>();
    if (shortened) {
      changes.add(commands.setMaxDowntime(downtime));
    }
    speed.map(commands::setMaxSpeed).ifPresent(changes::add);
    return changes;
  }

  @Override
  public Optional<TransferState> state() throws InterruptedException {
    Optional<LibvirtMigration.CopyProgress> progress = source.read(commands.progress());
    if (shortened && progress.filter(now -> now.passes() > MAX_SHORT_PASSES).isPresent()) {
      source.run(commands.setMaxDowntime(DEFAULT_DOWNTIME_MS));
    }
    return progress.flatMap(now ->
        now.totalBytes()
            .flatMap(total ->
                now.remainingBytes().map(left -> new TransferState(total, left, now.sentBytes()))));
  }

  @Override
  public void abort() throws InterruptedException {
    source.run(commands.abort());
  }

  /** libvirt waits 30 s for a dead connection, and without a limit while SSH logs in. */
  @Override
  public void disconnect() {
    tunnels.find().stream()
        .filter(pid -> !earlierTunnels.contains(pid))
        .forEach(pid -> Signals.toProcess(pid, Signals.TERM));
  }
}
