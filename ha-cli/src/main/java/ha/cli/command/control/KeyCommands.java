package ha.cli.command.control;

import ha.api.Endpoints;
import ha.api.KeyAcceptance;
import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.api.NodeKeyList;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.support.WithoutOption;
import ha.cli.text.Line;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.message.Fix;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl key}. */
public record KeyCommands(Context context) {
  public CommandLine group() {
    return CommandGroup.of(
        "key",
        "Manage the cluster key and the node keys.",
        "a subcommand is required: show, accept or rotate",
        new Show(),
        new Accept(),
        new Rotate());
  }

  /** {@code hactl key show}. */
  @Command(
      name = "show",
      description = {
        "Show the public key of this node and the keys that it has accepted for the other nodes.",
        "Public keys are not secret."
      })
  private final class Show implements Callable<Integer> {
    @Override
    public Integer call() {
      NodeKeyList keys = new Session(context).ask(Endpoints.NODE_KEYS);
      context.show(
          keys,
          page -> {
            page.add(Line.of(keys.key() + "  " + keys.node() + ", this node"));
            keys.known().forEach((node, key) -> page.add(Line.of(key + "  " + node)));
            if (keys.known().isEmpty()) {
              page.add(Line.of("This node has not accepted the key of any other node yet."));
            }
          });
      return ExitCode.OK;
    }
  }

  /** {@code hactl key accept}. */
  @Command(
      name = "accept",
      description = {
        "Accept the new key of a reinstalled node.",
        "Any server with that key can then act as the node, so copy the key from the output of"
            + " 'hactl key show' on the node itself. Works without quorum."
      })
  private final class Accept implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NODE", description = "The reinstalled node.")
    private String node = "";

    @Parameters(
        index = "1",
        paramLabel = "KEY",
        description = "The node's public key (43 characters).")
    private String key = "";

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
                      RequestError.NO_SUCH_NODE,
                      "there is no node '" + node + "'",
                      Fix.hactl("status")));
      NodeKeyList keys = session.ask(Endpoints.ACCEPT_KEY, new KeyAcceptance(name, key));
      context.show(
          keys,
          page -> page.add(Line.GOOD, keys.node() + " now accepts only this key for " + name));
      return ExitCode.OK;
    }
  }

  /** {@code hactl key rotate}. */
  @Command(
      name = "rotate",
      description = {
        "Replace the cluster key, which encrypts the traffic between the nodes.",
        "Nothing is restarted. If the rotation is interrupted, the cluster keeps running; run the"
            + " command again to finish it."
      })
  private final class Rotate implements Callable<Integer> {
    @Mixin private final WithoutOption without = new WithoutOption();

    @Override
    public Integer call() {
      KeyRenewed renewed =
          new Session(context).ask(Endpoints.RENEW_KEY, new KeyRenewal(without.nodes()));
      context.show(
          renewed,
          page -> {
            page.add(
                Line.GOOD,
                Line.of("rotated the cluster key; these nodes accept only the new key: ")
                    .plus(Phrases.list(renewed.nodes())));
            for (NodeName node : renewed.without()) {
              page.add(
                  Line.WARNING,
                  Line.of(
                          node
                              + " still has the old key and cannot rejoin. Before you start the"
                              + " daemon on that node,")
                      .plus(" copy /etc/had/key from another node to that node"));
            }
          });
      return ExitCode.OK;
    }
  }
}
