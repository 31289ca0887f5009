package ha.core.api.view;

import ha.membership.links.Links;
import ha.model.Durations;
import ha.model.NodeName;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.util.Optional;

/** Problems of the links to another node, and of the keys that authenticate nodes. */
public interface LinkProblems {
  /** A problem of one link. The cluster keeps working, but only an administrator can repair it. */
  interface OfLink extends ProblemKind {
    NodeName node();

    int link();

    String address();

    default String linkName() {
      return "link " + link() + " to " + node() + " (" + address() + ")";
    }

    default Message ofLink(String text) {
      return Message.of(text).needsAction(true).subject(String.valueOf(link()));
    }
  }

  /** A host that has the cluster key, but is refused because of its node key. */
  interface OfKey extends ProblemKind {
    default Message ignored(String text) {
      return Message.of(text).next("its packets are ignored").needsAction(true);
    }
  }

  private static String direction(NodeName node, boolean inboundOnly) {
    return inboundOnly
        ? "packets from " + node + " arrive, but packets to it do not"
        : "packets to " + node + " arrive, but packets from it do not";
  }

  private static Fix openPort(NodeName node, boolean inboundOnly, Optional<Integer> port) {
    return Fix.advice(
        "allow %s in the firewall of %s"
            .formatted(
                port.map(number -> "UDP port " + number).orElse("the cluster's UDP port"),
                inboundOnly ? node : "this node"));
  }

  private static Fix rotateKey() {
    return Fix.hactl("key", "rotate")
        .after("replace the cluster key (add --without NODE for a node that may be compromised)");
  }

  /** The node runs, but no link works in both directions. */
  record NodeUnreachableOneWay(NodeName node, boolean inboundOnly, Optional<Integer> port)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(node + " is running but unreachable: " + direction(node, inboundOnly))
          .fixes(openPort(node, inboundOnly, port));
    }
  }

  /** A link carries nothing while another one works. */
  record LinkDown(NodeName node, int link, String address) implements OfLink {
    @Override
    public Message message() {
      return ofLink(linkName() + " is down")
          .next("the cluster uses the other links")
          .fixes(Fix.advice("check the cable, the switch port and the address"));
    }
  }

  /** A link works in one direction only. */
  record LinkOneWay(
      NodeName node, int link, String address, boolean inboundOnly, Optional<Integer> port)
      implements OfLink {
    @Override
    public Message message() {
      return ofLink(linkName() + " is down: " + direction(node, inboundOnly))
          .next("the cluster uses the other links")
          .fixes(openPort(node, inboundOnly, port), Fix.advice("check the routes and the address"));
    }
  }

  /** A link drops large packets. */
  record LinkMtuTooSmall(NodeName node, int link, String address, int bytes) implements OfLink {
    @Override
    public Message message() {
      return ofLink(linkName() + " drops packets larger than " + bytes + " bytes")
          .next("the cluster sends smaller packets, but replication on this link can stall")
          .fixes(
              Fix.advice(
                  "set the same MTU on both nodes and on every switch and tunnel between them"));
    }
  }

  /** A link loses packets. */
  record LinkPacketLoss(NodeName node, int link, String address, int percent) implements OfLink {
    @Override
    public Message message() {
      return ofLink(linkName() + " loses " + percent + "% of its packets")
          .next("lost packets are retransmitted")
          .fixes(Fix.advice("check the cable, the switch port and the network load"));
    }
  }

  /** Two hosts run as the same node. */
  record DuplicateNode(NodeName node) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "duplicate node: a second host uses the name, keys and addresses of " + node)
          .next(
              "the second daemon is refused; this message stays for "
                  + Durations.text(Links.DUPLICATE_REPORTED_FOR)
                  + " after the last packet from that daemon")
          .fixes(
              Fix.advice(
                  "power off the clone of "
                      + node
                      + ", or disconnect it from the cluster's networks"))
          .needsAction(true);
    }
  }

  /** Another node has a different key on record for this one. */
  record OwnKeyRejected(NodeName node, String self, String key) implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "%s ignores packets from %s, because it expects a different node key"
                  .formatted(node, self))
          .fixes(Fix.hactl("key", "accept", self, key).after("on another node, run"));
    }
  }

  /** A host gives the name of an offline node, with a different key. */
  record NodeKeyMismatch(NodeName node, String address, String key) implements OfKey {
    @Override
    public Message message() {
      return ignored(
              "a host at %s has the cluster key and claims to be %s, but its node key is different"
                  .formatted(address, node))
          .fixes(
              Fix.hactl("key", "accept", node, key)
                  .after(
                      "only if %s was reinstalled and 'hactl key show' prints the same key there, run"
                          .formatted(node)));
    }
  }

  /** A host gives the name of an offline node, without a key. */
  record NodeKeyMissing(NodeName node, String address) implements OfKey {
    @Override
    public Message message() {
      return ignored(
              "a host at %s has the cluster key and claims to be %s, but it has no node key"
                  .formatted(address, node))
          .fixes(
              Fix.advice(
                  "upgrade the daemon on "
                      + node
                      + " if its version is older than on the other nodes"),
              rotateKey());
    }
  }

  /** A host gives the name of a node that is online elsewhere. */
  record NodeImpersonated(NodeName node, String address) implements OfKey {
    @Override
    public Message message() {
      return ignored(
              "a host at %s has the cluster key and falsely claims to be %s"
                  .formatted(address, node))
          .fixes(rotateKey());
    }
  }
}
