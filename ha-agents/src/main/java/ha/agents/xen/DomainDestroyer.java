package ha.agents.xen;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.Seen;
import ha.agents.xen.Domain.State;
import ha.agents.xen.DomainProcesses.Helper;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Destroys what is there of a domain, until the hypervisor has nothing of it any more: what has
 * lost its name may still have requests under way to its disks.
 *
 * @param helpers that are left though the domain is not among those given
 */
record DomainDestroyer(
    AgentCall call,
    Hypervisor xen,
    DomainIdentity identity,
    Function<List<Domain>, List<Helper>> helpers) {
  private static final Duration POLL = Duration.ofMillis(500);

  /** Of the time, the last part, in which helpers are killed that were asked to end. */
  private static final int KILL_SHARE = 8;

  /** Success, or what is left of it when the time is over. */
  AgentResult run() throws InterruptedException {
    String problem = "";
    while (true) {
      Seen<List<Domain>> look = xen.look();
      if (!(look instanceof Seen.Known(List<Domain> domains))) {
        return look.problem();
      }
      List<Domain> left = domains.stream().filter(identity::isOurs).toList();
      if (left.isEmpty()) {
        List<Helper> helping = helpers.apply(domains);
        if (helping.isEmpty()) {
          return AgentResult.OK;
        }
        helping.forEach(this::end);
        if (!call.pause(POLL)) {
          return new TimedOut(helping.getFirst().why());
        }
        continue;
      }
      if (!problem.isEmpty() && !call.pause(POLL)) {
        return new TimedOut(left.getFirst().sentence() + " still exists: " + problem);
      }
      problem = "the domain was destroyed but has not disappeared";
      for (Domain domain : left) {
        if (domain.state() != State.DYING) {
          AgentResult said = xen.change("destroy", Integer.toString(domain.id()));
          problem = said instanceof Ok ? problem : said.reason();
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
