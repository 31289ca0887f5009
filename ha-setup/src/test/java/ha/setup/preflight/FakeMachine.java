package ha.setup.preflight;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** A fake host that consists of a directory and scripted programs. */
record FakeMachine(Path root, Map<String, String> programs) implements Commands {
  static FakeMachine in(Path root) {
    return new FakeMachine(root, new TreeMap<>());
  }

  FactSource source() {
    return new FactSource(root, this);
  }

  /** Sets the output of the commands that start with {@code line}. */
  FakeMachine says(String line, String output) {
    programs.put(line, output);
    return this;
  }

  FakeMachine file(String path, String text) throws IOException {
    Path file = root.resolve(path.substring(1));
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return this;
  }

  FakeMachine link(String path, String target) throws IOException {
    Path link = root.resolve(path.substring(1));
    Files.createDirectories(link.getParent());
    Files.createSymbolicLink(link, Path.of(target));
    return this;
  }

  @Override
  public CommandOutcome run(Command command, MonoTime deadline) {
    String line = String.join(" ", command.arguments());
    return programs.entrySet().stream()
        .filter(known -> line.startsWith(known.getKey()))
        .findFirst()
        .<CommandOutcome>map(k -> new CommandOutcome.Exited(0, k.getValue(), Duration.ZERO))
        .orElseGet(() -> new CommandOutcome.NotStarted(line + ": no such program"));
  }
}
