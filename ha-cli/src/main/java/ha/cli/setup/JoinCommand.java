package ha.cli.setup;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.setup.JoiningServer;
import ha.setup.NewNode;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import ha.setup.preflight.HostFacts;
import ha.setup.preflight.SetupCode;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hactl join}. */
@Command(
    name = "join",
    description = {
      "Add this server or witness to a cluster, using the code that hactl init shows on another"
          + " server.",
      "If it is interrupted, run it again."
    })
public final class JoinCommand implements Callable<Integer> {
  /** Precedes the code that a person copies. */
  static final String LABEL = "Code: ";

  private static final String FROM_INPUT = "-";

  private final Context context;

  @Mixin private final SetupOptions options = new SetupOptions();

  @Parameters(
      paramLabel = "CODE",
      arity = "0..1",
      description =
          "The code from hactl init, for scripts. Other local users can see arguments. Without it,"
              + " or with '-', the code is read from standard input.")
  private String code = FROM_INPUT;

  @Option(
      names = "--witness",
      description =
          "Join as the witness, which only votes. Use the code from hactl init --witness.")
  private boolean witness;

  public JoinCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws SetupFailure {
    TerminalDialogue dialogue = new TerminalDialogue(context);
    NewNode machine = options.machine();
    boolean runs = RunningCluster.here(context).isPresent();
    // The checks of the host are slow, and their output would hide a mistyped code.
    String typed = runs ? "" : code(code, context.surroundings().inputIsTerminal(), context::ask);
    if (!runs) {
      JoiningServer.requireWellFormed(typed);
    }
    HostFacts here =
        witness
            ? SetupOptions.lookAtWitness(machine, dialogue)
            : SetupOptions.look(machine, dialogue, true);
    if (runs || here.former().ledger()) {
      throw new SetupFailure(
          SetupCode.ALREADY_A_NODE,
          here.name()
              + " is already a node"
              + here.former().cluster().map(cluster -> " of the cluster " + cluster).orElse(""),
          "run the command on the server that you want to add; to move this server to another"
              + " cluster, first run: apt purge ha");
    }
    SetupQuestions questions = options.questions("hactl join", dialogue);
    JoiningServer server =
        new JoiningServer(questions, machine, here, context.surroundings().clock());
    if (witness) {
      server.joinAsWitness(typed);
    } else {
      server.join(typed);
    }
    dialogue.say("Setup continues on the other server. To see the cluster, run: hactl status");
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
            .replaceFirst("^\\s*(hactl join( --witness)?\\b|" + LABEL + ")", "")
            .strip();
    if (typed.isEmpty()) {
      throw new SetupFailure(
          SetupCode.JOIN_CODE_INVALID,
          "no code was given",
          "run hactl init on the other server, and enter the code it prints");
    }
    return typed;
  }
}
