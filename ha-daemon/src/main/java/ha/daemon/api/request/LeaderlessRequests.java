package ha.daemon.api.request;
import ha.daemon.api.view.ApiView;

import ha.api.ApiError.Kind;
import ha.api.ClusterStatus.Waiting;
import ha.api.Order;
import ha.api.Refusal;
import ha.daemon.call.ApiEffect;
import ha.daemon.call.Considered;
import ha.membership.ledger.Electorate;
import ha.model.NodeName;
import ha.model.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Two orders make sense where nobody leads: a person's word, and a person's risk. */
public record LeaderlessRequests(ApiView situation, String author) {

  public Considered take(Order order) throws Refusal {
    return switch (order) {
      case Order.FenceConfirmOrder o -> confirm(o);
      case Order.LeadAloneOrder o -> leadAlone(o);
      case Order ignored -> throw situation.noLeader();
    };
  }

  /** Only the survivor of two voters can record a confirmation, by the term that it then opens. */
  private Considered confirm(Order.FenceConfirmOrder order) throws Refusal {
    NodeName node = order.node();
    ApiEffect confirmation = vouch(node, order.reason());
    Optional<NodeName> peer =
        situation.definitions().flatMap(d -> Electorate.of(d).otherOfTwo(situation.self()));
    if (situation.definitions().isPresent() && !peer.equals(Optional.of(node))) {
      throw new Refusal(
          Kind.NO_QUORUM,
          "the cluster has no quorum, so it cannot record that %s is off, and may power it on later"
              .formatted(node),
          "restore the quorum and repeat the command; disconnect the power of %s to keep it off until then"
              .formatted(node));
    }
    return new Considered.Leaderless(
        List.of(confirmation), node + " counts as off on the word of " + author);
  }

  private Considered leadAlone(Order.LeadAloneOrder order) throws Refusal {
    // Only of two that vote can one go on alone.
    Optional<Electorate> electorate = situation.definitions().map(Electorate::of);
    if (electorate.isPresent() && electorate.get().otherOfTwo(situation.self()).isEmpty()) {
      throw new Refusal(
          Kind.REFUSED,
          Phrases.list(electorate.get().voters()) + " vote, and more than half of them are needed",
          "bring another one back; one that is lost for good may be set up anew under its name,"
              + " with an empty state directory, and votes at once");
    }
    List<ApiEffect> effects = new ArrayList<>();
    for (NodeName node : order.off()) {
      effects.add(vouch(node, order.reason()));
    }
    // A person who leads alone vouches for every node that is missing, by name.
    List<NodeName> left = new ArrayList<>(waitedFor().orElse(List.of()));
    left.removeAll(order.off());
    if (!left.isEmpty()) {
      throw new Refusal(
          Kind.REFUSED,
          Phrases.list(left) + " may be on: every node that is waited for must be named as off",
          "when certain: add --off " + left.getFirst());
    }
    effects.add(new ApiEffect.LeadAlone(author, order.reason()));
    return new Considered.Leaderless(
        effects, situation.self() + " leads alone on the order of " + author);
  }

  /** A person's word that a node is off, unless it cannot be right. */
  private ApiEffect vouch(NodeName node, String reason) throws Refusal {
    TreeSet<NodeName> known = new TreeSet<>(situation.record().nodes().keySet());
    situation.definitions().ifPresent(d -> known.addAll(d.nodes().keySet()));
    waitedFor().ifPresent(known::addAll);
    if (node.equals(situation.self())) {
      throw new Refusal(
          Kind.REFUSED, node + " is this very node, which is certainly on", "name the other node");
    }
    if (!known.contains(node)) {
      throw OperatorRequestHandler.undefined("node", node, known);
    }
    requireSilent(node, situation);
    if (waitedFor().filter(missing -> !missing.contains(node)).isPresent()) {
      throw new Refusal(
          Kind.REFUSED,
          node + " answers: it is not off",
          "hactl status, and look at both nodes' logs");
    }
    return new ApiEffect.VouchOff(node, author, reason);
  }

  /** Refuses a word that the node is off if its daemon runs, though the two cannot talk. */
  static void requireSilent(NodeName node, ApiView s) throws Refusal {
    Optional<String> why = s.diagnosis().oneWay(node);
    if (why.isPresent()) {
      throw new Refusal(
          Kind.REFUSED,
          node + " is not off: " + why.get(),
          s.diagnosis().wayOut(node) + "; or switch " + node + " off, and say so then");
    }
  }

  private Optional<List<NodeName>> waitedFor() {
    return situation.quorum().waiting().map(Waiting::nodes);
  }
}
