package ha.cli.setup;

import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.setup.VmProtection.FailedFenceTest;
import ha.setup.ClusterYaml;
import ha.setup.NasTieBreaker;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Runs the parts of {@code hactl init} that follow the join, which needs two real hosts. */
public final class SetupParts {
  private final FencingOptions fencing = new FencingOptions();
  private final Context context;

  public SetupParts(Context context, String... options) {
    this.context = context;
    new CommandLine(fencing).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(options);
  }

  public void armWatchdogs() throws SetupFailure {
    tieBreaker().armWatchdogs();
  }

  public void useNas(NasTieBreaker nas) throws SetupFailure {
    tieBreaker().useNas(nas);
  }

  private TieBreakerSetup tieBreaker() {
    return new TieBreakerSetup(
        context,
        new TerminalDialogue(context),
        new RunningCluster(context, new Session(context)),
        fencing.allowsSoftdog());
  }

  public void printCommand(String text) {
    new TerminalDialogue(context).command(text);
  }

  public void change(ClusterYaml.YamlEditor editor) throws SetupFailure {
    new RunningCluster(context, new Session(context)).change("test", editor);
  }

  public int finish(Optional<String> failedServer, String answers) throws SetupFailure {
    SetupQuestions questions =
        SetupQuestions.answered("hactl init", new TerminalDialogue(context), "answers", answers);
    return new VmProtection(context, questions, Optional.empty())
        .finish(failedServer.map(server -> new FailedFenceTest(server, ExitCode.FAILED)));
  }

  /** Tests the server that runs the setup. */
  public void testFencingOf(String here, String answers) throws SetupFailure {
    new SetupFenceTest(
            context,
            SetupQuestions.answered(
                "hactl init", new TerminalDialogue(context), "answers", answers))
        .afterExit(here);
  }

  public boolean testsFencingInUse(String answers) throws SetupFailure {
    return new SetupFenceTest(
            context,
            SetupQuestions.answered(
                "hactl init", new TerminalDialogue(context), "answers", answers))
        .isAcceptedInUse(List.of());
  }

  public void checkFencingOf(String server) throws SetupFailure {
    fencing.checkUnchanged(new Session(context).definitions(), server);
  }
}
