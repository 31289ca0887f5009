package ha.storage.guard;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.system.OptionalFiles;
import ha.storage.host.StorageHost;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A host whose files are below a directory. It runs no real program. */
final class RecordingHost implements StorageHost {
  static final String HANDLER = "/usr/share/ha/drbd/had-fence-peer";

  final List<String> calls = new ArrayList<>();
  private final Path root;
  private final UnaryOperator<String> outputs;

  RecordingHost(Path root, UnaryOperator<String> outputs) {
    this.root = root;
    this.outputs = outputs;
  }

  @Override
  public boolean hasProgram(String program) {
    return true;
  }

  @Override
  public String fenceHandler() {
    return HANDLER;
  }

  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    calls.add(String.join(" ", command.arguments()));
    return new CommandOutcome.Exited(0, outputs.apply(calls.getLast()), Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return OptionalFiles.bytes(root.resolve(path.substring(1)))
        .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1));
  }

  @Override
  public void write(String path, String text) throws IOException {
    OwnerFile.at(root, path).replace(text);
  }

  @Override
  public void delete(String path) throws IOException {
    Files.deleteIfExists(root.resolve(path.substring(1)));
  }

  @Override
  public List<String> list(String directory) {
    throw new UnsupportedOperationException(directory);
  }
}
