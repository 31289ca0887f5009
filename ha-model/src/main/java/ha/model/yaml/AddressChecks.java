package ha.model.yaml;

import ha.model.definition.AttributeSet;
import ha.model.definition.Definitions;
import ha.model.definition.FenceDeviceDefinition;
import ha.model.definition.ResourceDefinition.Primitive;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Addresses that the cluster would move although a node or a fence device has them for good. */
final class AddressChecks {
  private static final Map<String, String> AGENTS =
      Map.of(
          "ip", "address",
          "ocf:heartbeat:IPaddr2", "ip",
          "ocf:heartbeat:IPaddr", "ip",
          "ocf:heartbeat:IPv6addr", "ipv6addr");

  private final Map<InetAddress, String> owners = new HashMap<>();
  private final Findings findings;

  private AddressChecks(Findings findings) {
    this.findings = findings;
  }

  static void run(Definitions definitions, Findings findings) {
    AddressChecks checks = new AddressChecks(findings);
    definitions
        .nodes()
        .forEach((name, node) ->
            node.links().forEach(link -> checks.owned(link, "node '" + name + "'")));
    for (FenceDeviceDefinition device : definitions.fenceDevices().values()) {
      address(device)
          .ifPresent(address -> checks.owned(address, "fence device '" + device.id() + "'"));
    }
    definitions.primitives().forEach(checks::primitive);
  }

  /** Where a device is reached, by any of the names that agents have for that. */
  static Optional<String> address(FenceDeviceDefinition device) {
    return Stream.of("address", "ip", "ipaddr")
        .flatMap(name -> Stream.ofNullable(device.parameters().get(name)))
        .findFirst();
  }

  private void owned(String address, String owner) {
    LinkAddresses.read(address).ifPresent(read -> owners.putIfAbsent(read, owner));
  }

  private void primitive(Primitive resource) {
    Optional.ofNullable(AGENTS.get(resource.agent().toString()))
        .flatMap(name -> AttributeSet.withoutRule(resource.parameters(), name))
        .ifPresent(written ->
            LinkAddresses.read(written)
                .flatMap(address -> Optional.ofNullable(owners.get(address)))
                .ifPresent(owner ->
                    findings.error(
                        resource.position(),
                        "'"
                            + resource.id()
                            + "' would move "
                            + written
                            + ", which belongs to "
                            + owner,
                        "an address that belongs to no machine",
                        "write a free address of that network")));
  }
}
