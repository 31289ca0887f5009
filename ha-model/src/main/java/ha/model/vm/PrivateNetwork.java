package ha.model.vm;

import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The network in which VMs may migrate without encryption.
 *
 * @param range an address with a prefix length; empty if the cluster has no such network
 */
public record PrivateNetwork(Optional<String> range) {
  /** The address, if it is in the private network. A name never is, because DNS could change it. */
  public Optional<InetAddress> privateAddress(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host)).filter(this::isPrivate);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  public boolean isPrivate(InetAddress address) {
    if (range.isEmpty()) {
      return false;
    }
    String[] parts = range.get().split("/", -1);
    byte[] network = InetAddress.ofLiteral(parts[0]).getAddress();
    byte[] other = address.getAddress();
    return network.length == other.length
        && IntStream.range(0, Math.min(Integer.parseInt(parts[1]), 8 * network.length))
            .allMatch(bit -> ((network[bit / 8] ^ other[bit / 8]) & (0x80 >> (bit % 8))) == 0);
  }
}
