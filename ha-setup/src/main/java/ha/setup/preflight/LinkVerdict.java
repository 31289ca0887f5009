package ha.setup.preflight;

import ha.setup.preflight.LinkProbe.Heard;
import ha.setup.preflight.LinkProbe.OverLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Derives link problems from the results of a link test. */
public final class LinkVerdict {
  private LinkVerdict() {}

  public static List<PreflightIssue> of(Heard here, Heard there) {
    List<PreflightIssue> concerns = new ArrayList<>();
    firewall(there, here).ifPresent(concerns::add);
    firewall(here, there).ifPresent(concerns::add);
    for (int i = 0; i < Math.min(here.links().size(), there.links().size()); i++) {
      OverLink to = here.links().get(i);
      OverLink back = there.links().get(i);
      if (apart(to, back)) {
        concerns.add(
            PreflightIssue.refuses(
                SetupCode.LINK_TEST_FAILED,
                "link " + i + ": " + to.own() + " and " + back.own() + " cannot reach each other",
                "check the cable, switch and VLAN, and make sure that both addresses are in the"
                    + " same network"));
      } else {
        direction(i, there.node(), here, to).ifPresent(concerns::add);
        direction(i, here.node(), there, back).ifPresent(concerns::add);
      }
    }
    return concerns;
  }

  /** A firewall usually blocks all links, so it is reported only once. */
  private static Optional<PreflightIssue> firewall(Heard from, Heard at) {
    List<OverLink> silent = new ArrayList<>();
    for (int i = 0; i < Math.min(from.links().size(), at.links().size()); i++) {
      OverLink link = at.links().get(i);
      if (nothing(link) && !apart(link, from.links().get(i))) {
        silent.add(link);
      }
    }
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of(
            PreflightIssue.refuses(
                SetupCode.LINK_TEST_FAILED,
                "from "
                    + from.node()
                    + " to "
                    + at.node()
                    + " ("
                    + silent.stream().map(OverLink::own).collect(Collectors.joining(", "))
                    + ") nothing arrives on UDP port "
                    + at.port()
                    + ", although the servers can reach each other, so a firewall is dropping the"
                    + " packets",
                "on " + at.node() + ": " + at.openPort()));
  }

  /** Whether neither machine has found the other in this network. */
  private static boolean apart(OverLink to, OverLink back) {
    return nothing(to) && nothing(back) && !to.neighbour() && !back.neighbour();
  }

  private static boolean nothing(OverLink link) {
    return link.longest() == 0 && link.trouble().isEmpty();
  }

  /** Checks one direction of a link, from {@code sender} to the server of {@code at}. */
  private static Optional<PreflightIssue> direction(int i, String sender, Heard at, OverLink link) {
    String way = "link " + i + ": from " + sender + " (" + link.peer() + ") to " + at.node();
    if (link.trouble().equals(LinkProbeSocket.PORT_TAKEN)) {
      return Optional.of(
          PreflightIssue.unseen(
              SetupCode.CHECK_SKIPPED,
              way + " could not be tested, because the daemon or another program is using the port",
              "hactl status shows all links once both servers are cluster members"));
    }
    if (!link.trouble().isEmpty()) {
      return Optional.of(
          PreflightIssue.refuses(
              SetupCode.LINK_TEST_FAILED,
              way + " no packets can be received: " + link.own() + ": " + link.trouble(),
              "check that " + at.node() + " has this address by running: ip address"));
    }
    return link.longest() > 0 && link.longest() < link.wanted()
        ? Optional.of(
            PreflightIssue.warns(
                SetupCode.MTU_MISMATCH,
                way
                    + " small packets arrive, but not packets of "
                    + link.wanted()
                    + " bytes: the MTU of the path is smaller",
                "ping -M do -s "
                    + (link.wanted() - (link.own().contains(":") ? 48 : 28))
                    + " "
                    + link.own()
                    + " on "
                    + sender
                    + " fails until this is fixed; the cluster works, but DRBD may hang"))
        : Optional.empty();
  }
}
