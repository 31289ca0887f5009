package ha.agents.ip;

import ha.agents.AgentResult;
import ha.agents.Seen;
import java.net.Inet4Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The interface and prefix length for a virtual IP. */
record IpBinding(IpLink link, int prefix) {
  /** Uses the parameters, and derives missing values from the directly attached networks. */
  static Seen<IpBinding> of(IpParameters p, IpTool ip) throws InterruptedException {
    if (p.link().isPresent() && p.prefix().isPresent()) {
      return on(ip, p.link().get(), p.prefix().get());
    }
    return ip.network(p.address()).flatMap(network -> guessed(p, ip, network));
  }

  private static Seen<IpBinding> guessed(IpParameters p, IpTool ip, Optional<IpTool.Route> network)
      throws InterruptedException {
    int whole = p.address() instanceof Inet4Address ? 32 : 128;
    Optional<Integer> ofNetwork =
        network
            .filter(n -> p.link().isEmpty() || p.link().get().equals(n.device()))
            .flatMap(IpTool.Route::length);
    Optional<String> name = p.link().or(() -> network.map(IpTool.Route::device));
    if (name.isEmpty()) {
      return new Seen.Unclear<>(
          AgentResult.invalid(
              "no interface of this node is in the network of "
                  + p.address().getHostAddress()
                  + "; set the parameter 'interface'"));
    }
    return on(ip, name.get(), p.prefix().or(() -> ofNetwork).orElse(whole));
  }

  private static Seen<IpBinding> on(IpTool ip, String name, int prefix)
      throws InterruptedException {
    return ip.link(name)
        .flatMap(link ->
            link.isPresent()
                ? new Seen.Known<>(new IpBinding(link.get(), prefix))
                : new Seen.Unclear<>(
                    AgentResult.invalid("this node has no interface '" + name + "'")));
  }

  /** The ip(8) arguments that add the address. */
  List<String> addition(IpParameters p) {
    List<String> words =
        new ArrayList<>(
            List.of(
                IpParameters.family(p.address()),
                "address",
                "add",
                p.address().getHostAddress() + "/" + prefix,
                "dev",
                link.called()));
    if (p.address() instanceof Inet4Address) {
      if (prefix < 31) {
        words.addAll(List.of("broadcast", "+"));
      }
      p.label().ifPresent(label -> words.addAll(List.of("label", label)));
    } else if (!p.duplicateCheck().isPositive()) {
      words.add("nodad");
    }
    return words;
  }
}
