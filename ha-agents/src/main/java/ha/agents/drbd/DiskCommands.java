package ha.agents.drbd;

import ha.agents.AgentCall;
import ha.agents.ToolRun;
import ha.model.MonoTime;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commands for a failed disk. Each can hang, so together they get half of a monitor's time. */
record DiskCommands(AgentCall call, String resource, int minor, MonoTime deadline) {
  private static final Logger LOG = LoggerFactory.getLogger(DiskCommands.class);

  /** Otherwise LVM scans the suspended DRBD device, and hangs. */
  private static final String SKIP_DRBD = "devices{filter=[\"r|^/dev/drbd|\"]}";

  DiskCommands(AgentCall call, String resource, int minor) {
    this(
        call,
        resource,
        minor,
        call.clock().now().plus(call.deadline().since(call.clock().now()).dividedBy(2)));
  }

  /** Runs {@code drbdadm}, and returns whether it succeeded. */
  boolean admin(String command) throws InterruptedException {
    List<String> arguments = List.of("drbdadm", command, resource);
    boolean done = run(arguments).isPresent();
    LOG.warn(
        "recovery from a disk error: '{}' {}",
        String.join(" ", arguments),
        done ? "succeeded" : "failed");
    return done;
  }

  /** True if the metadata can be read, and shows that the disk has writes that the peer lacks. */
  boolean isAheadOfPeer() throws InterruptedException {
    return run(List.of("drbdadm", "get-gi", resource))
        .flatMap(output -> DrbdGeneration.parse(output).stream().findFirst())
        .filter(generation -> generation.bitmap() != 0)
        .isPresent();
  }

  /** True if the disk was detached because of a read. Only the kernel log has that fact. */
  boolean failedOnlyToRead() throws InterruptedException {
    return run(List.of("dmesg")).filter(log -> showsOnlyReadErrors(log, minor)).isPresent();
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
    Optional<String> path =
        run(List.of("drbdadm", "sh-ll-dev", resource))
            .flatMap(output -> output.lines().filter(line -> line.startsWith("/dev/")).findFirst());
    return path.isPresent()
        && run(List.of("lvm", "lvchange", "--refresh", "--config", SKIP_DRBD, path.get()))
            .isPresent();
  }

  /**
   * Unless the I/O is suspended, an attach waits for all pending requests. A request that DRBD has
   * lost would block it forever, and with it every other DRBD command on this node.
   */
  boolean canAttach() throws InterruptedException {
    return run(DrbdStatistics.command(resource))
        .flatMap(output -> DrbdStatistics.parse(resource, output))
        .filter(now -> now.isSuspended() || now.io().userPending() == 0)
        .isPresent();
  }

  private Optional<String> run(List<String> arguments) throws InterruptedException {
    return call.clock().now().before(deadline)
        ? new ToolRun(call).readWithin(deadline.since(call.clock().now()), arguments).written()
        : Optional.empty();
  }
}
