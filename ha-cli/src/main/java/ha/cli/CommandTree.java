package ha.cli;

import ha.cli.text.Times;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.ResourceId;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.TypeConversionException;

/** Registers only the requested subcommand if possible, to keep startup fast. */
final class CommandTree {
  private static final Set<String> OPTIONS_WITH_VALUE = Set.of("--socket", "-o", "--output");
  private static final Set<String> VERSION = Set.of("--version", "-V");

  private CommandTree() {}

  static void register(CommandLine root, Context context, List<String> arguments) {
    addCommands(root, context, arguments);
    // This must come last, because picocli passes converters only to existing subcommands.
    root.registerConverter(NodeName.class, converter(NodeName::new))
        .registerConverter(ResourceId.class, converter(ResourceId::new))
        .registerConverter(DeviceId.class, converter(DeviceId::new))
        .registerConverter(Duration.class, converter(Times::parse));
  }

  /** Makes picocli show the parser's own error message for an invalid argument. */
  private static <T> ITypeConverter<T> converter(Function<String, T> read) {
    return word -> {
      try {
        return read.apply(word);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(String.valueOf(e.getMessage()));
      }
    };
  }

  private static void addCommands(CommandLine root, Context context, List<String> arguments) {
    String word = commandWord(arguments);
    CommandCatalog builtIn = builtIn();
    for (String name : builtIn.names()) {
      if (name.equals(word) || builtIn.aliases(name).contains(word)) {
        add(root, builtIn, name, context);
        return;
      }
    }
    if (word.isEmpty() && arguments.stream().anyMatch(VERSION::contains)) {
      return;
    }
    builtIn.names().forEach(name -> add(root, builtIn, name, context));
    root.addSubcommand(new HelpCommand());
    root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
    root.getHelpSectionMap()
        .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> byTask(help, builtIn.groups()));
    for (HactlCommand command : ServiceLoader.load(HactlCommand.class)) {
      CommandLine line = new CommandLine(command.create(context));
      line.getCommandSpec().mixinStandardHelpOptions(false); // These options are inherited.
      root.addSubcommand(command.name(), line);
    }
  }

  private static String byTask(CommandLine.Help help, List<CommandCatalog.HelpGroup> groups) {
    Map<String, CommandLine.Help> left = new LinkedHashMap<>(help.subcommands());
    StringBuilder text = new StringBuilder();
    for (CommandCatalog.HelpGroup group : groups) {
      Map<String, CommandLine.Help> listed = new LinkedHashMap<>(left);
      listed
          .values()
          .removeIf(command ->
              !group.equals(groups.getLast())
                  && !group.names().contains(command.commandSpec().name()));
      left.keySet().removeAll(listed.keySet());
      text.append(help.createHeading("%n%s:%n", group.task())).append(help.commandList(listed));
    }
    return text.toString();
  }

  /** Loaded by name, because a ServiceLoader opens every jar, which adds 20 ms to each start. */
  private static CommandCatalog builtIn() {
    try {
      Class<?> catalog = Class.forName("ha.cli.command.BuiltInCommands");
      return (CommandCatalog) catalog.getConstructor().newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the commands are missing", e);
    }
  }

  /** The first argument that is neither an option nor an option's value; empty if there is none. */
  private static String commandWord(List<String> arguments) {
    Iterator<String> rest = arguments.iterator();
    while (rest.hasNext()) {
      String argument = rest.next();
      if (!argument.startsWith("-")) {
        return argument;
      }
      if (OPTIONS_WITH_VALUE.contains(argument) && rest.hasNext()) {
        rest.next();
      }
    }
    return "";
  }

  private static void add(CommandLine root, CommandCatalog builtIn, String name, Context context) {
    root.addSubcommand(
        name, builtIn.create(name, context), builtIn.aliases(name).toArray(String[]::new));
  }
}
