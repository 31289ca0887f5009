package ha.cli.command.config;

import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.support.PreviewOptions;
import ha.cli.command.support.RequestOptions;
import ha.cli.text.Line;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.yaml.syntax.YamlEdit.UnsafeEdit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl resource}. */
public record ResourceEditCommands(Context context) {
  public CommandLine group() {
    return CommandGroup.of(
        "resource",
        "Add, change or remove a resource in the configuration.",
        "a subcommand is required: add, set or remove",
        new Add(),
        new Update(),
        new Remove());
  }

  /** Edits the current configuration and applies the result. */
  private abstract class Edit implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the resource.")
    private ResourceId name = new ResourceId("none");

    @Mixin private final RequestOptions options = new RequestOptions();
    @Mixin private final PreviewOptions preview = new PreviewOptions();

    /** For the history, such as "added". */
    private final String verb;

    Edit(String verb) {
      this.verb = verb;
    }

    /** Returns true if the change always needs a confirmation. */
    abstract boolean change(ResourceEdits edits, String resource) throws UnsafeEdit;

    @Override
    public final Integer call() {
      return new ResourceEditor(context, options, preview)
          .run(verb, name, edits -> change(edits, name.value()), () -> {});
    }
  }

  /** Parses KEY=VALUE arguments and keeps their order. */
  private static Map<String, String> assignments(List<String> arguments) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String argument : arguments) {
      int equals = argument.indexOf('=');
      if (equals <= 0) {
        throw invalid(
            "expected KEY=VALUE, but got '" + argument + "'",
            "use a form such as address=10.0.0.101, without spaces around the equals sign");
      }
      String key = argument.substring(0, equals);
      if (values.put(key, argument.substring(equals + 1)) != null) {
        throw givenTwice(key);
      }
    }
    return values;
  }

  private static CommandFailure givenTwice(String key) {
    return invalid("'" + key + "' is given more than once", "give each key only once");
  }

  private static CommandFailure invalid(String message, String advice) {
    return new CommandFailure(RequestError.INVALID_ARGUMENT, message, Fix.advice(advice));
  }

  @Command(
      name = "add",
      description = {
        "Add a resource. Shows the diff and the planned actions, then starts the resource.",
        "The members of a group run on the same node and start in the order in which you add them."
      },
      footer = {
        "%nExample: a virtual IP and a systemd unit that fail over together",
        "  hactl resource add vip ip address=10.0.0.101 prefix=24 --group shop",
        "  hactl resource add app systemd:app --group shop"
      })
  private final class Add extends Edit {
    @Parameters(
        index = "1",
        paramLabel = "AGENT",
        description =
            "Agent, such as ip, systemd:nginx or ocf:heartbeat:pgsql. See hactl agents list.")
    private String agent = "";

    @Parameters(
        index = "2..*",
        paramLabel = "PARAMETER=VALUE",
        description = "Parameters of the agent. See hactl agents show AGENT.")
    private List<String> parameters = new ArrayList<>();

    @Option(
        names = "--group",
        paramLabel = "GROUP",
        description =
            "Add the resource at the end of this group. The group is created if it does not exist.")
    private @Nullable ResourceId group;

    @Option(
        names = "--option",
        paramLabel = "KEY=VALUE",
        description = "Set a resource option, such as target-role=stopped. Can be repeated.")
    private List<String> resourceOptions = new ArrayList<>();

    Add() {
      super("added");
    }

    @Override
    boolean change(ResourceEdits edits, String resource) throws UnsafeEdit {
      if (agent.contains("=")) {
        throw invalid(
            "the agent name is missing before '" + agent + "'",
            "name the agent first, as in: hactl resource add vip ip address=10.0.0.101");
      }
      Map<String, Object> definition = new LinkedHashMap<>(Map.of("agent", agent));
      if (!parameters.isEmpty()) {
        definition.put("with", assignments(parameters));
      }
      for (Map.Entry<String, String> option : assignments(resourceOptions).entrySet()) {
        if (definition.put(option.getKey(), option.getValue()) != null) {
          throw givenTwice(option.getKey());
        }
      }
      edits.add(resource, Optional.ofNullable(group).map(ResourceId::value), definition);
      return false;
    }
  }

  @Command(
      name = "set",
      description = {
        "Change the parameters or options of a resource. Asks for confirmation if the change"
            + " interrupts a service.",
        "For nested settings, such as 'operations', use 'hactl config edit'."
      },
      footer = {
        "%nExamples:",
        "  hactl resource set vip address=10.0.0.102",
        "  hactl resource set app --option migration-threshold=5",
        "  hactl resource set app --unset migration-threshold"
      })
  private final class Update extends Edit {
    @Parameters(
        index = "1..*",
        paramLabel = "PARAMETER=VALUE",
        description = "The agent parameters to set.")
    private List<String> parameters = new ArrayList<>();

    @Option(
        names = "--option",
        paramLabel = "KEY=VALUE",
        description = "Set a resource option, such as stickiness=100. Can be repeated.")
    private List<String> resourceOptions = new ArrayList<>();

    @Option(
        names = "--unset",
        paramLabel = "KEY",
        description = "Remove a parameter or option, so that its default applies. Can be repeated.")
    private List<String> unset = new ArrayList<>();

    Update() {
      super("changed");
    }

    @Override
    boolean change(ResourceEdits edits, String resource) throws UnsafeEdit {
      if (parameters.isEmpty() && resourceOptions.isEmpty() && unset.isEmpty()) {
        throw invalid(
            "no change was given", "add PARAMETER=VALUE, --option KEY=VALUE or --unset KEY");
      }
      Map<String, String> newParameters = assignments(parameters);
      Map<String, String> newOptions = assignments(resourceOptions);
      for (Map.Entry<String, String> parameter : newParameters.entrySet()) {
        edits.setParameter(resource, parameter.getKey(), parameter.getValue());
      }
      for (Map.Entry<String, String> option : newOptions.entrySet()) {
        edits.setOption(resource, option.getKey(), option.getValue());
      }
      for (String key : unset) {
        if (newParameters.containsKey(key) || newOptions.containsKey(key)) {
          throw givenTwice(key);
        }
        edits.unset(resource, key);
      }
      if (!edits.removedVms().isEmpty() && !context.json()) {
        String warning =
            "This moves "
                + resource
                + " from the section 'vms' to 'resources', where it gets no live or pending"
                + " changes. To avoid that, use hactl vm set.";
        context.print(context.page().add(Line.WARNING, warning));
      }
      return false;
    }
  }

  @Command(
      name = "remove",
      description = {
        "Stop a resource and remove it from the configuration. Asks for confirmation first.",
        "The resource is also removed from all constraints and tags. Removing a group also removes"
            + " its members. Removing the last member of a group also removes the group. No data is"
            + " deleted."
      })
  private final class Remove extends Edit {
    Remove() {
      super("removed");
    }

    @Override
    boolean change(ResourceEdits edits, String resource) throws UnsafeEdit {
      if (edits.remove(resource) && !context.json()) {
        String warning =
            "This also removes "
                + resource
                + " from constraints or tags. Resources that depend on it may keep running without"
                + " it.";
        context.print(context.page().add(Line.WARNING, warning));
      }
      return true;
    }
  }
}
