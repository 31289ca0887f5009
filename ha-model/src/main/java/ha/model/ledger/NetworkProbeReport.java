package ha.model.ledger;

import ha.model.NodeName;
import ha.model.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A node's report on its test packets in one network. The node attribute exists while the node can
 * send and receive them. A peer is in neither list until its first result.
 *
 * @param address the MAC address of the node's test port
 * @param passing the peers with which packets pass in both directions
 * @param at when the lists were last confirmed
 * @param mtu that of the bridge, but at most {@link #ETHERNET_MTU}
 */
public record NetworkProbeReport(
    long address, List<NodeName> passing, List<NodeName> failing, Instant at, int mtu) {

  /** Guests use this MTU unless they are configured otherwise. */
  public static final int ETHERNET_MTU = 1500;

  static final String PREFIX = "#network-test/report/";

  public static String attribute(String network) {
    return PREFIX + network;
  }

  /** The persistent attribute that lists the peers that the node has ever reached. */
  public static String reachedAttribute(String network) {
    return LastingAttributes.named("#network-test/reached/" + network);
  }

  static Optional<NetworkProbeReport> parse(String text) {
    try {
      return Optional.of(Json.read(text, NetworkProbeReport.class));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
