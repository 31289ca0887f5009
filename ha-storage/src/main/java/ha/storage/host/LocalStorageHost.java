package ha.storage.host;

import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.host.view.HostView;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The node on which this process runs. */
public record LocalStorageHost(
    Commands commands, String fenceHandler, HostView view, ReplicaSecrets secrets)
    implements StorageHost {
  private static final int MAX_LISTED = 10_000;

  public LocalStorageHost(Commands commands, String fenceHandler) {
    this(commands, fenceHandler, new HostView(MonoClock.SYSTEM));
  }

  public LocalStorageHost(Commands commands, String fenceHandler, HostView view) {
    this(commands, fenceHandler, view, ReplicaSecrets.NONE);
  }

  @Override
  public StorageHost withSecrets(ReplicaSecrets source) {
    return new LocalStorageHost(commands, fenceHandler, view, source);
  }

  @Override
  public DiskFile openDirect(String device) throws IOException {
    return LocalDiskFile.openDirect(device);
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) throws InterruptedException {
    return commands.run(command, MonoClock.SYSTEM.now().plus(timeout));
  }

  @Override
  public CommandOutcome query(Command command, Duration timeout) throws InterruptedException {
    return commands.query(command, MonoClock.SYSTEM.now().plus(timeout));
  }

  @Override
  public boolean hasProgram(String program) {
    return Tools.find(program).isPresent();
  }

  @Override
  public Optional<String> read(String path) throws IOException {
    Path file = Path.of(path);
    // Files.readString would reject a comment in another encoding.
    return Files.notExists(file)
        ? Optional.empty()
        : Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
  }

  @Override
  public void write(String path, String text) throws IOException {
    PrivateFiles.replaceForGood(Path.of(path), text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void delete(String path) throws IOException {
    if (Files.exists(Path.of(path))) {
      PrivateFiles.deleteForGood(Path.of(path));
    }
  }

  @Override
  public List<String> list(String directory) throws IOException {
    Path path = Path.of(directory);
    if (!Files.isDirectory(path)) {
      return Files.exists(path) ? List.of(directory) : List.of();
    }
    try (Stream<Path> entries = Files.list(path)) {
      return entries.limit(MAX_LISTED).map(entry -> entry.getFileName().toString()).toList();
    }
  }
}
