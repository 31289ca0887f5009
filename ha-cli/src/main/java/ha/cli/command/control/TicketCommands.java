package ha.cli.command.control;

import ha.api.ClusterStatus;
import ha.api.Order.TicketOrder;
import ha.api.RequestError;
import ha.cli.CommandFailure;
import ha.cli.Context;
import ha.cli.command.support.CommandGroup;
import ha.cli.command.support.RequestOptions;
import ha.cli.command.support.RequestRunner;
import ha.cli.command.support.UntilOption;
import ha.cli.command.support.Verdict;
import ha.cli.status.StatusLookup;
import ha.model.ResourceId;
import ha.model.Role;
import ha.model.definition.Constraint;
import ha.model.definition.Constraint.ResourceSet;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code hactl ticket grant}, {@code standby} and {@code revoke}. */
@Command
public final class TicketCommands implements Callable<Integer> {
  private final Context context;
  private final TicketOrder.State state;

  @Mixin private final RequestOptions options = new RequestOptions();

  @Parameters(
      paramLabel = "TICKET",
      description = "Name of the ticket, as used in the constraints.")
  private String ticket = "";

  @Mixin private final UntilOption until = new UntilOption();

  private TicketCommands(Context context, TicketOrder.State state) {
    this.context = context;
    this.state = state;
  }

  /** {@code hactl ticket}, with one command for each state. */
  public static CommandLine group(Context context) {
    return CommandGroup.of(
        "ticket",
        "Grant or revoke tickets, which allow this site to run certain resources.",
        "a subcommand is required: grant, standby or revoke",
        Stream.of(TicketOrder.State.values())
            .map(state -> new TicketCommands(context, state).line())
            .toArray());
  }

  private CommandLine line() {
    CommandLine line = new CommandLine(this);
    line.getCommandSpec()
        .name(
            switch (state) {
              case GRANTED -> "grant";
              case STANDBY -> "standby";
              case REVOKED -> "revoke";
            })
        .usageMessage()
        .description(
            switch (state) {
              case GRANTED -> "Grant a ticket to this site. Make sure that no other site has it.";
              case STANDBY ->
                  "Cleanly stop or demote the resources that need a ticket, without revoking the"
                      + " ticket.";
              case REVOKED ->
                  "Revoke a ticket. The 'loss-policy' setting decides what happens to the"
                      + " resources.";
            });
    return line;
  }

  @Override
  public Integer call() {
    if (state == TicketOrder.State.REVOKED && until.isGiven()) {
      throw new CommandFailure(
          RequestError.INVALID_ARGUMENT,
          "--until limits how long a ticket is granted, so this option cannot be used with"
              + " 'revoke'",
          Fix.hactl("ticket", "revoke", ticket),
          Fix.hactl("ticket", "grant", ticket, "--until", "TIME"));
    }
    TicketOrder order = new TicketOrder(ticket, state, until.moment(context), options.reason());
    RequestRunner runner = new RequestRunner(context, options);
    String now = "ticket " + ticket + ": " + word();
    if (state == TicketOrder.State.GRANTED) {
      return runner.run(order, Verdict.settled(now));
    }
    List<ResourceSet> needing =
        runner.session().definitions().constraints().stream()
            .filter(c -> c instanceof Constraint.Ticket t && t.ticket().equals(ticket))
            .flatMap(c -> ((Constraint.Ticket) c).resources().stream())
            .toList();
    return runner.runDisruptive(
        order,
        state == TicketOrder.State.REVOKED
            ? "Revoke the ticket " + ticket + "?"
            : "Put the ticket " + ticket + " on standby?",
        status -> {
          List<String> left = needing.stream().flatMap(set -> active(status, set)).toList();
          return left.isEmpty()
              ? new Verdict(true, now)
              : new Verdict(
                  false,
                  now + ", but these resources are still active: " + String.join(", ", left));
        });
  }

  /** The resources that still use the ticket. The user must know before granting it elsewhere. */
  private static Stream<String> active(ClusterStatus status, ResourceSet set) {
    boolean promoted = set.role().equals(Optional.of(Role.PROMOTED));
    return set.members().stream()
        .filter(member ->
            StatusLookup.resource(status, member)
                .map(StatusLookup::instances)
                .orElse(List.of())
                .stream()
                .anyMatch(i ->
                    switch (i.state()) {
                      case STOPPED -> false;
                      case STARTED, UNPROMOTED -> !promoted;
                      case PROMOTED, FAILED, UNKNOWN -> true;
                    }))
        .map(ResourceId::value);
  }

  private String word() {
    return switch (state) {
      case GRANTED -> "granted to this site";
      case STANDBY -> "on standby";
      case REVOKED -> "revoked";
    };
  }
}
