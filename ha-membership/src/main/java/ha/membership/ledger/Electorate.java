package ha.membership.ledger;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.definition.NodeDefinition;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The nodes that take part in the membership protocol, and their votes. */
public record Electorate(SortedMap<NodeName, Voter> nodes) {
  public Electorate {
    nodes = FixedMap.copyOf(nodes);
  }

  /**
   * The voting properties of a node.
   *
   * @param votes zero or more
   * @param preference if two nodes have equal resource priority, the higher value fences first
   * @param witness true if the node can never be the leader
   */
  public record Voter(int votes, int preference, boolean witness) {
    public Voter(int votes, int preference) {
      this(votes, preference, false);
    }
  }

  /** Includes all configured nodes that have links. Remote nodes have neither links nor votes. */
  public static Electorate of(Definitions definitions) {
    TreeMap<NodeName, Voter> voters = new TreeMap<>();
    definitions
        .nodes()
        .forEach((name, node) -> {
          if (node.hasLinks()) {
            boolean witness = node.kind() == NodeDefinition.Kind.WITNESS;
            voters.put(name, new Voter(node.votes(), node.preference(), witness));
          }
        });
    return new Electorate(voters);
  }

  /** The current voters: a suspended witness has no vote. */
  public Electorate voting(boolean tieBreakerSuspended) {
    return tieBreakerSuspended ? withoutWitnessVote() : this;
  }

  /**
   * Returns a copy in which the witness of two servers has no vote. Other clusters are unchanged.
   */
  public Electorate withoutWitnessVote() {
    TreeMap<NodeName, Voter> next = new TreeMap<>(nodes);
    if (nodes.keySet().stream().anyMatch(node -> otherBesideWitness(node).isPresent())) {
      next.replaceAll(
          (_, voter) -> voter.witness() ? new Voter(0, voter.preference(), true) : voter);
    }
    return new Electorate(next);
  }

  /** The other one of two servers, with or without a witness. */
  public Optional<NodeName> otherServer(NodeName self) {
    return otherOfTwo(self).or(() -> otherBesideWitness(self));
  }

  /** Whether {@code node} only votes and never leads. */
  public boolean isWitness(NodeName node) {
    Voter voter = nodes.get(node);
    return voter != null && voter.witness();
  }

  /** Whether the two-node rules apply: there are exactly two voters, and neither is a witness. */
  private boolean isPair() {
    int voters = 0;
    for (Voter voter : nodes.values()) {
      if (voter.votes() > 0 && (voter.witness() || ++voters > 2)) {
        return false;
      }
    }
    return voters == 2;
  }

  /** The nodes that have at least one vote. */
  public SortedSet<NodeName> voters() {
    SortedSet<NodeName> voters = new TreeSet<>();
    nodes.forEach((name, voter) -> {
      if (voter.votes() > 0) {
        voters.add(name);
      }
    });
    return voters;
  }

  /** Preference of a node; 0 if it is not configured. */
  public int preference(NodeName node) {
    Voter voter = nodes.get(node);
    return voter == null ? 0 : voter.preference();
  }

  /** Whether {@code node} has at least one vote. */
  public boolean votes(NodeName node) {
    Voter voter = nodes.get(node);
    return voter != null && voter.votes() > 0;
  }

  /** The other voter if {@code self} is one of exactly two voters and neither is a witness. */
  public Optional<NodeName> otherOfTwo(NodeName self) {
    if (!isPair() || !votes(self)) {
      return Optional.empty();
    }
    SortedSet<NodeName> voters = voters();
    return Optional.of(voters.first().equals(self) ? voters.last() : voters.first());
  }

  /** The other server, if the cluster is {@code self}, that server and a witness, one vote each. */
  public Optional<NodeName> otherBesideWitness(NodeName self) {
    if (nodes.size() != 3 || !votes(self) || isWitness(self)) {
      return Optional.empty();
    }
    SortedSet<NodeName> others = voters();
    boolean equalVotes = others.size() == 3 && votesOfAll() == 3;
    others.removeIf(node -> node.equals(self) || isWitness(node));
    return equalVotes && others.size() == 1 ? Optional.of(others.first()) : Optional.empty();
  }

  /**
   * Whether the nodes have more than half of the votes. In a two-node cluster, quorum requires
   * either both nodes or one that may continue alone.
   *
   * @param alone tests whether a node of a two-node cluster may act without its peer
   */
  public boolean hasQuorum(Set<NodeName> present, Predicate<NodeName> alone) {
    if (isPair()) {
      SortedSet<NodeName> voters = voters();
      boolean first = present.contains(voters.first());
      boolean last = present.contains(voters.last());
      return (first && last)
          || (first && alone.test(voters.first()))
          || (last && alone.test(voters.last()));
    }
    return 2 * votesOf(present) > votesOfAll();
  }

  /** Whether the other nodes have no quorum without this one, even if all of them are online. */
  public boolean dependsOn(NodeName node) {
    SortedSet<NodeName> others = voters();
    others.remove(node);
    return !hasQuorum(others, _ -> true);
  }

  /** Sum of all votes. */
  public long votesOfAll() {
    long sum = 0;
    for (Voter voter : nodes.values()) {
      sum += voter.votes();
    }
    return sum;
  }

  /** Sum of the votes of {@code some}. */
  public long votesOf(Set<NodeName> some) {
    long sum = 0;
    for (NodeName node : some) {
      Voter voter = nodes.get(node);
      sum += voter == null ? 0 : voter.votes();
    }
    return sum;
  }
}
