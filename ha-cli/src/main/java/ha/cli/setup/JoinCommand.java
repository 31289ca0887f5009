package ha.cli.setup;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.setup.FutureNode;
import ha.setup.JoiningServer;
import ha.setup.SetupFailure;
import ha.setup.survey.MachineFacts;
import java.util.concurrent.Callable;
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
  private final Context context;

  @Mixin private final SetupOptions options = new SetupOptions();

  @Parameters(paramLabel = "CODE", description = "What hactl init has shown.")
  private String code = "";

  /** For one run. */
  public JoinCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws SetupFailure {
    TerminalDialogue dialogue = new TerminalDialogue(context);
    FutureNode machine = options.machine();
    boolean runs = RunningCluster.here(context).isPresent();
    MachineFacts here = SetupOptions.look(machine, dialogue);
    if (runs || here.former().ledger()) {
      throw new SetupFailure(
          here.name()
              + " is a node already"
              + here.former().cluster().map(cluster -> ", of the cluster " + cluster).orElse(""),
          "type the line on the server that is to be added; to give this one to another cluster,"
              + " first: apt purge ha");
    }
    new JoiningServer(
            options.questions("hactl join", dialogue),
            machine,
            here,
            context.surroundings().clock())
        .join(code);
    dialogue.say("The rest is done there. Look at the cluster from here with: hactl status");
    return ExitCode.OK;
  }
}
