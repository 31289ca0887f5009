package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.host.ToolQuery;
import ha.host.drbd.DrbdAction;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdState;
import ha.host.drbd.DrbdStatistics;
import ha.host.lvm.LvmDriver;
import ha.model.MonoTime;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands for a failed disk. Each can hang, so together they get half of a monitor's time. */
record DiskCommands(AgentCall call, DrbdState state, DrbdState.Volume volume, MonoTime deadline) {
  private static final Logger LOG = LoggerFactory.getLogger(DiskCommands.class);

  static MonoTime deadlineOf(AgentCall call) {
    return call.clock().now().plus(call.deadline().since(call.clock().now()).dividedBy(2));
  }

  private String target() {
    return state.resource() + (state.volumes().size() > 1 ? "/" + volume.number() : "");
  }

  /**
   * DRBD fails the waiting requests only if the first resumed device is the one without a disk. The
   * other devices may still have to start a new data generation.
   */
  boolean resume() throws InterruptedException {
    return admin(DrbdAction.RESUME_IO)
        && (state.volumes().size() == 1 || admin(DrbdAction.RESUME_IO, state.resource()));
  }

  /** Runs {@code drbdadm} for this disk, and returns whether it succeeded. */
  boolean admin(DrbdAction command) throws InterruptedException {
    return admin(command, target());
  }

  private boolean admin(DrbdAction command, String target) throws InterruptedException {
    List<String> arguments = command.on(target);
    boolean done = run(ToolQuery.text(arguments)).isPresent();
    LOG.warn(
        "recovery from a disk error: '{}' {}",
        String.join(" ", arguments),
        done ? "succeeded" : "failed");
    return done;
  }

  /** True if the metadata can be read, and shows that the disk has writes that the peer lacks. */
  boolean isAheadOfPeer() throws InterruptedException {
    return run(DrbdDriver.generations(target()))
        .flatMap(all -> all.stream().findFirst())
        .filter(generation -> generation.bitmap() != 0)
        .isPresent();
  }

  /** True if the disk was detached because of a read. Only the kernel log has that fact. */
  boolean failedOnlyToRead() throws InterruptedException {
    return run(ToolQuery.text(List.of("dmesg")))
        .filter(log -> showsOnlyReadErrors(log, volume.minor()))
        .isPresent();
  }

  /** DRBD limits the rate of these messages, so a log without any error proves nothing. */
  static boolean showsOnlyReadErrors(String log, int minor) {
    String device = "drbd" + minor + ": ";
    String recent = log.substring(log.lastIndexOf(device + "disk( Diskless -> Attaching )") + 1);
    return (recent.contains(device + "local READ IO error")
            || recent.contains(device + "read: error="))
        && !recent.contains(device + "local WRITE IO error");
  }

  /** A disk that returns has a new device number, which its logical volumes do not follow. */
  boolean refreshLogicalVolume() throws InterruptedException {
    Optional<String> path = run(DrbdDriver.backingDevice(target())).flatMap(device -> device);
    return path.isPresent() && run(ToolQuery.text(LvmDriver.refresh(path.get()))).isPresent();
  }

  /**
   * Unless the I/O is suspended, an attach waits for all pending requests. A request that DRBD has
   * lost would block it forever, and with it every other DRBD command on this node.
   */
  boolean canAttach() throws InterruptedException {
    return run(DrbdDriver.statistics(state.resource()))
        .flatMap(output ->
            DrbdStatistics.parse(state.resource(), output, number -> number == volume.number()))
        .filter(now -> now.isSuspended() || now.io().userPending() == 0)
        .isPresent();
  }

  private <T> Optional<T> run(ToolQuery<T> query) throws InterruptedException {
    return call.clock().now().before(deadline)
        ? new ToolRun(call).query(deadline.since(call.clock().now()), query)
        : Optional.empty();
  }
}
