package ha.cli.command;

import ha.api.Endpoints;
import ha.api.KeyRenewal;
import ha.api.KeyRenewed;
import ha.cli.Context;
import ha.cli.ExitCode;
import ha.cli.Session;
import ha.cli.text.Line;
import ha.cli.text.Phrases;
import ha.model.NodeName;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code hactl key renew}. */
@Command(
    name = "renew",
    description = {
      "Gives all nodes another key, with which they encrypt what they say to each other.",
      "Nothing is restarted. If it is broken off, the cluster goes on, and the same command"
          + " finishes it."
    })
final class KeyRenewCommand implements Callable<Integer> {
  private final Context context;

  @Mixin private final WithoutOption without = new WithoutOption();

  KeyRenewCommand(Context context) {
    this.context = context;
  }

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
