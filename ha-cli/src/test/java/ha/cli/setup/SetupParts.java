package ha.cli.setup;

import ha.cli.Context;
import ha.cli.Session;
import ha.setup.ClusterYaml;
import ha.setup.SetupFailure;
import ha.setup.SetupQuestions;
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
    new TieBreakerSetup(
            context,
            new TerminalDialogue(context),
            new RunningCluster(context, new Session(context)),
            fencing.allowsSoftdog())
        .armWatchdogs();
  }

  public void change(ClusterYaml.YamlEditor editor) throws SetupFailure {
    new RunningCluster(context, new Session(context)).change("test", editor);
  }

  public int finish(int tested, String answers) throws SetupFailure {
    SetupQuestions questions =
        SetupQuestions.answered("hactl init", new TerminalDialogue(context), "answers", answers);
    return new VmProtection(context, questions, Optional.empty()).finish(tested);
  }

  public void checkFencingOf(String server) throws SetupFailure {
    fencing.checkUnchanged(new Session(context).definitions(), server);
  }
}
