package ha.agents;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.agents.command.MonoClock;
import ha.model.Durations;
import ha.model.FixedMap;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.definition.AgentRef;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The input for one operation of an agent.
 *
 * @param resource the instance, such as {@code disk:0}
 * @param interval the interval of a recurring operation, otherwise zero
 * @param parameters the configured parameters, with rules evaluated; may contain secrets
 * @param environment additional variables from the plan, such as notify lists
 * @param timeout the total time allowed
 * @param deadline the time by which the agent must return
 * @param term the term of the leader that requested the operation, as a fencing token
 * @param migrationSource the source node of migrate_to and migrate_from
 * @param migrationTarget the target node of migrate_to and migrate_from
 * @param attributes receives the node attributes that the agent sets
 * @param commands runs programs, and kills them and their children at the deadline
 */
public record AgentCall(
    ResourceId resource,
    AgentRef agent,
    Operation operation,
    Duration interval,
    SortedMap<String, String> parameters,
    SortedMap<String, String> environment,
    Duration timeout,
    MonoTime deadline,
    Term term,
    NodeName node,
    Optional<NodeName> migrationSource,
    Optional<NodeName> migrationTarget,
    AttributeSink attributes,
    Commands commands,
    MonoClock clock) {
  public AgentCall {
    parameters = FixedMap.copyOf(parameters);
    environment = FixedMap.copyOf(environment);
  }

  /** A parameter's value. */
  public Optional<String> parameter(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  /** Time left; zero once the deadline has passed. */
  public Duration remaining() {
    Duration left = deadline.since(clock.now());
    return left.isNegative() ? Duration.ZERO : left;
  }

  /** The timeout divided by {@code parts}, but no more than {@code most}. */
  public Duration share(int parts, Duration most) {
    Duration share = timeout.dividedBy(parts);
    return Durations.min(share, most);
  }

  /** Sleeps between two polls. Returns false immediately if too little time remains. */
  public boolean pause(Duration moment) throws InterruptedException {
    if (remaining().compareTo(moment) <= 0) {
      return false;
    }
    clock.sleep(moment);
    return true;
  }

  /** Runs a program until this call's deadline. */
  public CommandOutcome run(Command command) throws InterruptedException {
    return commands.run(command, deadline);
  }

  /** A copy with a different operation. */
  public AgentCall asking(Operation other) {
    return copy(other, parameters, deadline, term, commands);
  }

  /** A copy with different parameters. */
  public AgentCall given(SortedMap<String, String> others) {
    return copy(operation, others, deadline, term, commands);
  }

  /** A copy whose timeout starts again at {@code now}. */
  public AgentCall from(MonoTime now) {
    return copy(operation, parameters, now.plus(timeout), term, commands);
  }

  /** A copy with a different term. */
  public AgentCall in(Term other) {
    return copy(operation, parameters, deadline, other, commands);
  }

  /** A copy with a different command runner. */
  public AgentCall through(Commands other) {
    return copy(operation, parameters, deadline, term, other);
  }

  private AgentCall copy(
      Operation nowOperation,
      SortedMap<String, String> nowParameters,
      MonoTime nowDeadline,
      Term nowTerm,
      Commands nowCommands) {
    return new AgentCall(
        resource,
        agent,
        nowOperation,
        interval,
        nowParameters,
        environment,
        timeout,
        nowDeadline,
        nowTerm,
        node,
        migrationSource,
        migrationTarget,
        attributes,
        nowCommands,
        clock);
  }

  /** Omits the parameter values, which may be secret. */
  @Override
  public String toString() {
    return operation.wireName() + " of " + resource + " (" + agent + ") in term " + term;
  }
}
