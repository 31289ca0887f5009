package ha.cli.situation;

import ha.cli.CommandFailure;
import ha.model.ClosestName;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.Score;
import ha.policy.whatif.Injection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options that inject simulated events. */
final class InjectionOptions {
  private static final Pattern FAILURE =
      Pattern.compile(
          "(?<resource>.+):(?<op>[A-Za-z_-]+)(/(?<every>\\w+))?@(?<node>[^@=]+)=(?<rc>\\d{1,3})");
  private static final Pattern ATTRIBUTE =
      Pattern.compile("(?<node>[^:=]+):(?<name>[^=]+)=(?<value>.*)");
  private static final Pattern SCORE =
      Pattern.compile("(?<resource>[^@=]+)@(?<node>[^@=]+)=(?<score>.+)");
  private static final List<String> OPERATIONS =
      List.of(
          "start", "stop", "monitor", "promote", "demote", "migrate_to", "migrate_from", "reload");
  private static final List<String> TICKET_STATES = List.of("granted", "revoked", "standby");

  private final OptionSpec down = several("--node-down", "NODE", "Simulate a crash of this node.");
  private final OptionSpec up = several("--node-up", "NODE", "Simulate that this node is online.");
  private final OptionSpec standby =
      several("--standby", "NODE", "Simulate that this node is on standby.");
  private final OptionSpec failures =
      several(
          "--fail",
          "RESOURCE:OP@NODE=RC",
          "Simulate an operation that exits with this code, such as web:monitor@alice=1.",
          "To select one of several monitors, add the interval: web:monitor/30s@alice=7.");
  private final OptionSpec quorum =
      OptionSpec.builder("--quorum")
          .type(String.class)
          .paramLabel("yes|no")
          .description("Simulate that the cluster has quorum (yes) or has no quorum (no).")
          .build();
  private final OptionSpec tickets =
      several(
          "--ticket",
          "TICKET=STATE",
          "Simulate the state of a ticket: granted, revoked or standby.");

  private final OptionSpec attributes =
      several(
          "--attribute",
          "NODE:NAME=VALUE",
          "Simulate a node attribute, such as alice:connectivity=0.");
  private final OptionSpec scores =
      several(
          "--score",
          "RESOURCE@NODE=N",
          "Simulate the promotion score of a resource on a node, such as disk@bob=-INFINITY.");

  private static OptionSpec several(String name, String label, String... description) {
    return OptionSpec.builder(name)
        .type(List.class)
        .auxiliaryTypes(String.class)
        .paramLabel(label)
        .description(description)
        .build();
  }

  void addTo(CommandSpec spec) {
    spec.addOption(down)
        .addOption(up)
        .addOption(standby)
        .addOption(failures)
        .addOption(quorum)
        .addOption(tickets)
        .addOption(attributes)
        .addOption(scores);
  }

  /**
   * The simulated events, with node events first.
   *
   * @throws CommandFailure if an option is invalid
   */
  List<Injection> parsed() {
    List<Injection> injections = new ArrayList<>();
    values(up).forEach(name -> injections.add(new Injection.NodeUp(node("--node-up", name))));
    values(down).forEach(name -> injections.add(new Injection.NodeDown(node("--node-down", name))));
    values(standby).forEach(name -> injections.add(new Injection.Standby(node("--standby", name))));
    String held = quorum.getValue();
    if (held != null) {
      injections.add(new Injection.Quorum(yes(held)));
    }
    values(tickets).forEach(text -> injections.add(ticket(text)));
    values(attributes).forEach(text -> injections.add(attribute(text)));
    values(scores).forEach(text -> injections.add(score(text)));
    values(failures).forEach(text -> injections.add(failure(text)));
    return injections;
  }

  private static List<String> values(OptionSpec option) {
    List<String> values = option.getValue();
    return values == null ? List.of() : values;
  }

  private static boolean yes(String text) {
    return switch (text) {
      case "yes", "true" -> true;
      case "no", "false" -> false;
      default ->
          throw SituationOptions.wrong("invalid value for --quorum: '" + text + "'", "yes or no");
    };
  }

  private static NodeName node(String option, String name) {
    return named(option, name, NodeName::new);
  }

  private static <T> T named(String option, String name, Function<String, T> make) {
    try {
      return make.apply(name);
    } catch (IllegalArgumentException e) {
      throw SituationOptions.wrong(option + ": " + e.getMessage(), "");
    }
  }

  private static Injection ticket(String text) {
    int equals = text.lastIndexOf('=');
    String state = equals < 0 ? "" : text.substring(equals + 1);
    if (equals < 1 || !TICKET_STATES.contains(state)) {
      String expected = "TICKET=granted, TICKET=revoked or TICKET=standby";
      throw SituationOptions.wrong(
          "invalid value for --ticket: '" + text + "'",
          ClosestName.to(state, TICKET_STATES)
              .filter(near -> equals > 0)
              .map(near -> expected + "; perhaps " + text.substring(0, equals + 1) + near)
              .orElse(expected));
    }
    return new Injection.Ticket(
        text.substring(0, equals), Injection.Ticket.State.valueOf(state.toUpperCase(Locale.ROOT)));
  }

  private static Injection attribute(String text) {
    Matcher parts = ATTRIBUTE.matcher(text);
    if (!parts.matches()) {
      throw SituationOptions.wrong(
          "invalid value for --attribute: '" + text + "'",
          "NODE:NAME=VALUE, as in alice:connectivity=0");
    }
    return new Injection.Attribute(
        node("--attribute", parts.group("node")), parts.group("name"), parts.group("value"));
  }

  private static Injection score(String text) {
    Matcher parts = SCORE.matcher(text);
    if (!parts.matches()) {
      throw SituationOptions.wrong(
          "invalid value for --score: '" + text + "'", "RESOURCE@NODE=SCORE, as in disk@bob=100");
    }
    return new Injection.Suitable(
        named("--score", parts.group("resource"), ResourceId::new),
        node("--score", parts.group("node")),
        named("--score", parts.group("score"), Score::parse));
  }

  private static Injection failure(String text) {
    Matcher parts = FAILURE.matcher(text);
    if (!parts.matches()) {
      throw SituationOptions.wrong(
          "invalid value for --fail: '" + text + "'",
          "RESOURCE:OPERATION@NODE=EXITCODE, as in web:monitor@alice=1");
    }
    int exitCode = Integer.parseInt(parts.group("rc"));
    if (exitCode > 255) {
      throw SituationOptions.wrong(
          "--fail: there is no exit code " + exitCode, "0 (success) to 255");
    }
    String operation = parts.group("op");
    if (!OPERATIONS.contains(operation)) {
      throw SituationOptions.wrong(
          "--fail: there is no operation '" + operation + "'",
          Phrases.perhaps(operation, OPERATIONS));
    }
    return new Injection.Result(
        named("--fail", parts.group("resource"), ResourceId::new),
        operation,
        Optional.ofNullable(parts.group("every")).map(InjectionOptions::interval),
        node("--fail", parts.group("node")),
        exitCode);
  }

  private static Duration interval(String text) {
    return Durations.read(text)
        .orElseThrow(() ->
            SituationOptions.wrong(
                "--fail: '" + text + "' is not a valid interval",
                "a number and a unit, as in web:monitor/30s@alice=1"));
  }
}
