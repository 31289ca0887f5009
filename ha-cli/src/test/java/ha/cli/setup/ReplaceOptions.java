package ha.cli.setup;

import ha.cli.Context;
import ha.cli.Session;
import ha.model.NodeName;
import ha.setup.SetupFailure;
import java.util.Optional;
import picocli.CommandLine;

/** Runs the replacement of {@code hactl init} without the join, which needs two real hosts. */
public final class ReplaceOptions {
  private final ServerReplacement replacement = new ServerReplacement();
  private final Context context;

  public ReplaceOptions(Context context, String... options) {
    this.context = context;
    new CommandLine(replacement)
        .registerConverter(NodeName.class, NodeName::new)
        .parseArgs(options);
  }

  public boolean prepare() throws SetupFailure {
    return replacement.prepare(context, true);
  }

  public String commandForNewCode() {
    return replacement.command();
  }

  /** The server that needs no join code. */
  public Optional<String> joined() {
    return replacement.joined(new Session(context));
  }

  public int replicate(String joined) {
    return replacement.replicate(context, new TerminalDialogue(context), joined);
  }
}
