package ha.storage.guard;

import ha.agents.drbd.ManagedDrbdFile;
import ha.host.drbd.DrbdConf;
import ha.host.drbd.DrbdDriver;
import ha.host.drbd.DrbdDump;
import ha.host.drbd.ProcDrbd;
import ha.model.system.OptionalFiles;
import ha.storage.host.StorageHost;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The DRBD resources whose files the server's owner has written. It runs drbdadm only after a file
 * has changed. Thread-safe.
 *
 * @see DrbdFencingReport
 */
public final class ManualVolumes {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final StorageTools tools;
  private final Path root;

  private final Map<String, DrbdDump> dumps = new HashMap<>();
  private final Set<String> fencedInKernel = new HashSet<>();
  private List<String> files = List.of();

  public ManualVolumes(StorageHost host, Path root) {
    this.tools = new StorageTools(host);
    this.root = root;
  }

  /** Empty if drbdadm does not know the resource, which its agent reports. */
  synchronized Optional<DrbdDump> dump(String resource) throws InterruptedException {
    List<String> now =
        Stream.concat(
                Stream.of(root.resolve("etc/drbd.conf")),
                OptionalFiles.entries(root.resolve("etc/drbd.d"), "*").stream().sorted())
            .flatMap(file -> OptionalFiles.anyText(file).stream())
            .toList();
    if (!now.equals(files)) {
      files = now;
      dumps.clear();
      fencedInKernel.clear();
    }
    if (!dumps.containsKey(resource)) {
      currentDump(resource).ifPresent(dump -> dumps.put(resource, dump));
    }
    return Optional.ofNullable(dumps.get(resource));
  }

  private Optional<DrbdDump> currentDump(String resource) throws InterruptedException {
    try {
      return resource.startsWith("-") || !tools.host().hasProgram(DrbdDriver.ADMIN)
          ? Optional.empty()
          : Optional.of(tools.query(TIMEOUT, DrbdDriver.dump(resource)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** True if the resource is defined without the cluster's policy or handler. */
  public boolean lacksFencing(String resource) throws InterruptedException {
    return currentDump(resource).filter(dump -> !dump.settings().isFenced()).isPresent();
  }

  /**
   * Adds the policy and the handler to the file, and the policy to a running replica. Unlike {@code
   * drbdadm adjust}, this applies no other edit of the file, so the volume stays in use.
   *
   * @param running whether this node's replica is up
   * @param mayChange false in maintenance mode
   * @throws IOException with the reason why the resource still lacks them
   */
  public synchronized void ensureFencing(String resource, boolean running, boolean mayChange)
      throws IOException, InterruptedException {
    DrbdDump dump = dump(resource).orElse(null);
    if (dump == null) {
      return;
    }
    if (!dump.settings().isFenced()) {
      requireChange(mayChange);
      editFile(resource, dump);
    }
    if (running && !fencedInKernel.contains(resource)) {
      if (!DrbdConf.hasPolicy(tools.query(TIMEOUT, DrbdDriver.options(resource)).text())) {
        requireChange(mayChange);
        tools.run(TIMEOUT, DrbdDriver.setFencing(resource, isDrbd9()));
      }
      fencedInKernel.add(resource);
    }
  }

  private static void requireChange(boolean mayChange) throws IOException {
    if (!mayChange) {
      throw new IOException("it changes nothing in maintenance mode");
    }
  }

  private void editFile(String resource, DrbdDump dump) throws IOException, InterruptedException {
    String handler = tools.host().fenceHandler();
    if (!tools.host().hasProgram(handler)) {
      throw new IOException(handler + " is missing or not executable");
    }
    OwnerFile file = OwnerFile.at(root, dump.file().orElse(ManagedDrbdFile.path(resource)));
    String before = file.read();
    file.replace(new FencingLines(resource, isDrbd9(), handler).addTo(before));
    if (dump(resource).filter(edited -> edited.settings().isFenced()).isEmpty()) {
      file.replace(before);
      throw new IOException("drbdadm does not accept them in " + file.path());
    }
  }

  /** The two versions have the policy in different sections, and only the module shows its own. */
  private boolean isDrbd9() throws IOException, InterruptedException {
    if (tools.host().read("/proc/drbd").isEmpty()) {
      tools.run("modprobe", "drbd");
    }
    return new ProcDrbd(tools.host().read("/proc/drbd").orElse("")).isDrbd9();
  }
}
