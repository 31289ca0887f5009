package ha.cli.command.vm;

import ha.cli.Context;
import ha.host.ToolQuery;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the hypervisor's tools and {@code ssh} on this node. */
record LocalTools(Context context) {

  /** Connects the tool to the terminal, and returns its exit code. */
  int interactive(List<String> command) {
    return start(tool(command).inheritIO()).onExit().join().exitValue();
  }

  /** Empty if the tool failed. */
  <T> Optional<T> query(ToolQuery<T> query) {
    Process process = start(tool(query.words()).redirectError(ProcessBuilder.Redirect.DISCARD));
    try (InputStream out = process.getInputStream()) {
      String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
      return Optional.of(text)
          .filter(_ -> process.onExit().join().exitValue() == 0)
          .flatMap(query::tryRead);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** {@code env} searches the path that this command was given. */
  private ProcessBuilder tool(List<String> command) {
    ProcessBuilder tool =
        new ProcessBuilder(Stream.concat(Stream.of("env"), command.stream()).toList());
    tool.environment().putAll(context.environment());
    return tool;
  }

  private static Process start(ProcessBuilder tool) {
    try {
      return tool.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
