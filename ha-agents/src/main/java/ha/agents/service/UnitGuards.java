package ha.agents.service;

import ha.agents.AgentSettings;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.definition.AgentRef;
import ha.model.system.OptionalFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The permanent drop-ins that keep systemd from starting a managed unit outside the cluster (safety
 * rule S1). Their condition is the {@link DropIn}, which exists while the cluster runs the unit on
 * this node. A restart of the running unit therefore works. Not thread-safe.
 */
public final class UnitGuards {
  /** The package's removal script also deletes the files with this name. */
  private static final String FILE = "zzz-had-guard.conf";

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Path directory;
  private final Systemctl systemctl;
  private final AgentSettings settings;
  private boolean needsReload;

  UnitGuards(Path directory, Systemctl systemctl, AgentSettings settings) {
    this.directory = directory;
    this.systemctl = systemctl;
    this.settings = settings;
  }

  public static UnitGuards of(Path root, AgentSettings settings) {
    return new UnitGuards(root.resolve("etc/systemd/system"), Systemctl.system(), settings);
  }

  public static boolean applyTo(AgentRef agent) {
    return agent.standard().equals(SystemdProvider.STANDARD);
  }

  /**
   * Starts and stops no unit. Other agents in the lists are ignored.
   *
   * @param added the units that need a guard
   * @param kept the units that keep their guard if they have one
   */
  public void update(List<AgentRef> added, List<AgentRef> kept)
      throws IOException, InterruptedException {
    if (!systemctl.present() || !Files.isDirectory(directory)) {
      return;
    }
    Set<String> guarded = guarded();
    Set<String> staying = units(kept);
    for (String unit : guarded) {
      if (!staying.contains(unit)) {
        needsReload = true;
        DropIn.delete(file(unit));
      }
    }
    for (String unit : units(added)) {
      if (!guarded.contains(unit)) {
        add(unit);
      }
    }
    if (needsReload) {
      run(systemctl.reloadManager());
      needsReload = false;
    }
  }

  private void add(String unit) throws IOException, InterruptedException {
    UnitState state =
        UnitState.parse(run(systemctl.show(unit)))
            .orElseThrow(() -> new IOException("systemctl show reports nothing for " + unit));
    DropIn permit = DropIn.of(systemctl.dropIns(), unit);
    needsReload = true;
    // The cluster may have found the unit running instead of starting it.
    if (!state.down() && !state.stopping()) {
      permit.write();
    }
    Files.createDirectories(directory.resolve(unit + ".d"));
    Files.writeString(
        file(unit),
        """
        # Written by the cluster daemon (had), which manages this unit. Start it with 'hactl start'.
        # The daemon removes this file when the unit leaves the cluster's configuration.
        %s
        [Unit]
        ConditionPathExists=%s
        """
            .formatted(ownerLine(), permit.file()));
  }

  /** Other daemons share the host, such as the demo's and the one that fills the startup cache. */
  private String ownerLine() {
    return "# Owner: " + settings.runDirectory().toAbsolutePath();
  }

  /** The units that have a guard of this daemon. */
  private Set<String> guarded() throws IOException {
    Set<String> units = new TreeSet<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, "*.d")) {
      for (Path one : all) {
        // A power loss can leave an empty file, which is then written again.
        String text = OptionalFiles.anyText(one.resolve(FILE)).orElse("");
        if (text.lines().anyMatch(ownerLine()::equals)) {
          String name = String.valueOf(one.getFileName());
          units.add(name.substring(0, name.length() - ".d".length()));
        }
      }
    }
    return units;
  }

  private Path file(String unit) {
    return directory.resolve(unit + ".d").resolve(FILE);
  }

  private static Set<String> units(List<AgentRef> agents) {
    return agents.stream()
        .filter(UnitGuards::applyTo)
        .map(SystemdAgent::unitOf)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String run(Command command) throws IOException, InterruptedException {
    CommandOutcome outcome = settings.commands().run(command, settings.clock().now().plus(TIMEOUT));
    if (outcome instanceof CommandOutcome.Exited exited && exited.code() == 0) {
      return exited.output();
    }
    throw new IOException(command + " failed: " + outcome.output().strip());
  }
}
