package ha.fencing.agent;

import ha.fencing.device.Deadline;
import ha.model.system.FileOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

/**
 * Finds the installed fence agents, and caches their metadata until the program file changes.
 * Thread-safe.
 */
public final class AgentPrograms {
  /** Where distributions put fence agents. */
  public static final List<Path> DIRECTORIES = List.of(Path.of("/usr/sbin"), Path.of("/usr/bin"));

  private static final Pattern NAME = Pattern.compile("fence_[A-Za-z0-9_]{1,60}");
  private static final Duration METADATA_LIMIT = Duration.ofSeconds(20);
  private static final int AT_ONCE = 2;

  private final List<Path> directories;
  private final Semaphore turns = new Semaphore(AT_ONCE);
  private final Map<Path, Known> known = new ConcurrentHashMap<>();

  private record Known(FileTime version, Optional<FenceAgentMetadata> metadata) {}

  /** Searches these directories in order. */
  public AgentPrograms(List<Path> directories) {
    this.directories = List.copyOf(directories);
  }

  /** Whether the name is valid for a fence agent. */
  public static boolean isAgent(String name) {
    return NAME.matcher(name).matches();
  }

  /**
   * Finds the agent's executable. After resolving symbolic links, it must be in one of the
   * directories, belong to root or the current user, and not be world-writable.
   */
  public Optional<Path> find(String name) {
    if (!isAgent(name)) {
      return Optional.empty();
    }
    for (Path directory : directories) {
      Path file = directory.resolve(name);
      if (Files.isExecutable(file) && trusted(file)) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }

  private boolean trusted(Path file) {
    try {
      Path real = file.toRealPath();
      List<Path> allowed = new ArrayList<>();
      for (Path directory : directories) {
        if (Files.isDirectory(directory)) {
          allowed.add(directory.toRealPath());
        }
      }
      var mode = Files.getPosixFilePermissions(real);
      return allowed.contains(real.getParent())
          && !mode.contains(PosixFilePermission.OTHERS_WRITE)
          && FileOwner.isRootOrUs(real);
    } catch (IOException e) {
      return false;
    }
  }

  /** The agent's metadata; empty if the agent is missing or returns no valid metadata. */
  public Optional<FenceAgentMetadata> metadata(String name) {
    Optional<Path> program = find(name);
    if (program.isEmpty()) {
      return Optional.empty();
    }
    try {
      FileTime version = Files.getLastModifiedTime(program.get());
      Known last = known.get(program.get());
      if (last != null && last.version.equals(version)) {
        return last.metadata;
      }
      Optional<FenceAgentMetadata> metadata = ask(program.get());
      known.put(program.get(), new Known(version, metadata));
      return metadata;
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private Optional<FenceAgentMetadata> ask(Path program) throws InterruptedException {
    turns.acquire();
    try {
      byte[] input = "action=metadata\n".getBytes(StandardCharsets.US_ASCII);
      AgentRun run = AgentProcess.run(program, input, Deadline.after(METADATA_LIMIT));
      return run.exited(0) ? FenceAgentMetadata.read(run.output()) : Optional.empty();
    } finally {
      turns.release();
    }
  }
}
