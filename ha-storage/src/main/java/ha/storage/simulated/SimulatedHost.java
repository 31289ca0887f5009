package ha.storage.simulated;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.storage.host.DiskFile;
import ha.storage.host.ReplicaSecrets;
import ha.storage.host.StorageHost;
import ha.storage.simulated.SimulatedTool.ToolFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * A host whose commands change and report a state in memory. It starts no process. Commands run one
 * at a time; synchronize on the host to change its state while other threads use it.
 */
public final class SimulatedHost implements StorageHost {
  /** Runs in place of a command, and may block. */
  @FunctionalInterface
  public interface Interceptor {
    CommandOutcome run(ToolCall call, PendingCommand command) throws InterruptedException;
  }

  /** An intercepted command, which has no effect unless it is run. */
  @FunctionalInterface
  public interface PendingCommand {
    CommandOutcome run() throws InterruptedException;
  }

  /** The logged uses of a file or a block device. */
  public enum PathUse {
    WRITE,
    DELETE,
    OPEN_READ_ONLY,
    OPEN_WRITABLE
  }

  private record UsedPath(PathUse use, String path) {}

  public final SimulatedFiles files = new SimulatedFiles();
  public final SimulatedLvm lvm = new SimulatedLvm();
  public final SimulatedDrbd drbd = new SimulatedDrbd(files);
  public final SimulatedShell shell = new SimulatedShell(this::dispatch);
  public final Set<String> addresses = new TreeSet<>();

  public volatile ReplicaSecrets secrets = ReplicaSecrets.NONE;

  private final Map<String, SimulatedTool> tools = new TreeMap<>();
  private final List<Interceptor> interceptors = new CopyOnWriteArrayList<>();
  private final List<ToolCall> commands = new ArrayList<>();
  private final List<UsedPath> usedPaths = new ArrayList<>();
  private volatile Optional<SimulatedFileSystem> mounted = Optional.empty();

  public SimulatedHost() {
    install(files, "test", "mkdir", "rm", "mv", "xorrisofs");
    install(lvm, SimulatedLvm.PROGRAM);
    install(drbd, "drbdadm");
    install(drbd, "drbdsetup");
    install(shell, "sh");
    install(this::useBlockDevice, "blkdiscard", "blockdev");
    install(
        _ -> {
          throw new ToolFailure(1, "df: no file systems processed");
        },
        "df");
    // The host has no write caches, permissions, udev or timers.
    install(_ -> "", "sync", "chmod", "udevadm", "systemd-run");
  }

  /** Replaces the mounted file system; empty unmounts it. */
  public synchronized void mount(Optional<SimulatedFileSystem> fileSystem) {
    mounted = fileSystem;
    files.contents.put("/proc/mounts", fileSystem.map(SimulatedFileSystem::mountEntry).orElse(""));
  }

  public synchronized void install(SimulatedTool tool, String... programs) {
    List.of(programs).forEach(program -> tools.put(program, tool));
  }

  /** The latest interceptor gets each command first. Running the result removes the interceptor. */
  public Runnable intercept(Interceptor interceptor) {
    interceptors.add(interceptor);
    return () -> interceptors.remove(interceptor);
  }

  /**
   * {@linkplain #intercept Intercepts} the commands with this word, which then have no effect. The
   * text is their standard output.
   */
  public Runnable answer(String word, int exitCode, String output) {
    return intercept((call, command) ->
        call.has(word)
            ? new CommandOutcome.Exited(exitCode, output, Duration.ZERO)
            : command.run());
  }

  /**
   * {@linkplain #intercept Intercepts} the commands with this word, which then take effect but
   * report a timeout.
   */
  public Runnable timeOut(String word) {
    return intercept((call, command) -> {
      CommandOutcome outcome = command.run();
      return call.has(word)
          ? new CommandOutcome.Expired("", List.of(call.program()), List.of())
          : outcome;
    });
  }

  /** Includes the commands that failed or were intercepted. */
  public synchronized List<ToolCall> commands() {
    return List.copyOf(commands);
  }

  public synchronized void clearCommands() {
    commands.clear();
  }

  public synchronized void clearPaths() {
    usedPaths.clear();
  }

  /** The paths that callers have used in one of these ways, without a command. */
  public synchronized List<String> paths(PathUse... uses) {
    return usedPaths.stream()
        .filter(used -> List.of(uses).contains(used.use()))
        .map(UsedPath::path)
        .toList();
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) throws InterruptedException {
    ToolCall call = new ToolCall(command.arguments(), "");
    synchronized (this) {
      commands.add(call);
    }
    PendingCommand chain = () -> execute(call, command.errorsToo());
    for (Interceptor interceptor : interceptors) {
      PendingCommand next = chain;
      chain = () -> interceptor.run(call, next);
    }
    return chain.run();
  }

  private synchronized CommandOutcome execute(ToolCall call, boolean errorsToo) {
    try {
      return new CommandOutcome.Exited(0, dispatch(call), Duration.ZERO);
    } catch (ToolFailure e) {
      return e.outcome(errorsToo);
    }
  }

  private String useBlockDevice(ToolCall call) throws ToolFailure {
    String path = call.last();
    ToolFailure missing =
        new ToolFailure(
            1, call.program() + ": cannot open " + path + ": No such file or directory");
    if (call.has("--getsize64")) {
      return drbd.at(path).orElseThrow(() -> missing).bytes() + "\n";
    } else if (!call.has("--zeroout")) {
      throw call.unknown();
    }
    lvm.at(path)
        .orElseThrow(() -> missing)
        .data
        .zero(Long.parseLong(call.value("--offset")), Long.parseLong(call.value("--length")));
    return "";
  }

  private String dispatch(ToolCall call) throws ToolFailure {
    if (mounted.filter(shared -> shared.handles(call)).isPresent()) {
      return mounted.get().run(call);
    }
    return Optional.ofNullable(tools.get(call.program())).orElseThrow(call::unknown).run(call);
  }

  @Override
  public synchronized boolean hasProgram(String program) {
    return tools.containsKey(program) || program.equals(fenceHandler());
  }

  @Override
  public ReplicaSecrets secrets() {
    return secrets;
  }

  @Override
  public String fenceHandler() {
    return "/sbin/had-fence-peer";
  }

  @Override
  public synchronized boolean hasAddress(String address) {
    return addresses.contains(address);
  }

  @Override
  public synchronized DiskFile open(String device, boolean writable) throws IOException {
    usedPaths.add(new UsedPath(writable ? PathUse.OPEN_WRITABLE : PathUse.OPEN_READ_ONLY, device));
    return new OpenDisk(
        this,
        mounted.filter(shared -> shared.has(device)).isPresent()
            ? mounted.get().open(device)
            : device.startsWith("/dev/drbd") ? drbd.open(device, writable) : lvm.open(device),
        writable);
  }

  @Override
  public synchronized Optional<String> read(String path) {
    return Optional.ofNullable(files.contents.get(path));
  }

  @Override
  public synchronized void write(String path, String text) {
    usedPaths.add(new UsedPath(PathUse.WRITE, path));
    files.contents.put(path, text);
  }

  @Override
  public synchronized void delete(String path) {
    usedPaths.add(new UsedPath(PathUse.DELETE, path));
    files.contents.remove(path);
  }

  @Override
  public synchronized List<String> list(String directory) {
    List<String> all =
        Stream.of(
                files.contents.keySet().stream(),
                lvm.devices(),
                mounted.stream().flatMap(shared -> shared.paths().stream()),
                drbd.minors().map(SimulatedDrbd.Minor::path))
            .flatMap(paths -> paths)
            .toList();
    String prefix = directory.endsWith("/") ? directory : directory + "/";
    return all.contains(directory)
        ? List.of(directory)
        : all.stream()
            .filter(path -> path.startsWith(prefix))
            .map(path -> path.substring(prefix.length()).split("/", 2)[0])
            .distinct()
            .toList();
  }
}
