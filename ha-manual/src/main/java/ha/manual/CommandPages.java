package ha.manual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Pages of section 8 for {@code hactl} and each of its commands. */
final class CommandPages {
  private static final String EXAMPLE = "Example: ";

  private final CommandSpec root;
  private final String date;
  private final Map<String, List<String>> more;

  /**
   * Pages for the commands of {@code root}.
   *
   * @param more lines for the end of a page, by its name
   */
  CommandPages(CommandSpec root, String date, Map<String, List<String>> more) {
    this.root = root;
    this.date = date;
    this.more = more;
  }

  /** All pages by name. */
  Map<String, Roff> all() {
    Map<String, Roff> pages = new TreeMap<>();
    pages.put("hactl", overview());
    for (CommandLine command : commands(root)) {
      String name = "hactl-" + command.getCommandName();
      pages.put(name, page(name, command.getCommandSpec()));
    }
    return pages;
  }

  static List<CommandLine> commands(CommandSpec spec) {
    return spec.subcommands().values().stream().distinct().toList(); // Skip aliases.
  }

  private Roff overview() {
    Roff page = new Roff("hactl", 8, date, summary(root));
    page.section("SYNOPSIS").synopsis("hactl", "[OPTION]... COMMAND [ARGUMENT]...");
    page.section("DESCRIPTION").paragraph(description(root));
    page.section("COMMANDS");
    for (CommandLine command : commands(root)) {
      String name = "hactl-" + command.getCommandName();
      page.item("`" + name + "`(8)", description(command.getCommandSpec()));
    }
    page.section("OPTIONS")
        .paragraph("Every command accepts these options, before or after its name.");
    options(page, root.options().stream());
    return end("hactl", page).seeAlso("had(8)", "had.yaml(5)", "cluster.yaml(5)");
  }

  private Roff page(String name, CommandSpec spec) {
    Roff page = new Roff(name, 8, date, summary(spec));
    page.section("SYNOPSIS");
    leaves(spec).forEach(leaf -> page.synopsis(leaf.qualifiedName(), usage(leaf)));
    page.section("DESCRIPTION").paragraph(description(spec));
    if (spec.aliases().length > 0) {
      page.paragraph("Also called `" + String.join("`, `", spec.aliases()) + "`.");
    }
    page.paragraph("The global options of `hactl`(8) also apply.");
    if (spec.subcommands().isEmpty()) {
      if (!usage(spec).isEmpty()) {
        page.section("OPTIONS");
        arguments(page, spec);
      }
    } else {
      page.section("COMMANDS");
      for (CommandSpec leaf : leaves(spec).toList()) {
        page.part(leaf.qualifiedName()).paragraph(description(leaf));
        arguments(page, leaf);
        examples(page, leaf);
      }
    }
    return end(name, page.lines(footer(spec))).seeAlso("hactl(8)");
  }

  /** The commands that have no subcommands. */
  static Stream<CommandSpec> leaves(CommandSpec spec) {
    return spec.subcommands().isEmpty()
        ? Stream.of(spec)
        : commands(spec).stream().flatMap(command -> leaves(command.getCommandSpec()));
  }

  private Roff end(String name, Roff page) {
    page.lines(more.getOrDefault(name, List.of())).section("EXIT STATUS");
    root.usageMessage().exitCodeList().forEach((code, meaning) -> page.item(code, meaning + "."));
    return page;
  }

  private static void arguments(Roff page, CommandSpec spec) {
    spec.positionalParameters().forEach(p -> page.item(p.paramLabel(), text(p.description())));
    options(page, spec.options().stream().filter(option -> !option.inherited()));
  }

  private static void options(Roff page, Stream<OptionSpec> options) {
    options.forEach(option ->
        page.item(
            "`" + String.join("`, `", option.names()) + "`" + value(option),
            text(option.description())));
  }

  /** The first long name. */
  private static String mainName(OptionSpec option) {
    return Stream.of(option.names())
        .filter(name -> name.startsWith("--"))
        .findFirst()
        .orElse(option.longestName());
  }

  static String value(OptionSpec option) {
    return option.arity().max() == 0 ? "" : " " + option.paramLabel();
  }

  static String usage(CommandSpec spec) {
    List<String> words = new ArrayList<>();
    for (OptionSpec option : spec.options()) {
      if (!option.inherited()) {
        words.add(optional(option, mainName(option) + value(option)));
      }
    }
    spec.positionalParameters().forEach(p -> words.add(optional(p, p.paramLabel())));
    return String.join(" ", words);
  }

  private static String optional(ArgSpec argument, String words) {
    return (argument.required() ? words : "[" + words + "]")
        + (argument.isMultiValue() ? "..." : "");
  }

  /** The first sentence or clause of the description, for the NAME section. */
  private static String summary(CommandSpec spec) {
    String first =
        description(spec)
            .split("\\.(\\s|$)")[0]
            .replaceFirst("^(\\S+ \\S+ \\S+[^:;]*)[:;] .*", "$1");
    return first.substring(0, 1).toLowerCase(Locale.ROOT) + first.substring(1);
  }

  static String description(CommandSpec spec) {
    return text(spec.usageMessage().description());
  }

  /** Joins the description lines, without the examples. */
  static String text(String... lines) {
    return Arrays.stream(lines)
        .filter(line -> !line.startsWith(EXAMPLE))
        .map(CommandPages::formatted)
        .collect(Collectors.joining(" "));
  }

  private static void examples(Roff page, CommandSpec spec) {
    Arrays.stream(spec.usageMessage().description())
        .filter(line -> line.startsWith(EXAMPLE))
        .forEach(line -> page.code(List.of(formatted(line.substring(EXAMPLE.length())))));
  }

  /** picocli treats descriptions as format strings. */
  private static String formatted(String text) {
    return text.replace("%n", "").replace("%%", "%");
  }

  /** Examples as a section of their own. */
  private static List<String> footer(CommandSpec spec) {
    return Arrays.stream(spec.usageMessage().footer())
        .map(CommandPages::formatted)
        .flatMap(line ->
            line.startsWith("Example")
                ? Stream.of("# EXAMPLES", line.replaceFirst("^Examples?: ?", "  "))
                : Stream.of(line))
        .filter(line -> !line.isBlank())
        .toList();
  }
}
