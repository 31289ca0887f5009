package ha.cli.command;

import ha.api.Endpoints;
import ha.api.NodeKeyList;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code hactl key show}. */
@Command(
    name = "show",
    description = {
      "Shows the key with which this node proves its name, and those that it knows the others by.",
      "These are the public halves: no secret."
    })
final class KeyShowCommand implements Callable<Integer> {
  private final Context context;

  KeyShowCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    NodeKeyList keys = new Session(context).ask(Endpoints.NODE_KEYS);
    context.show(
        keys,
        page -> {
          page.add(Line.of(keys.key() + "  " + keys.node() + ", this node"));
          keys.known().forEach((node, key) -> page.add(Line.of(key + "  " + node)));
          if (keys.known().isEmpty()) {
            page.add(Line.of("It knows no other node by its key yet."));
          }
        });
    return ExitCode.OK;
  }
}
