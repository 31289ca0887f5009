package ha.agents;

import ha.agents.AgentMetadata.Parameter;
import ha.model.key.Kind;
import ha.model.key.Spelling;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Suggests a correction for an invalid parameter value. */
final class ValueAdvice {
  private static final String PREFIX = "prefix";

  private ValueAdvice() {}

  /** The suggested correction, or an empty string. */
  static String of(AgentMetadata agent, Parameter parameter, String value) {
    return switch (parameter.type()) {
      case STRING, PATH, BOOLEAN -> "";
      case INTEGER ->
          netmask(value).map(bits -> "write " + parameter.name() + ": " + bits).orElse("");
      case DURATION -> new Kind.Span(Optional.empty(), Optional.empty()).fix(value);
      case SIZE -> new Kind.Capacity().fix(value);
      case ADDRESS -> address(agent, parameter, value);
      case SELECT -> Spelling.meant(value, parameter.choices());
    };
  }

  /** Handles an address with a network suffix, such as 10.0.0.50/24 or 10.0.0.50/255.255.255.0. */
  private static String address(AgentMetadata agent, Parameter parameter, String value) {
    String[] parts = value.strip().split("/", 2);
    if (IpAddress.parse(parts[0]).isEmpty()) {
      return "";
    }
    Optional<String> bits =
        parts.length == 1
            ? Optional.empty()
            : Optional.of(parts[1])
                .filter(b -> b.matches("[0-9]{1,3}"))
                .or(() -> netmask(parts[1]));
    boolean apart = agent.parameters().stream().anyMatch(p -> p.name().equals(PREFIX));
    return "write "
        + parameter.name()
        + ": "
        + parts[0]
        + bits.filter(b -> apart).map(b -> ", " + PREFIX + ": " + b).orElse("");
  }

  /** Converts a netmask such as 255.255.255.0 to a prefix length. */
  private static Optional<String> netmask(String value) {
    Optional<Integer> mask =
        IpAddress.parse(value)
            .map(InetAddress::getAddress)
            .filter(bytes -> bytes.length == Integer.BYTES)
            .map(bytes -> ByteBuffer.wrap(bytes).getInt());
    return mask.filter(m -> m != 0 && Integer.bitCount(m) == Integer.numberOfLeadingZeros(~m))
        .map(m -> Integer.toString(Integer.bitCount(m)));
  }
}
