package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.TimedOut;
import ha.agents.ToolRun;
import ha.agents.xen.Domain.State;
import ha.agents.xen.Helpers.Helper;
import ha.agents.xen.Hypervisor.Seen;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Destroys what is there of a domain, until the hypervisor has nothing of it any more: what has
 * lost its name may still have requests under way to its disks.
 */
final class Clearing {
  private static final Duration POLL = Duration.ofMillis(500);

  /** Of the time, the last part, in which helpers are killed that were asked to end. */
  private static final int KILL_SHARE = 8;

  private final AgentCall call;
  private final Hypervisor xen;
  private final Identity identity;
  private final Function<List<Domain>, List<Helper>> helpers;

  /**
   * @param helpers that are left though the domain is not among those given
   */
  Clearing(
      AgentCall call,
      Hypervisor xen,
      Identity identity,
      Function<List<Domain>, List<Helper>> helpers) {
    this.call = call;
    this.xen = xen;
    this.identity = identity;
    this.helpers = helpers;
  }

  /** What is left of it when the time is over; empty if nothing is. */
  Optional<AgentResult> run() throws InterruptedException {
    ToolRun tools = new ToolRun(call);
    String problem = "";
    while (true) {
      Seen look = xen.look();
      if (!(look instanceof Seen.Domains seen)) {
        return Optional.of(look.problem());
      }
      List<Domain> left = seen.all().stream().filter(identity::isOurs).toList();
      if (left.isEmpty()) {
        List<Helper> helping = helpers.apply(seen.all());
        if (helping.isEmpty()) {
          return Optional.empty();
        }
        helping.forEach(this::end);
        if (!tools.pause(POLL)) {
          return Optional.of(new TimedOut(helping.getFirst().why()));
        }
        continue;
      }
      if (!problem.isEmpty() && !tools.pause(POLL)) {
        return Optional.of(
            new TimedOut(left.getFirst().sentence() + " is still there: " + problem));
      }
      problem = "destroyed, but it does not end";
      for (Domain domain : left) {
        if (domain.state() != State.DYING) {
          Optional<AgentResult> failed = xen.change("destroy", Integer.toString(domain.id()));
          problem = failed.map(AgentResult::reason).orElse(problem);
        }
      }
    }
  }

  private void end(Helper helper) {
    if (call.remaining().compareTo(call.timeout().dividedBy(KILL_SHARE)) < 0) {
      helper.process().destroyForcibly();
    } else {
      helper.process().destroy();
    }
  }
}
