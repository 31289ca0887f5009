package ha.cli.setup;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.setup.FutureNode;
import ha.setup.JoiningServer;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.preflight.HostFacts;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl join}. */
@Command(
    name = "join",
    description = {
      "Makes this server a node of a cluster, with the code that hactl init shows on another.",
      "May be repeated after it was broken off."
    })
public final class JoinCommand implements Callable<Integer> {
  private static final String FROM_INPUT = "-";

  private final Context context;

  @Mixin private final SetupOptions options = new SetupOptions();

  @Parameters(
      paramLabel = "CODE",
      arity = "0..1",
      description =
          "The code from hactl init. Omit it, or write -, to read it from standard input: other"
              + " local users can see arguments.")
  private String code = FROM_INPUT;

  /** For one run. */
  public JoinCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws SetupFailure {
    TerminalDialogue dialogue = new TerminalDialogue(context);
    FutureNode machine = options.machine();
    boolean runs = RunningCluster.here(context).isPresent();
    HostFacts here = SetupOptions.look(machine, dialogue);
    if (runs || here.former().ledger()) {
      throw new SetupFailure(
          here.name()
              + " is a node already"
              + here.former().cluster().map(cluster -> ", of the cluster " + cluster).orElse(""),
          "type the line on the server that is to be added; to give this one to another cluster,"
              + " first: apt purge ha");
    }
    SetupQuestions questions = options.questions("hactl join", dialogue);
    new JoiningServer(questions, machine, here, context.surroundings().clock())
        .join(code(code, context.surroundings().inputIsTerminal(), context::ask));
    dialogue.say("The rest is done there. Look at the cluster from here with: hactl status");
    return ExitCode.OK;
  }

  /**
   * The input may also be the whole line that {@code hactl init} prints, because users paste it.
   */
  static String code(String argument, boolean terminal, UnaryOperator<String> readLine)
      throws SetupFailure {
    if (!argument.equals(FROM_INPUT)) {
      return argument;
    }
    String typed =
        readLine
            .apply(terminal ? "Code from hactl init: " : "")
            .replaceFirst("^hactl join\\b", "")
            .strip();
    if (typed.isEmpty()) {
      throw new SetupFailure(
          "no code was given", "run hactl init on the other server, and enter the code it prints");
    }
    return typed;
  }
}
