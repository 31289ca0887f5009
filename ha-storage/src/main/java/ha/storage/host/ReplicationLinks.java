package ha.storage.host;

import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.Revision;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.YamlReader;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the cluster link that replicates a volume after the links have been renumbered. */
public record ReplicationLinks(Definitions definitions, ClusterRecord record) {
  /** Empty if the node's address is still a link, or if a link of its node is a host name. */
  public Optional<String> newAddress(ManagedVolume volume, NodeName node) {
    List<String> links = addresses(definitions, node);
    String address = volume.addresses().get(node);
    if (address == null || links.isEmpty() || links.contains(address)) {
      return Optional.empty();
    }
    // Both replicas must choose the same link, so a peer that is on a link decides.
    Stream<Integer> ofPeer =
        volume.addresses().entrySet().stream()
            .map(one -> addresses(definitions, one.getKey()).indexOf(one.getValue()));
    Stream<Integer> former =
        formerLinks(node, address)
            .filter(old -> old.size() == links.size())
            .map(old -> old.indexOf(address));
    return Stream.concat(ofPeer, former)
        .filter(link -> link >= 0 && link < links.size())
        .findFirst()
        .map(links::get)
        .or(() -> Optional.of(links.getLast()));
  }

  /** True if a stored revision has this link, and the current configuration does not. */
  public boolean wasLink(NodeName node, String address) {
    return !addresses(definitions, node).contains(address)
        && formerLinks(node, address).findAny().isPresent();
  }

  /** True if every replica has the address of a current link. */
  public boolean areCurrent(ManagedVolume volume) {
    return volume.replicas().stream()
        .allMatch(one -> addresses(definitions, one.node()).contains(one.address()));
  }

  /** The newest first. An IPv6 address has several spellings, so no text search can find it. */
  private Stream<List<String>> formerLinks(NodeName node, String address) {
    return record.revisions().reversed().stream()
        .map(Revision::yaml)
        .filter(yaml -> address.contains(":") || yaml.contains(address))
        .flatMap(yaml -> YamlReader.definitionsIn("cluster.yaml", yaml).stream())
        .map(old -> addresses(old, node))
        .filter(links -> links.contains(address));
  }

  private static List<String> addresses(Definitions definitions, NodeName node) {
    try {
      return Optional.ofNullable(definitions.nodes().get(node)).stream()
          .flatMap(one -> one.links().stream())
          .map(link -> InetAddress.ofLiteral(link).getHostAddress())
          .toList();
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }
}
