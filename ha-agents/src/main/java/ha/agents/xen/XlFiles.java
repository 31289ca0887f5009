package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.Kind;
import ha.agents.Seen;
import ha.agents.vm.VmParameters;
import ha.model.system.PrivateFiles;
import ha.model.system.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Provides the xl configuration of a resource.
 *
 * @param directory for the files of inline definitions
 */
record XlFiles(Path directory, MemoryUtilization memory) {
  /** A domain's configuration, and the file that it is in. */
  record ConfigFile(Path file, DomainConfig config) {}

  /** Has no side effects, so it can check a configuration that is not applied yet. */
  static Seen<DomainConfig> parse(AgentCall call) {
    return switch (text(call)) {
      case Seen.Known(String text) -> new Seen.Known<>(DomainConfig.read(text));
      case Seen.Unclear(var problem) -> new Seen.Unclear<>(problem);
    };
  }

  static Seen<String> text(AgentCall call) {
    Optional<String> inline = call.parameter(VmParameters.DEFINITION);
    try {
      return new Seen.Known<>(
          inline.isPresent() ? inline.get() : TextFile.readAny(configured(call)));
    } catch (IOException | InvalidPathException e) {
      return unreadable(e);
    }
  }

  /** Also writes an inline definition to its file, and publishes the memory size. */
  Seen<ConfigFile> load(AgentCall call) {
    Seen<DomainConfig> parsed = parse(call);
    if (!(parsed instanceof Seen.Known(DomainConfig config))) {
      return new Seen.Unclear<>(parsed.problem());
    }
    memory.configured(call, config);
    Optional<String> inline = call.parameter(VmParameters.DEFINITION);
    if (inline.isEmpty()) {
      return new Seen.Known<>(new ConfigFile(configured(call), config));
    }
    try {
      PrivateFiles.replace(written(call), inline.get() + "\n");
      return new Seen.Known<>(new ConfigFile(written(call), config));
    } catch (IOException e) {
      return unreadable(e);
    }
  }

  void forget(AgentCall call) throws IOException {
    memory.forget(call.resource());
    Files.deleteIfExists(written(call));
  }

  private static Path configured(AgentCall call) {
    return Path.of(call.parameter(VmParameters.CONFIG).orElse(""));
  }

  private Path written(AgentCall call) {
    return directory.resolve(call.resource() + ".cfg");
  }

  private static <T> Seen<T> unreadable(Exception cause) {
    return new Seen.Unclear<>(
        new Failed(Kind.NOT_INSTALLED, "the domain's configuration cannot be read: " + cause));
  }
}
