package ha.demo;

import static java.util.stream.Collectors.toSet;

import ha.agents.command.Signals;
import ha.fencing.ipmi.sim.BmcUser;
import ha.fencing.ipmi.sim.PowerSwitch;
import ha.fencing.ipmi.sim.SimulatedBmc;
import ha.model.NodeName;
import ha.model.system.FileTree;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A simulated server: a daemon and its child processes. A power-off kills all of them immediately.
 * As after a reboot, the daemon restarts with an empty run directory.
 */
final class DemoNode implements PowerSwitch, AutoCloseable {
  /** The simulated boot time. A real server takes a minute or more. */
  private static final Duration BOOT = Duration.ofSeconds(2);

  private static final int SIGSTOP = 19;
  private static final Duration CENSUS = Duration.ofMillis(100);

  private final NodeName name;
  private final DemoDirectory directory;
  private final List<String> daemonCommand;
  private final PowerListener listener;
  private final SimulatedBmc bmc;
  private final Map<Long, Instant> processes = new ConcurrentHashMap<>();
  private final Thread census;
  private Optional<Process> daemon = Optional.empty();
  private volatile boolean on;
  private @Nullable Thread booting;

  /** Follows the power of the nodes. */
  interface PowerListener {
    PowerListener NONE = (_, _) -> {};

    void setPower(NodeName node, boolean on);
  }

  DemoNode(
      NodeName name,
      DemoDirectory directory,
      List<String> daemonCommand,
      PowerListener listener,
      InetSocketAddress bmcAddress)
      throws IOException {
    this.name = name;
    this.directory = directory;
    this.daemonCommand = daemonCommand;
    this.listener = listener;
    String password = Files.readString(directory.password(name));
    this.bmc =
        SimulatedBmc.of(this, BmcUser.administrator("ha", password)).listen(bmcAddress).start();
    this.census = Thread.ofVirtual().name("census-" + name).start(this::count);
  }

  NodeName name() {
    return name;
  }

  /** Starts the daemon of a node that is up already, as at the demo's beginning. */
  synchronized void begin() {
    if (!on) {
      on = true;
      startDaemon();
    }
  }

  @Override
  public synchronized void powerOn() {
    if (!on) {
      kill(alive());
      on = true;
      booting = Thread.ofVirtual().name("boot-" + name).start(this::boot);
    }
  }

  private void boot() {
    try {
      Thread.sleep(BOOT);
    } catch (InterruptedException e) {
      return; // Powered off during the boot.
    }
    synchronized (this) {
      if (on && booting == Thread.currentThread()) {
        startDaemon();
      }
    }
  }

  private void startDaemon() {
    try {
      FileTree.delete(directory.run(name));
      listener.setPower(name, true);
      daemon =
          Optional.of(
              new ProcessBuilder(daemonCommand)
                  .redirectErrorStream(true)
                  .redirectOutput(ProcessBuilder.Redirect.appendTo(directory.log(name).toFile()))
                  .start());
      remember(daemon.get().toHandle());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start the daemon of " + name, e);
    }
  }

  @Override
  public synchronized void powerOff() {
    if (booting != null) {
      booting.interrupt();
      booting = null;
    }
    look();
    kill(alive());
    // Also kill the children that a dying process has just started.
    kill(alive());
    kill(orphanedServices());
    processes.clear();
    listener.setPower(name, false);
    on = false;
  }

  /**
   * Loses power without a request to the BMC. The daemon is only frozen until the next power-on,
   * because closed ports would show its peer more than a dead server does.
   */
  synchronized void losePower() {
    daemon.ifPresent(process -> Signals.toProcess(process.pid(), SIGSTOP));
    listener.setPower(name, false);
    on = false;
  }

  private static void kill(List<ProcessHandle> all) {
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(DemoNode::awaitEnd);
  }

  @Override
  public boolean isOn() {
    return on;
  }

  /** Signals only the daemon. Its children keep running, as after a daemon crash. */
  void strike(DemoFault fault) throws IOException, InterruptedException {
    if (daemon.isPresent()) {
      String pid = Long.toString(daemon.get().pid());
      new ProcessBuilder("kill", "-" + fault.signal(), pid).inheritIO().start().waitFor();
    }
  }

  boolean daemonIsAlive() {
    return on && daemon.map(Process::isAlive).orElse(false);
  }

  /** Records the daemon's descendants regularly, because they are orphaned when it is killed. */
  private void count() {
    try {
      while (true) {
        look();
        Thread.sleep(CENSUS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void look() {
    daemon.ifPresent(d -> d.descendants().forEach(this::remember));
  }

  private void remember(ProcessHandle process) {
    process.info().startInstant().ifPresent(start -> processes.put(process.pid(), start));
  }

  private List<ProcessHandle> alive() {
    List<ProcessHandle> found = new ArrayList<>();
    processes.forEach((pid, start) ->
        ProcessHandle.of(pid)
            .filter(p -> p.info().startInstant().map(start::equals).orElse(false))
            .ifPresent(found::add));
    return found;
  }

  /**
   * Finds the instances of the demo's service whose daemon has exited. A service that started just
   * before that was never recorded.
   */
  private List<ProcessHandle> orphanedServices() {
    List<ProcessHandle> services =
        ProcessHandle.allProcesses()
            .filter(p -> p.info().arguments().filter(this::isService).isPresent())
            .toList();
    Set<ProcessHandle> supervised = ProcessHandle.current().descendants().collect(toSet());
    return services.stream().filter(service -> !supervised.contains(service)).toList();
  }

  private boolean isService(String[] arguments) {
    return List.of(arguments)
        .containsAll(List.of(WebService.class.getName(), directory.shared().toString()));
  }

  /** Waits until a process has exited, but not until it is reaped. */
  private static void awaitEnd(ProcessHandle process) {
    while (process.isAlive() && !isZombie(process.pid())) {
      LockSupport.parkNanos(2_000_000);
    }
  }

  private static boolean isZombie(long pid) {
    return OptionalFiles.text(Path.of("/proc/" + pid + "/stat"))
        .map(stat -> stat.startsWith(" Z", stat.lastIndexOf(')') + 1))
        .orElse(true); // The process no longer exists.
  }

  @Override
  public void close() {
    census.interrupt();
    bmc.close();
    powerOff();
  }
}
