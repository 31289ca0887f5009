package ha.setup.preflight;

import ha.agents.libvirt.NativeTransport;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationSettings;
import ha.model.definition.NodeDefinition;
import ha.model.vm.PrivateNetwork;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Checks that this host can use {@code private-migration-network}.
 *
 * @param probe tests the migration ports of an address, and returns the problem
 */
record MigrationNetworkCheck(
    Definitions definitions, NodeName self, Function<InetAddress, Optional<String>> probe) {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  MigrationNetworkCheck(Definitions definitions, NodeName self) {
    this(definitions, self, address -> new NativeTransport(address).problem(TIMEOUT));
  }

  List<PreflightIssue> run(List<String> ownAddresses) {
    MigrationSettings settings = MigrationSettings.of(definitions);
    if (settings.privateNetwork().isEmpty()) {
      return List.of();
    }
    if (ownAddresses.stream()
        .allMatch(
            own -> new PrivateNetwork(settings.privateNetwork()).privateAddress(own).isEmpty())) {
      return List.of(
          PreflightIssue.warns(
              SetupCode.MIGRATION_NETWORK_UNUSABLE,
              "the host has no address in 'private-migration-network' ("
                  + settings.privateNetwork().get()
                  + ")",
              "set the option to the network of the replication link; see: ip address"));
    }
    // In parallel, so that several blocked nodes do not use up the time of the checkup.
    List<CompletableFuture<Optional<PreflightIssue>>> probes =
        definitions.nodes().values().stream()
            .filter(node -> !node.name().equals(self) && node.kind() != NodeDefinition.Kind.WITNESS)
            .flatMap(node ->
                node.links().stream()
                    .flatMap(link ->
                        new PrivateNetwork(settings.privateNetwork()).privateAddress(link).stream())
                    .map(address ->
                        CompletableFuture.supplyAsync(
                            () -> blocked(node.name(), address), Thread::startVirtualThread)))
            .toList();
    return probes.stream().flatMap(result -> result.join().stream()).toList();
  }

  private Optional<PreflightIssue> blocked(NodeName node, InetAddress address) {
    return probe
        .apply(address)
        .map(problem ->
            PreflightIssue.warns(
                SetupCode.MIGRATION_NETWORK_UNUSABLE,
                "VMs cannot migrate to %s at %s: %s"
                    .formatted(node, address.getHostAddress(), problem),
                "check that " + node + " is online, and there " + NativeTransport.FIREWALL_FIX));
  }
}
