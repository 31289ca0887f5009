package ha.cli;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.model.message.Fix;
import java.io.File;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Three commands have a namesake under {@code hactl vm} that does something else. */
record VmCommandHint(Context context) {
  private static final Set<String> NAMESAKES =
      Set.of("hactl import", "hactl console", "hactl apply");

  /** The error for a command line that is invalid because its argument is a VM or an OVA. */
  Optional<ApiError> of(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    Optional<String> export = export(command);
    if (export.isPresent()) {
      return error(name + " does not read the export of a VM", "import", export.get());
    }
    String word = arguments(command).stream().findFirst().orElse("");
    if (word.isEmpty() || new File(word).isFile() || !isVm(word)) {
      return Optional.empty();
    }
    String namesake = command.getCommandName();
    return error(
        word + " is a VM, and " + name + " does not act on VMs",
        namesake,
        namesake.equals("import") ? "FILE.ova" : word);
  }

  /** The argument that names an OVA. It is refused unread, because it has gigabytes. */
  static Optional<String> export(CommandLine command) {
    for (String word : arguments(command)) {
      if (word.matches("(?is).*\\.ov[af]")) {
        return Optional.of(word);
      }
    }
    return Optional.empty();
  }

  /** Empty for all other commands. */
  private static List<String> arguments(CommandLine command) {
    if (!NAMESAKES.contains(command.getCommandSpec().qualifiedName())) {
      return List.of();
    }
    return Stream.concat(
            command.getCommandSpec().positionalParameters().stream()
                .flatMap(parameter -> parameter.stringValues().stream()),
            command.getUnmatchedArguments().stream())
        .filter(word -> !word.startsWith("-"))
        .toList();
  }

  private boolean isVm(String word) {
    return new Session(context)
        .attempt(Endpoints.STATUS).done().stream()
            .flatMap(status -> status.vms().stream())
            .anyMatch(vm -> vm.id().value().equals(word));
  }

  private static Optional<ApiError> error(String message, String command, String argument) {
    return Optional.of(
        ApiError.of(
            ApiError.Kind.USAGE,
            CommandError.INVALID_COMMAND,
            message,
            Fix.hactl("vm", command, argument)));
  }
}
