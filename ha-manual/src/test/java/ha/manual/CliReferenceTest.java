package ha.manual;

import ha.cli.Hactl;
import ha.testing.GoldenFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** docs/reference/commands.md shows the commands' own help. {@code -Drewrite=true} writes it. */
final class CliReferenceTest {
  private static final Path PAGE = Path.of("../docs/reference/commands.md");

  @Test
  void pageListsEveryCommandAndOption() throws IOException {
    CommandSpec root = Hactl.commands();
    StringBuilder page = new StringBuilder("# Command reference\n\n");
    page.append(
        "`hactl COMMAND --help` prints the same information. The man pages add examples.\n\n");
    page.append("## Global options\n").append(table(List.copyOf(root.options())));
    page.append("\n## Exit codes\n\n| Code | Meaning |\n|---|---|\n");
    root.usageMessage()
        .exitCodeList()
        .forEach((code, meaning) -> page.append("| " + code + " | " + meaning + " |\n"));
    commands(root).forEach(command -> page.append(section(command)));
    GoldenFiles.check(PAGE, page);
  }

  private static Stream<CommandSpec> commands(CommandSpec parent) {
    return CommandPages.commands(parent).stream()
        .map(command -> command.getCommandSpec())
        .filter(command -> !command.usageMessage().hidden())
        .flatMap(command -> Stream.concat(Stream.of(command), commands(command)));
  }

  private static String section(CommandSpec command) {
    List<ArgSpec> arguments =
        Stream.<ArgSpec>concat(command.positionalParameters().stream(), command.options().stream())
            .filter(argument -> !argument.inherited() && !argument.hidden())
            .toList();
    String usage = command.subcommands().isEmpty() ? CommandPages.usage(command) : "COMMAND";
    String aliases = String.join("`, `", command.aliases());
    return "\n%s %s\n\n```\n%s\n```\n\n%s\n%s%s"
        .formatted(
            command.parent().parent() == null ? "##" : "###",
            command.qualifiedName(),
            (command.qualifiedName() + " " + usage).strip(),
            escaped(CommandPages.description(command)),
            aliases.isEmpty() ? "" : "\nOther names: `" + aliases + "`.\n",
            arguments.isEmpty() ? "" : table(arguments));
  }

  private static String table(List<ArgSpec> arguments) {
    return arguments.stream()
        .map(one ->
            "| `"
                + name(one).replace("|", "\\|")
                + "` | "
                + escaped(CommandPages.text(one.description()))
                + " |\n")
        .collect(Collectors.joining("", "\n| Argument | Description |\n|---|---|\n", ""));
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? String.join("`, `", option.names()) + CommandPages.value(option)
        : argument.paramLabel();
  }

  private static String escaped(String text) {
    return text.replace("|", "\\|").replace("<", "&lt;");
  }
}
