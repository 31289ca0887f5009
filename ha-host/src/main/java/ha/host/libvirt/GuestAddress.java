package ha.host.libvirt;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.json.Json;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** An IP address of a guest's interface. The guest chooses both values, so neither is trusted. */
public record GuestAddress(String mac, String address) {
  private record InterfaceList(@JsonProperty("return") List<AgentInterface> interfaces) {}

  private record AgentInterface(
      @JsonProperty("hardware-address") Optional<String> mac,
      @JsonProperty("ip-addresses") List<AgentAddress> addresses) {}

  private record AgentAddress(@JsonProperty("ip-address") Optional<String> address) {}

  static List<GuestAddress> parse(String json) {
    return Json.read(json, InterfaceList.class).interfaces().stream()
        .filter(Objects::nonNull)
        .flatMap(nic ->
            nic.addresses().stream()
                .filter(Objects::nonNull)
                .flatMap(one -> one.address().stream())
                .map(address -> new GuestAddress(nic.mac().orElse(""), address)))
        .toList();
  }
}
