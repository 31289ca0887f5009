package ha.cli.command.control;
import ha.cli.command.support.WithoutOption;
import ha.cli.command.support.CommandGroup;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.KeyAcceptance;
import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.api.NodeKeyList;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.model.NodeName;
import ha.model.Phrases;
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
        "The cluster's key, and those with which the nodes prove their names.",
        "say show, accept or renew",
        new Show(),
        new Accept(),
        new Renew());
  }

  /** {@code hactl key show}. */
  @Command(
      name = "show",
      description = {
        "Shows the key with which this node proves its name, and those that it knows the others"
            + " by.",
        "These are the public halves: no secret."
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
              page.add(Line.of("It knows no other node by its key yet."));
            }
          });
      return ExitCode.OK;
    }
  }

  /** {@code hactl key accept}. */
  @Command(
      name = "accept",
      description = {
        "Lets a node in that was set up anew, and so has another key of its own.",
        "Whoever has that key is the node from then on: take it from hactl key show on the node"
            + " itself. Needs no quorum."
      })
  private final class Accept implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NODE", description = "The node that was set up anew.")
    private String node = "";

    @Parameters(index = "1", paramLabel = "KEY", description = "Its key: 43 characters.")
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

  /** {@code hactl key renew}. */
  @Command(
      name = "renew",
      description = {
        "Gives all nodes another key, with which they encrypt what they say to each other.",
        "Nothing is restarted. If it is broken off, the cluster goes on, and the same command"
            + " finishes it."
      })
  private final class Renew implements Callable<Integer> {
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
                Line.of("the cluster has another key; its nodes accept no other: ")
                    .plus(Phrases.list(renewed.nodes())));
            for (NodeName node : renewed.without()) {
              page.add(
                  Line.WARNING,
                  Line.of(
                          node
                              + " has the old key, and the others do not hear it: before had starts"
                              + " there,")
                      .plus(" copy /etc/had/key to it from another node"));
            }
          });
      return ExitCode.OK;
    }
  }
}
