package ha.agents.ip;

import ha.agents.AgentCall;
import ha.agents.Seen;
import ha.agents.Tools;
import ha.agents.command.MonoClock;
import ha.model.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Checks whether another host uses a virtual IP that is active on this node. */
record DuplicateCheck(MonoClock clock) {
  private static final Duration MAX_WAIT = Duration.ofSeconds(1);

  /**
   * The MAC address of such a host, or empty.
   *
   * @throws IOException if the check is not possible
   */
  Optional<String> find(AgentCall call, IpParameters p, Announcement ours, int interfaceIndex)
      throws IOException, InterruptedException {
    // The check must not make the monitor time out.
    Duration wait =
        Durations.min(p.duplicateCheck(), Durations.min(MAX_WAIT, call.remaining().dividedBy(4)));
    if (!wait.isPositive()) {
      return Optional.empty();
    }
    Set<String> owners = new ConflictDetection(clock).owners(ours, interfaceIndex, wait);
    if (owners.isEmpty()) {
      return Optional.empty();
    }
    // Linux also answers on this node's other interfaces in the same network.
    String ip = Tools.find("ip").map(Object::toString).orElse("/usr/sbin/ip");
    Seen<String> interfaces = Tools.output(call, Tools.command(ip, "-brief", "link", "show"));
    if (!(interfaces instanceof Seen.Known(String local))) {
      throw new IOException(interfaces.problem().reason());
    }
    return owners.stream().filter(mac -> !local.contains(mac)).findFirst();
  }
}
