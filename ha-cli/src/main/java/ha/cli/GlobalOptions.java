package ha.cli;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ScopeType;

/** Options that every command takes. */
public final class GlobalOptions {
  private final OptionSpec help =
      OptionSpec.builder("-h", "--help")
          .usageHelp(true)
          .description("Show this help message and exit.")
          .scopeType(ScopeType.INHERIT)
          .build();
  private final OptionSpec version =
      OptionSpec.builder("-V", "--version")
          .versionHelp(true)
          .description("Print version information and exit.")
          .scopeType(ScopeType.INHERIT)
          .build();
  private final OptionSpec socket =
      OptionSpec.builder("--socket")
          .type(Path.class)
          .paramLabel("PATH")
          .description("The daemon's socket (default: $HACTL_SOCKET or /run/had/api.sock).")
          .scopeType(ScopeType.INHERIT)
          .build();
  private final OptionSpec output =
      OptionSpec.builder("-o", "--output")
          .type(String.class)
          .initialValue(Output.TEXT.toString())
          .paramLabel("FORMAT")
          .completionCandidates(() -> Stream.of(Output.values()).map(Output::toString).iterator())
          .description(
              "Output format: text, wide (more columns) or json. For the commands 'import' and"
                  + " 'report', this option sets the file to write.")
          .scopeType(ScopeType.INHERIT)
          .build();

  /** The output format. */
  enum Output {
    TEXT,
    WIDE,
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  void addTo(CommandSpec spec) {
    spec.addOption(help).addOption(version).addOption(socket).addOption(output);
  }

  @Nullable Path socket() {
    return socket.getValue();
  }

  /** The output format; text if the option's value is not a format name. */
  Output output() {
    return format().orElse(Output.TEXT);
  }

  /** Empty if the option's value is not a format name. */
  Optional<Output> format() {
    String written = written();
    return Arrays.stream(Output.values())
        .filter(known -> known.toString().equalsIgnoreCase(written))
        .findFirst();
  }

  /** The raw value of {@code --output}. */
  String written() {
    return output.getValue();
  }
}
