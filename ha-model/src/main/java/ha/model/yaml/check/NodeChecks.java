package ha.model.yaml.check;

import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.yaml.read.LinkAddresses;
import ha.model.yaml.read.NodeReader;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks links and votes across all nodes, and the requirements of two-node clusters. */
record NodeChecks(
    Definitions definitions, Map<String, SourcePosition> clusterPlaces, Findings findings) {
  void run() {
    List<NodeDefinition> members =
        definitions.nodes().values().stream()
            .filter(node -> node.hasLinks() && !node.links().isEmpty())
            .toList();
    if (members.isEmpty()) {
      return;
    }
    linkCounts(members);
    members.forEach(node -> linkOrder(members.getFirst(), node));
    votes(members);
    witnesses(members);
    if (definitions.nodes().size() == 2 && members.size() == 2) {
      twoNodes(members);
    }
  }

  private void linkCounts(List<NodeDefinition> members) {
    NodeDefinition model =
        members.stream()
            .filter(node -> node.kind() != NodeDefinition.Kind.WITNESS)
            .findFirst()
            .orElse(members.getFirst());
    for (NodeDefinition node : members) {
      boolean tooMany = node.links().size() > NodeReader.MAX_LINKS;
      // A witness cannot be connected to the direct cable between two servers.
      boolean fewerAllowed =
          node.kind() == NodeDefinition.Kind.WITNESS && node.links().size() < model.links().size();
      if (node.links().size() != model.links().size() && !tooMany && !fewerAllowed) {
        findings.error(
            FindingCode.CONFIG_LINKS_MISMATCH,
            node.position(),
            "node '"
                + node.name()
                + "' has "
                + count(node.links().size())
                + ", but '"
                + model.name()
                + "' has "
                + count(model.links().size()),
            "the same number of links on every node, in the same order",
            "add the missing address, or remove the extra one");
      }
    }
  }

  /** Detects two links that are swapped, compared with the networks of the first node. */
  private void linkOrder(NodeDefinition model, NodeDefinition node) {
    List<Optional<ByteBuffer>> expected = networks(model);
    List<Optional<ByteBuffer>> found = networks(node);
    for (int i = 0; i < Math.min(expected.size(), found.size()); i++) {
      int j = found.indexOf(expected.get(i));
      if (expected.get(i).isPresent()
          && j > i
          && j < expected.size()
          && expected.get(j).isPresent()
          && expected.get(j).equals(found.get(i))) {
        List<String> links = new ArrayList<>(node.links());
        Collections.swap(links, i, j);
        findings.warning(
            FindingCode.CONFIG_LINKS_MISMATCH,
            node.position(),
            "node '"
                + node.name()
                + "' lists its links in a different order than '"
                + model.name()
                + "', so each link would connect different networks",
            "the networks in the same order on every node",
            "write links: [" + String.join(", ", links) + "]");
        return;
      }
    }
  }

  /** The network of each link, assuming /24 or /64. Empty for a host name. */
  private static List<Optional<ByteBuffer>> networks(NodeDefinition node) {
    return node.links().stream()
        .map(link ->
            LinkAddresses.read(link)
                .map(InetAddress::getAddress)
                .map(a -> ByteBuffer.wrap(a, 0, a.length == 4 ? 3 : 8)))
        .toList();
  }

  private static String count(int links) {
    return links == 1 ? "1 link" : links + " links";
  }

  private void votes(List<NodeDefinition> members) {
    if (members.stream().allMatch(node -> node.votes() == 0)) {
      findings.error(
          FindingCode.CONFIG_INVALID_VOTES,
          members.getFirst().position(),
          "no node has a vote, so the cluster can never have quorum",
          "at least one node with a vote",
          "remove 'votes: 0'");
    }
  }

  /** A witness breaks ties. It must never outvote the nodes that have the data. */
  private void witnesses(List<NodeDefinition> all) {
    List<NodeDefinition> witnesses =
        all.stream().filter(node -> node.kind() == NodeDefinition.Kind.WITNESS).toList();
    if (witnesses.isEmpty()) {
      return;
    }
    NodeDefinition witness = witnesses.getLast();
    if (witnesses.size() > 1) {
      findings.error(
          FindingCode.CONFIG_INVALID_VOTES,
          witness.position(),
          "there is more than one witness",
          "at most one witness",
          "remove '" + witness.name() + "'");
    }
    if (witness.votes() != 1) {
      findings.error(
          FindingCode.CONFIG_INVALID_VOTES,
          witness.position(),
          "witness '" + witness.name() + "' has " + witness.votes() + " votes",
          "votes: 1",
          "remove votes");
    }
    if (all.size() - witnesses.size() < 2) {
      findings.error(
          FindingCode.CONFIG_INVALID_VOTES,
          witness.position(),
          "a witness needs at least two other nodes",
          "",
          "remove 'kind: witness', or add a node");
    }
  }

  private void twoNodes(List<NodeDefinition> members) {
    SourcePosition place = members.getFirst().position();
    if (members.stream().allMatch(node -> node.links().size() == 1)) {
      findings.warning(
          FindingCode.CONFIG_SINGLE_LINK,
          place,
          "the two nodes have only one link: if it fails, each node considers the other"
              + " lost and tries to fence it",
          "two links on separate hardware",
          "add a second address to each node, for example on the cable that DRBD uses");
    }
    if (definitions.cluster().fenceDelay().isZero()) {
      findings.warning(
          FindingCode.CONFIG_UNSAFE_TWO_NODES,
          clusterPlaces.getOrDefault("fence-delay", place),
          "without a fence-delay, two nodes can power each other off at the same time",
          "a fence-delay that is well above the time that a BMC needs to cut the power",
          "remove the key 'fence-delay' to use the default");
    }
    String policy = definitions.clusterOptionWithoutRule(OptionNames.Cluster.NO_QUORUM_POLICY);
    if (policy.equals("ignore")) {
      findings.warning(
          FindingCode.CONFIG_UNSAFE_TWO_NODES,
          clusterPlaces.getOrDefault(OptionNames.Cluster.NO_QUORUM_POLICY, place),
          "'no-quorum-policy: ignore' is not needed with two nodes, and it disables a safeguard",
          "the default value 'stop'; the surviving node has quorum once its peer is confirmed to be"
              + " powered off",
          "remove no-quorum-policy");
    }
  }
}
