package ha.agents.xen;

import static ha.host.xen.XenDriver.XL;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentResult.TimedOut;
import ha.agents.Seen;
import ha.agents.xen.DomainProcesses.Helper;
import ha.host.xen.Domain;
import ha.host.xen.Domain.State;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Destroys a domain, and waits until the hypervisor has removed it completely. A domain that has
 * lost its name may still have pending disk requests.
 *
 * @param helpers finds the domain's leftover processes, given the current list of domains
 */
record DomainDestroyer(
    AgentCall call,
    Hypervisor xen,
    DomainIdentity identity,
    Function<List<Domain>, List<Helper>> helpers) {
  private static final Duration POLL = Duration.ofMillis(500);

  /** The timeout is divided by this to get the final period, in which helpers get SIGKILL. */
  private static final int KILL_SHARE = 8;

  /** Returns success, or describes what remains at the timeout. */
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
          AgentResult said = xen.change(XL.destroy(Integer.toString(domain.id())));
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
