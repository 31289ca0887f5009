package ha.host.nft;

import java.net.InetAddress;
import java.util.List;

/**
 * A range of TCP ports that accepts connections only on the interface that has its address.
 *
 * @param exempt the sources that may connect through any interface
 */
public record GuardedPort(InetAddress address, int first, int last, List<InetAddress> exempt) {
  public GuardedPort {
    exempt =
        exempt.stream()
            .filter(peer -> peer.getClass().equals(address.getClass()) && !peer.equals(address))
            .distinct()
            .toList();
  }
}
