package ha.daemon.alert;

import ha.agents.RunAs;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.Durations;
import ha.model.secret.SecretMasking;
import ha.model.system.FileOwner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Runs programs as an unprivileged user. A non-root daemon runs them as its own user. */
record UserPrograms(String user, Commands commands) {

  /**
   * Runs a program and waits for it.
   *
   * @param name the main program, which must exist
   * @param variables additional environment variables; those with secret names are masked in errors
   * @return the program's output
   */
  String run(
      String name, List<String> arguments, SortedMap<String, String> variables, Duration timeout)
      throws DeliveryException, InterruptedException {
    if (Tools.find(name).isEmpty()) {
      throw DeliveryException.unreached(name + " does not exist or is not executable");
    }
    boolean root = isRoot();
    return switch (outcome(arguments, variables, timeout)) {
      case CommandOutcome.Exited e when e.code() == 0 -> e.output();
      case CommandOutcome.Exited e ->
          throw DeliveryException.refused(
              name
                  + (root ? ", run as " + user + "," : "")
                  + " exited with code "
                  + e.code()
                  + Tools.said(masked(e.output(), variables)));
      case CommandOutcome.Signalled e ->
          throw DeliveryException.refused(name + " was killed by signal " + e.signal());
      case CommandOutcome.Expired _ ->
          throw DeliveryException.unreached(name + " timed out after " + Durations.text(timeout));
      case CommandOutcome.NotStarted e -> throw DeliveryException.unreached(e.reason());
    };
  }

  /** Like {@link #run}, but a failure of the program is a result. */
  CommandOutcome outcome(
      List<String> arguments, SortedMap<String, String> variables, Duration timeout)
      throws DeliveryException, InterruptedException {
    RunAs other = new RunAs(user, Optional.empty());
    boolean root = isRoot();
    SortedMap<String, String> environment = Tools.environment();
    environment.putAll(root ? other.environment() : Map.of());
    environment.putAll(variables);
    Command command =
        new Command(
            root ? other.arguments(arguments) : arguments,
            environment,
            Optional.of(Path.of("/")),
            true);
    return commands.run(command, MonoClock.SYSTEM.now().plus(timeout));
  }

  private static boolean isRoot() throws DeliveryException {
    try {
      return FileOwner.processUser() == 0;
    } catch (IOException e) {
      throw DeliveryException.unreached(
          "cannot determine the user of the daemon: " + e.getMessage());
    }
  }

  /** Treats URLs as secret, because the webhook URLs of chat systems contain credentials. */
  static boolean mayHoldKey(String value) {
    return value.contains("://");
  }

  private static String masked(String output, SortedMap<String, String> variables) {
    SecretMasking masking = new SecretMasking();
    variables.forEach((name, value) -> {
      masking.learn(name, value);
      if (mayHoldKey(value)) {
        masking.addIfLong(value);
      }
    });
    return masking.maskedMessage(output);
  }
}
