package ha.setup.preflight;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A network interface as {@code ip -json address show} writes it. */
record IpInterface(
    @JsonProperty("ifname") @Nullable String name,
    @Nullable List<String> flags,
    @Nullable Integer mtu,
    @JsonProperty("addr_info") @Nullable List<Address> addresses) {
  /** An address on it. */
  record Address(
      @Nullable String local,
      @JsonProperty("prefixlen") @Nullable Integer prefix,
      @Nullable String scope,
      @Nullable Boolean dynamic,
      @Nullable Boolean secondary,
      @Nullable Boolean temporary,
      @Nullable Boolean deprecated) {
    boolean passing() {
      return Boolean.TRUE.equals(temporary) || Boolean.TRUE.equals(deprecated);
    }
  }

  static List<IpInterface> read(String json) {
    return Json.readList(json.getBytes(StandardCharsets.UTF_8), IpInterface.class);
  }

  boolean is(String flag) {
    return flags != null && flags.contains(flag);
  }
}
