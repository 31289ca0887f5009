package ha.setup.preflight;

import ha.agents.guest.ConfiguredVm;
import ha.agents.libvirt.NativeTransport;
import ha.agents.vm.VmParameters;
import ha.model.NodeName;
import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.MigrationSettings;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.ResourceDefinition.Primitive;
import ha.model.vm.PrivateNetwork;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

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
        peers()
            .flatMap(node ->
                node.links().stream()
                    .flatMap(link ->
                        new PrivateNetwork(settings.privateNetwork()).privateAddress(link).stream())
                    .map(address ->
                        CompletableFuture.supplyAsync(
                            () -> blocked(node.name(), address), Thread::startVirtualThread)))
            .toList();
    PrivateNetwork network = new PrivateNetwork(settings.privateNetwork());
    return Stream.concat(
            probes.stream().flatMap(result -> result.join().stream()),
            peers().flatMap(node -> firstTunneled(node.name(), network).stream()))
        .toList();
  }

  private Stream<NodeDefinition> peers() {
    return definitions.nodes().values().stream()
        .filter(node -> !node.name().equals(self) && node.kind() != NodeDefinition.Kind.WITNESS);
  }

  /** Skips a node for which a VM has no address, because the VM may never run there. */
  private Optional<PreflightIssue> firstTunneled(NodeName node, PrivateNetwork network) {
    return ConfiguredVm.all(definitions).stream()
        .filter(vm -> !vm.isXen())
        .map(ConfiguredVm::resource)
        .filter(vm -> AttributeSet.says(vm.options(), OptionNames.Resource.LIVE_MIGRATION, "true"))
        .flatMap(vm ->
            VmParameters.host(AttributeSet.withoutRule(vm.parameters(), VmParameters.HOSTS), node)
                .filter(
                    host -> !host.equals(node.value()) && network.privateAddress(host).isEmpty())
                .map(host -> tunneled(vm, node, host, network))
                .stream())
        .findFirst();
  }

  private static PreflightIssue tunneled(
      Primitive vm, NodeName node, String host, PrivateNetwork network) {
    return PreflightIssue.warns(
        SetupCode.MIGRATION_NETWORK_UNUSABLE,
        "%s would migrate to %s through SSH, because %s is not an IP address in 'private-migration-network' (%s)"
            .formatted(vm.id(), node, host, network.range().orElseThrow()),
        "set the option to the network of the replication link, or correct the VM's"
            + " 'migration-hosts'");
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
