package ha.vm;

import ha.model.vm.VmSpec;
import java.net.InetAddress;
import java.util.Optional;

/** The IP address that cloud-init gives a VM, and the bridge on which the VM uses it. */
public record StaticAddress(String bridge, String address) {
  public static Optional<StaticAddress> of(VmSpec spec) {
    return spec.value("cloud-init.address")
        .map(text -> InetAddress.ofLiteral(text.replaceFirst("/.*", "")).getHostAddress())
        .flatMap(address ->
            spec.networks().stream()
                .findFirst()
                .map(network -> new StaticAddress(spec.hostBridge(network), address)));
  }
}
