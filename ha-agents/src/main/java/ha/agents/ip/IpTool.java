package ha.agents.ip;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Unknown;
import ha.agents.Seen;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.json.Json;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs ip(8) for one operation, and parses its output. */
record IpTool(AgentCall call) {
  /** A route as {@code ip -json} shows it. */
  record Route(
      @JsonProperty("dst") @Nullable String destination,
      @JsonProperty("gateway") @Nullable String gateway,
      @JsonProperty("dev") @Nullable String link) {
    /** Whether its network is attached to the interface. */
    boolean attached() {
      return gateway == null && link != null && length().isPresent();
    }

    String device() {
      return link == null ? "" : link;
    }

    Optional<Integer> length() {
      int slash = destination == null ? -1 : destination.indexOf('/');
      return destination == null || slash < 0
          ? Optional.empty()
          : Optional.of(Integer.parseInt(destination.substring(slash + 1)));
    }
  }

  /** Interfaces that have the address now. */
  Seen<List<IpLink>> holders(InetAddress address) throws InterruptedException {
    String family = IpParameters.family(address);
    return ask(IpLink.class, family, "address", "show", "to", IpParameters.alone(address))
        .map(links -> links.stream().filter(l -> l.first().isPresent()).toList());
  }

  /** The interface of that name; empty if there is none. */
  Seen<Optional<IpLink>> link(String name) throws InterruptedException {
    Command command = command("-json", "link", "show", "dev", name);
    CommandOutcome outcome = call.run(command);
    if (outcome instanceof CommandOutcome.Exited exited
        && exited.code() == 1
        && exited.output().contains("does not exist")) {
      return new Seen.Known<>(Optional.empty());
    }
    return Tools.output(call, command, outcome)
        .flatMap(json -> read(IpLink.class, json))
        .map(links -> links.stream().filter(l -> l.called().equals(plain(name))).findFirst());
  }

  private static String plain(String name) {
    int at = name.indexOf('@');
    return at < 0 ? name : name.substring(0, at);
  }

  /** The most specific directly attached network that contains the address. */
  Seen<Optional<Route>> network(InetAddress address) throws InterruptedException {
    String family = IpParameters.family(address);
    Comparator<Route> narrower = Comparator.comparing(route -> route.length().orElse(0));
    return ask(Route.class, family, "route", "show", "match", address.getHostAddress())
        .map(routes -> routes.stream().filter(Route::attached).max(narrower));
  }

  AgentResult change(List<String> words) throws InterruptedException {
    Command command = command(words.toArray(String[]::new));
    return Tools.result(call, command, call.run(command));
  }

  private <T> Seen<List<T>> ask(Class<T> type, String... words) throws InterruptedException {
    List<String> all = new ArrayList<>(List.of("-json"));
    all.addAll(List.of(words));
    return Tools.output(call, command(all.toArray(String[]::new)))
        .flatMap(json -> read(type, json));
  }

  private static <T> Seen<List<T>> read(Class<T> type, String json) {
    try {
      return new Seen.Known<>(Json.readList(json.getBytes(StandardCharsets.UTF_8), type));
    } catch (IllegalArgumentException e) {
      return new Seen.Unclear<>(new Unknown("unexpected output of ip(8): " + e.getMessage()));
    }
  }

  private static Command command(String... words) {
    return Tools.command(Tools.find("ip").map(Object::toString).orElse("/usr/sbin/ip"), words);
  }
}
