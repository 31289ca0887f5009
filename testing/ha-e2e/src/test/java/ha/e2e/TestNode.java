package ha.e2e;

import ha.agents.command.Signals;
import ha.api.Product;
import ha.e2e.history.Happening;
import ha.e2e.history.Happening.Kind;
import ha.fencing.ipmi.IpmiSim;
import ha.fencing.ipmi.sim.BmcFaults;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.PowerSwitch;
import ha.fencing.ipmi.sim.SimulatedBmc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One node: a daemon, its child processes, a BMC that controls both, and injectable faults.
 *
 * <p>A process belongs to the node if its standard output is a file in the node's directory. That
 * covers the daemon and all its descendants, including orphans.
 */
final class TestNode implements PowerSwitch, AutoCloseable {
  /** The exit code of a JVM after a clean shutdown on SIGTERM. */
  static final int ASKED_TO_END = 143;

  private static final int STOP = 19;
  private static final int CONTINUE = 18;
  private static final Duration BOOT = Duration.ofMillis(500);

  private final String name;
  private final Site site;
  private final AutoCloseable bmc;
  private final Optional<PipeWatchdog> watchdog;
  private Optional<Process> daemon = Optional.empty();
  private volatile boolean on;
  private volatile boolean staysOff;
  private volatile boolean seemsOff;
  private boolean closed;
  private int boots;
  private List<String> by = List.of();
  private String[] flags = {};

  TestNode(String name, Site site) {
    this.name = name;
    this.site = site;
    this.bmc = switchedBmc();
    this.watchdog =
        site.fencing()
            .countdown()
            .map(countdown -> PipeWatchdog.make(site.watchdog(name), countdown, this::reset));
  }

  private AutoCloseable switchedBmc() {
    InetSocketAddress address =
        new InetSocketAddress(
            InetAddress.ofLiteral(Site.bmcAddress()),
            site.bmcPorts().get(site.nodes().indexOf(name)));
    if (site.fencing() != Site.Fencing.IPMI_SIM) {
      return SimulatedBmc.of(this, BmcUser.administrator("ha", Site.secret(name)))
          .listen(address)
          .start();
    }
    try {
      return new IpmiSim(
          site.root().resolve("bmc-" + name), address, "ha", Site.secret(name), this);
    } catch (IOException e) {
      throw new UncheckedIOException("ipmi_sim does not start", e);
    }
  }

  private void reset() {
    tell(Kind.NOTE, "the watchdog resets the node");
    powerOff();
    powerOn();
  }

  String name() {
    return name;
  }

  // ---- power ---------------------------------------------------------------------------------

  @Override
  public synchronized void powerOn() {
    if (on || closed) {
      return;
    }
    on = true;
    int boot = ++boots;
    Executor later = CompletableFuture.delayedExecutor(BOOT.toMillis(), TimeUnit.MILLISECONDS);
    later.execute(() -> booted(boot));
  }

  private synchronized void booted(int boot) {
    if (on && boot == boots && !staysOff) {
      startDaemon();
    }
  }

  @Override
  public synchronized void powerOff() {
    tell(Kind.OFF_BEGIN, "");
    boots++;
    List<ProcessHandle> left = processes();
    while (!left.isEmpty()) {
      left.forEach(ProcessHandle::destroyForcibly);
      left.forEach(p -> p.onExit().join());
      left = processes();
    }
    Site.delete(site.directory(name).resolve("run"));
    watchdog.ifPresent(PipeWatchdog::powerOff);
    on = false;
    tell(Kind.OFF_END, "");
  }

  @Override
  public boolean isOn() {
    return on && !seemsOff;
  }

  /** Makes the BMC report "off" regardless of the power, like the BMC of a spare server. */
  void seemsOff(boolean now) {
    seemsOff = now;
  }

  /** Whether the node does not boot although it gets power. */
  void staysOff(boolean now) {
    staysOff = now;
  }

  /** Sets the faults of the BMC. */
  void bmc(BmcFaults faults) {
    tell(Kind.NOTE, faults == BmcFaults.NONE ? "the BMC is well" : "the BMC does wrong");
    if (!(bmc instanceof SimulatedBmc ours)) {
      throw new IllegalStateException("only a BMC of ours can be told to do wrong");
    }
    ours.faults(faults);
  }

  // ---- the daemon ----------------------------------------------------------------------------

  /** From its next start on, the daemon has a libvirtd and an sshd of its own. */
  synchronized void hasLibvirt() {
    by = new LibvirtNodes(site).launcher(name);
    flags = new String[] {ProgramPath.flagWithVirsh()};
  }

  /** Limits the daemon to this format from its next start. */
  synchronized void knows(int format) {
    flags = new String[] {"-Dha.format=" + format};
  }

  /**
   * Simulates a {@code had.service} that runs an older version than the installed one. A restart
   * switches to the installed version.
   */
  synchronized void isOutdated(String version) {
    Path systemd = site.directory(name).resolve("systemd");
    try {
      Path old = Files.createDirectories(systemd.resolve("old/ha/api")).resolve("version.txt");
      Files.writeString(old, version);
      Path installed = Files.writeString(systemd.resolve("version"), Product.version());
      Path systemctl =
          Files.writeString(
              systemd.resolve("systemctl"),
              """
              #!/bin/sh
              case $1 in
                show) echo $PPID ;;
                restart) touch %s && kill $PPID ;;
              esac
              """
                  .formatted(systemd.resolve("restart")));
      Files.setPosixFilePermissions(systemctl, PosixFilePermissions.fromString("rwx------"));
      by = List.of("/usr/bin/env", "PATH=" + systemd + ":/usr/bin:/bin");
      // The boot class path takes precedence over the JARs.
      flags =
          new String[] {
            "-Dha.installed=" + installed, "-Xbootclasspath/a:" + systemd.resolve("old")
          };
    } catch (IOException e) {
      throw new UncheckedIOException("cannot make a systemctl", e);
    }
  }

  /** Changes the installed version of a node that {@link #isOutdated} has prepared. */
  void install(String version) {
    try {
      Files.writeString(site.directory(name).resolve("systemd/version"), version);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void ended() {
    try {
      if (Files.deleteIfExists(site.directory(name).resolve("systemd/restart"))) {
        flags = new String[] {flags[0]};
        startDaemon();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot restart the daemon of " + name, e);
    }
  }

  /** Starts the daemon, on a machine that has power. */
  synchronized void startDaemon() {
    if (daemonIsAlive()) {
      return;
    }
    try {
      on = true;
      tell(Kind.DOUBT, "booted");
      Process process = DaemonProgram.start(by, site.config(name), site.log(name), flags);
      daemon = Optional.of(process);
      var _ = process.onExit().thenRun(this::ended);
      tell(Kind.NOTE, "daemon " + daemon.get().pid() + " started");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start the daemon of " + name, e);
    }
  }

  /** Kills only the daemon. Its child processes keep running, as after a crash. */
  synchronized void killDaemon() {
    tell(Kind.NOTE, "daemon killed");
    daemon.ifPresent(Process::destroyForcibly);
  }

  /** Asks the daemon to leave. */
  synchronized CompletableFuture<Integer> stopDaemon() {
    tell(Kind.NOTE, "daemon asked to stop");
    Process process = daemon.orElseThrow();
    process.destroy();
    return process
        .onExit()
        .thenApply(p -> {
          tell(Kind.NOTE, "daemon ended with exit code " + p.exitValue());
          return p.exitValue();
        })
        .orTimeout(TestCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Suspends the daemon, but not its child processes. */
  synchronized void freeze() {
    tell(Kind.NOTE, "daemon frozen");
    Signals.toProcess(daemon.orElseThrow().pid(), STOP);
  }

  /** Resumes the daemon if it still exists. Its lease has expired by then. */
  synchronized void thaw() {
    tell(Kind.DOUBT, "was frozen");
    daemon.filter(Process::isAlive).ifPresent(d -> Signals.toProcess(d.pid(), CONTINUE));
  }

  boolean daemonIsAlive() {
    return daemon.map(Process::isAlive).orElse(false);
  }

  /** Process id of the daemon; another one after each start. */
  long daemonPid() {
    return daemon.map(Process::pid).orElse(0L);
  }

  private void tell(Kind kind, String detail) {
    site.storage().history().add(Happening.of(System.nanoTime(), kind, name, detail));
  }

  private List<ProcessHandle> processes() {
    return ProcessHandle.allProcesses().filter(this::isOurs).toList();
  }

  private boolean isOurs(ProcessHandle process) {
    Path output = Path.of("/proc", Long.toString(process.pid()), "fd", "1");
    try {
      return Files.readSymbolicLink(output).startsWith(site.directory(name));
    } catch (IOException e) {
      // The process has exited, or belongs to another user.
      return false;
    }
  }

  /** Processes of resources. */
  Stream<ProcessHandle> children() {
    return processes().stream().filter(p -> p.pid() != daemonPid());
  }

  private void closeBmc() {
    try {
      bmc.close();
    } catch (Exception e) {
      throw new IllegalStateException("the BMC of " + name + " does not end", e);
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      closed = true;
    }
    closeBmc();
    watchdog.ifPresent(PipeWatchdog::close);
    powerOff();
  }
}
