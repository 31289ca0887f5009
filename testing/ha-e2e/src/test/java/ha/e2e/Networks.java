package ha.e2e;

import ha.api.ApiClient;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.OrderAccepted;
import ha.api.OrderRequest;
import ha.api.Queries;
import ha.api.Reply;
import ha.membership.links.KeyFile;
import ha.testing.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs each daemon in its own network namespace, with two links to a switch and an optional
 * firewall. No packet leaves the namespaces. Closing removes them.
 */
final class Networks implements AutoCloseable {
  private static final String IP = "/usr/sbin/ip";
  private static final Path NFT = Path.of("/usr/sbin/nft");
  private static final Duration CALL = Duration.ofSeconds(20);

  private final String prefix = "ha-e2e-" + ProcessHandle.current().pid() + "-";
  private final List<String> nodes;
  private final Path root;
  private final Map<String, Process> daemons = new TreeMap<>();
  private final List<String> made = new ArrayList<>();
  private final Thread atExit = Thread.ofPlatform().unstarted(this::remove);

  private Networks(List<String> nodes, Path root) {
    this.nodes = nodes;
    this.root = root;
  }

  /** Creates the networks, or skips the test if that is not possible. */
  static Networks of(String... nodes) throws Exception {
    Needs.root();
    Needs.program(Path.of(IP), "iproute2");
    Needs.program(NFT, "nftables");
    Networks networks = new Networks(List.of(nodes), Files.createTempDirectory("ha-e2e-nets-"));
    Runtime.getRuntime().addShutdownHook(networks.atExit);
    Tool.Result first = Tool.run(IP, "netns", "add", networks.prefix + "hub");
    if (first.exitCode() != 0) {
      networks.close();
      Needs.missing("no network namespaces here: " + first.said());
    }
    networks.made.add("hub");
    networks.build();
    return networks;
  }

  private void build() throws Exception {
    ip("hub", "link add br0 type bridge");
    ip("hub", "link add br1 type bridge");
    ip("hub", "link set br0 up");
    ip("hub", "link set br1 up");
    KeyFile.create(root.resolve("key"));
    for (String node : nodes) {
      Tool.mustRun("", IP, "netns", "add", prefix + node);
      made.add(node);
      ip(node, "link set lo up");
      for (int link = 0; link < 2; link++) {
        String port = node + link;
        ip(node, "link add eth%d type veth peer name %s netns %shub".formatted(link, port, prefix));
        ip("hub", "link set %s master br%d up".formatted(port, link));
        ip(node, "addr add %s/24 dev eth%d".formatted(address(link, node), link));
        ip(node, "link set eth%d up".formatted(link));
      }
      Files.createDirectories(root.resolve(node));
      Files.writeString(
          root.resolve(node).resolve("had.yaml"),
          """
          node: %s
          state-directory: state
          run-directory: run
          key-file: ../key
          cluster-file: ../cluster.yaml
          """
              .formatted(node));
    }
  }

  private void ip(String where, String words) {
    List<String> command = new ArrayList<>(List.of(IP, "-netns", prefix + where));
    command.addAll(List.of(words.split(" ")));
    Tool.mustRun("", command.toArray(String[]::new));
  }

  private String address(int link, String node) {
    return "10.77." + link + "." + (nodes.indexOf(node) + 1);
  }

  /** Writes a configuration with these resources and no fence devices. */
  void define(String resources) throws Exception {
    StringBuilder text =
        new StringBuilder(
            "cluster: {name: nets, heartbeat: 200ms, lease: 3200ms, detection: 4s}\nnodes:\n");
    for (String node : nodes) {
      text.append("  %s: {links: [%s, %s]}\n".formatted(node, address(0, node), address(1, node)));
    }
    Files.writeString(root.resolve("cluster.yaml"), text + resources);
  }

  void start() throws Exception {
    for (String node : nodes) {
      Path home = root.resolve(node);
      List<String> inside = List.of(IP, "netns", "exec", prefix + node);
      daemons.put(
          node, DaemonProgram.start(inside, home.resolve("had.yaml"), home.resolve("had.log")));
    }
  }

  /** Replaces the node's firewall; {@code chain} is the content of its only base chain. */
  void firewall(String node, String chain) {
    String table = "add table inet ha\ndelete table inet ha\n";
    String rules = chain.isEmpty() ? "" : "table inet ha {\nchain in { " + chain + " }\n}\n";
    Tool.mustRun(table + rules, IP, "netns", "exec", prefix + node, NFT.toString(), "-f", "-");
  }

  /** How many packets the node has sent over all its links. */
  long sent(String node) {
    String counters = Tool.run(IP, "netns", "exec", prefix + node, "cat", "/proc/net/dev").said();
    return counters
        .lines()
        .filter(line -> line.strip().startsWith("eth"))
        .mapToLong(
            line -> Long.parseLong(line.substring(line.indexOf(':') + 1).strip().split(" +")[9]))
        .sum();
  }

  Reply<OrderAccepted> order(String asked, Order order) {
    return client(asked).call(Endpoints.ORDER, new OrderRequest(order));
  }

  ClusterStatus await(
      String asked, String what, java.util.function.Predicate<ClusterStatus> wanted) {
    List<ClusterStatus> seen = new ArrayList<>();
    try {
      TestCluster.await(
          what,
          () -> {
            if (!Objects.requireNonNull(daemons.get(asked)).isAlive()) {
              throw new AssertionError("the daemon ended: " + log(asked));
            }
            status(asked)
                .ifPresent(status -> {
                  seen.clear();
                  seen.add(status);
                });
            return !seen.isEmpty() && wanted.test(seen.getLast());
          });
    } catch (AssertionError e) {
      throw new AssertionError(
          e.getMessage() + "; last status: " + seen + "; log: " + log(asked), e);
    }
    return seen.getLast();
  }

  private Optional<ClusterStatus> status(String asked) {
    return client(asked).call(Endpoints.STATUS, new Queries.All())
            instanceof Reply.Done<ClusterStatus> done
        ? Optional.of(done.answer())
        : Optional.empty();
  }

  private ApiClient client(String asked) {
    return new ApiClient(root.resolve(asked).resolve("run/api.sock"), CALL);
  }

  String log(String node) throws IllegalStateException {
    return Tool.run("cat", root.resolve(node).resolve("had.log").toString()).said();
  }

  private void remove() {
    daemons.values().forEach(Process::destroyForcibly);
    daemons.values().forEach(daemon -> daemon.onExit().join());
    made.reversed().forEach(node -> Tool.run(IP, "netns", "delete", prefix + node));
    made.clear();
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(atExit);
    remove();
    Site.delete(root);
  }
}
