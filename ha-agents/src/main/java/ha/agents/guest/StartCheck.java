package ha.agents.guest;

import ha.agents.libvirt.LibvirtDefinition;
import ha.agents.libvirt.LibvirtQueries;
import ha.agents.vm.CheckedHost;
import ha.agents.vm.HostQueries;
import ha.agents.vm.HypervisorState;
import ha.agents.vm.VmDefinition;
import ha.agents.xen.XenDefinition;
import ha.agents.xen.XenQueries;
import ha.host.xen.XenDriver;
import ha.model.Sha256;
import ha.model.Sizes;
import ha.model.snapshot.GuestDigest;
import ha.model.vm.HypervisorType;
import ha.model.vm.StartObstacle;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks whether a VM's definition can start on a host. It defines and starts nothing. Thread-safe.
 */
public final class StartCheck {
  private final CheckedHost host;
  private final HostQueries queries;
  private final String connection;
  private final Path scratch;
  private final Set<String> accepted;
  private final Set<String> expected = ConcurrentHashMap.newKeySet();
  private Optional<HypervisorState> state = Optional.empty();

  /** For a job, which can wait for a slow host. */
  public StartCheck(CheckedHost host) {
    this(
        new HostQueries(host, Duration.ofMinutes(2)),
        GuestDigest.DEFAULT_CONNECTION,
        Path.of("/run/had/checks"),
        ConcurrentHashMap.newKeySet());
  }

  /**
   * For one hypervisor at one moment.
   *
   * @param scratch a directory for temporary files
   * @param accepted records the successful dry runs, so that later checks can skip them
   */
  public StartCheck(HostQueries queries, String connection, Path scratch, Set<String> accepted) {
    this.host = queries.host();
    this.queries = queries;
    this.connection = connection;
    this.scratch = scratch;
    this.accepted = accepted;
  }

  /** These files count as present, because a job or a mount will provide them. */
  public StartCheck expecting(List<String> paths) {
    expected.addAll(paths);
    return this;
  }

  /** Only the first successful call queries the hypervisor. */
  public synchronized HypervisorState state(HypervisorType type)
      throws IOException, InterruptedException {
    if (state.isEmpty()) {
      state =
          Optional.of(
              type == HypervisorType.XEN
                  ? new XenQueries(queries).state(host.view().xenDomains())
                  : new LibvirtQueries(queries, connection).state());
    }
    return state.get();
  }

  /**
   * Parses a definition.
   *
   * @throws IllegalArgumentException if it is malformed XML
   */
  public static VmDefinition parse(HypervisorType type, String text) {
    return type == HypervisorType.XEN ? new XenDefinition(text) : new LibvirtDefinition(text);
  }

  /** The mistakes that can be found without a host. */
  static List<String> errors(HypervisorType type, String name, String text) {
    try {
      return parse(type, text).errors(name);
    } catch (IllegalArgumentException e) {
      return List.of("the XML is malformed: " + e.getMessage());
    }
  }

  /** Empty if the VM can start, once its DRBD volumes are promoted. */
  public List<StartObstacle> obstacles(HypervisorType type, String name, String text)
      throws InterruptedException {
    List<String> errors = errors(type, name, text);
    return errors.isEmpty()
        ? obstacles(type, parse(type, text), true)
        : errors.stream().map(StartObstacle::rejected).toList();
  }

  /** Checks a definition without {@linkplain VmDefinition#errors errors}. */
  public List<StartObstacle> obstacles(HypervisorType type, VmDefinition vm, boolean checkMemory)
      throws InterruptedException {
    List<StartObstacle> found = new ArrayList<>();
    try {
      for (StartObstacle path : vm.requiredPaths()) {
        if (!exists(type, path.subject())) {
          found.add(isOnMountedVolume(path.subject()) ? StartObstacle.rejected(path.text()) : path);
        }
      }
      HypervisorState now = state(type);
      if (vm instanceof LibvirtDefinition domain) {
        found.addAll(domain.obstacles(now));
      }
      if (vm instanceof XenDefinition domain && domain.needsDefaultDeviceModel()) {
        new XenQueries(queries).missingDeviceModel().ifPresent(found::add);
      }
      if (checkMemory && now.totalBytes() > 0 && vm.memoryBytes() >= now.totalBytes()) {
        found.add(
            StartObstacle.rejected(
                "the VM needs %s of memory, but the host has only %s"
                    .formatted(Sizes.rounded(vm.memoryBytes()), Sizes.rounded(now.totalBytes()))));
      }
      dryRun(type, vm.text(), now).ifPresent(found::add);
    } catch (HostQueries.QueryFailed e) {
      found.add(
          StartObstacle.missing(
              type.agent(), "the hypervisor is not available: " + e.getMessage()));
    } catch (IOException | InvalidPathException e) {
      found.add(StartObstacle.unchecked(String.valueOf(e.getMessage())));
    }
    return found;
  }

  private boolean exists(HypervisorType type, String path)
      throws IOException, InterruptedException {
    if (path.startsWith("/dev/drbd") || expected.contains(path) || !host.list(path).isEmpty()) {
      return true;
    }
    Path file = Path.of(path);
    if (path.endsWith("/")) {
      return host.list(String.valueOf(file.getParent()))
          .contains(String.valueOf(file.getFileName()));
    }
    // Xen's script for Open vSwitch takes VLANs as a suffix of the bridge's name.
    return type == HypervisorType.XEN
        && path.startsWith("/sys/class/net/")
        && !host.list("/sys/class/net/ovs-system").isEmpty()
        && !host.list(path.replaceFirst("[.:][\\d:]+$", "")).isEmpty();
  }

  /** The file's own directory is on a volume already, so no later mount will provide the file. */
  private boolean isOnMountedVolume(String path) throws IOException, InterruptedException {
    return !host.list(String.valueOf(Path.of(path).getParent())).isEmpty()
        && host.read("/proc/mounts")
            .orElse("")
            .lines()
            .map(line -> line.split(" ", 3))
            .anyMatch(mount -> mount[0].startsWith("/dev/drbd") && path.startsWith(mount[1] + "/"));
  }

  private Optional<StartObstacle> dryRun(HypervisorType type, String text, HypervisorState now)
      throws IOException, InterruptedException {
    String key = Sha256.hex(connection + now.software() + text);
    if (accepted.contains(key)) {
      return Optional.empty();
    }
    String file = scratch.resolve(UUID.randomUUID().toString()).toString();
    try {
      if (type == HypervisorType.XEN) {
        host.write(file, text + "\n");
        queries.read(XenDriver.XL.dryRun(file));
      } else {
        host.write(file, LibvirtQueries.withoutScripts(text));
        new LibvirtQueries(queries, connection).dryRun(file);
      }
      accepted.add(key);
      return Optional.empty();
    } catch (HostQueries.QueryFailed e) {
      return Optional.of(
          StartObstacle.rejected(
              "the hypervisor rejects the definition: "
                  + String.valueOf(e.getMessage()).replace(file, "definition")));
    } finally {
      host.delete(file);
    }
  }
}
