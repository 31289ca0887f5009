package ha.cli.command;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.KeyAcceptance;
import ha.api.NodeKeyList;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.model.NodeName;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hactl key accept}. */
@Command(
    name = "accept",
    description = {
      "Lets a node in that was set up anew, and so has another key of its own.",
      "Whoever has that key is the node from then on: take it from hactl key show on the node"
          + " itself. Needs no quorum."
    })
final class KeyAcceptCommand implements Callable<Integer> {
  private final Context context;

  @Parameters(index = "0", paramLabel = "NODE", description = "The node that was set up anew.")
  private String node = "";

  @Parameters(index = "1", paramLabel = "KEY", description = "Its key: 43 characters.")
  private String key = "";

  KeyAcceptCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Session session = new Session(context);
    NodeName name =
        session.status().nodes().stream()
            .map(known -> known.name())
            .filter(known -> known.value().equals(node))
            .findFirst()
            .orElseThrow(() ->
                new CommandFailure(
                    ApiError.Kind.NOT_FOUND, "no node '" + node + "'", "hactl status"));
    NodeKeyList keys = session.ask(Endpoints.ACCEPT_KEY, new KeyAcceptance(name, key));
    context.show(
        keys,
        page ->
            page.add(
                Line.GOOD,
                keys.node() + " knows " + name + " by this key from now on, and by no other"));
    return ExitCode.OK;
  }
}
