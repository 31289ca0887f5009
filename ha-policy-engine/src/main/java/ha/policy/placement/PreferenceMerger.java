package ha.policy.placement;

import ha.model.plan.Meaning.Together.Relation;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.BitSet;
import java.util.List;

/** Merges the preferences of colocated resources into a resource's scores before it is placed. */
final class PreferenceMerger {
  /** Marks a score that a preference made negative. Later preferences do not change it. */
  private static final int GIVEN_UP = Scores.INFINITY * -100;

  private final Placements places;

  /** The resources being merged, tracked because colocations can form cycles. */
  private final BitSet asked = new BitSet();

  PreferenceMerger(Placements places) {
    this.places = places;
  }

  /** Merges the preferences of each dependent, unless that would leave no node. */
  void addDependents(Resource r, boolean onlyNonNegative) {
    for (Colocation c : Colocations.dependingOn(places, r)) {
      if (c.influences()) {
        Scores scores = places.scores(r);
        Resource dependent = c.dependent();
        scores.adopt(
            add(dependent, scores, c, 1, onlyNonNegative, true, false),
            (node, difference) ->
                ColocationScores.reason(c, dependent, Relation.WISHES, difference.value()));
      }
    }
  }

  /**
   * Returns the table plus the preferences of {@code r} and its dependents (or its primaries, if
   * {@code upward}).
   *
   * @param sign multiplies the colocation's score
   * @param rollback return the table unchanged if the result would leave no node
   */
  Scores add(
      Resource r,
      Scores table,
      Colocation c,
      int sign,
      boolean onlyNonNegative,
      boolean rollback,
      boolean upward) {
    if (asked.get(r.index)) {
      return table;
    }
    asked.set(r.index);
    double factor = (double) sign * c.score() / Scores.INFINITY;
    try {
      if (r.isGroup() && !r.children.isEmpty()) {
        Resource first = r.children.getFirst();
        Scores work = add(first, table, c, sign, onlyNonNegative, rollback, upward);
        boolean apart = upward && !places.of(r).isStarted(); // otherwise the first member has them
        return apart ? settled(others(r, work, factor, onlyNonNegative, rollback, true)) : work;
      }
      Scores work = table.workingCopy();
      addMatching(work, r, c.attribute(), factor, onlyNonNegative);
      if (!ColocationScores.anyAvailable(places, work)) {
        return rollback ? table : work;
      }
      return settled(others(r, work, factor, onlyNonNegative, rollback || !upward, upward));
    } finally {
      asked.clear(r.index);
    }
  }

  /** The scores for the placement order: the resource's own plus those of its primaries. */
  Scores ranking(Resource r) {
    asked.set(r.index);
    try {
      boolean group = r.isGroup() && !r.children.isEmpty();
      Scores own = group ? ranking(r.children.getLast()) : places.scores(r).workingCopy();
      return group || ColocationScores.anyAvailable(places, own)
          ? settled(others(r, own, 1, false, false, true))
          : own;
    } finally {
      asked.clear(r.index);
    }
  }

  /** Replaces {@link #GIVEN_UP} with the lowest positive score. */
  private static Scores settled(Scores table) {
    for (int node = 0; node < table.size(); node++) {
      if (table.allows(node) && table.get(node) == GIVEN_UP) {
        table.set(node, 1);
      }
    }
    return table;
  }

  private Scores others(
      Resource r,
      Scores table,
      double factor,
      boolean onlyNonNegative,
      boolean rollback,
      boolean upward) {
    List<Colocation> list = upward ? Colocations.of(places, r) : Colocations.dependingOn(places, r);
    Scores work = table;
    for (Colocation c : list) {
      if (upward || c.influences()) {
        Resource other = upward ? c.primary() : c.dependent();
        work = add(other, work, c, factor < 0 ? -1 : 1, onlyNonNegative, rollback, upward);
      }
    }
    return work;
  }

  private void addMatching(
      Scores work, Resource r, String attribute, double factor, boolean onlyNonNegative) {
    for (Node node : places.facts.nodes) {
      if (!work.allows(node.index)) {
        continue;
      }
      int score = bestMatching(r, node, attribute);
      int before = work.get(node.index);
      if ((factor < 0 && score < 0) || before == GIVEN_UP) {
        continue;
      }
      int delta = scaled(factor, score);
      int after = Scores.sum(before, delta);
      if (onlyNonNegative && after < 0 && before > 0) {
        work.set(node.index, GIVEN_UP);
      } else if (!(onlyNonNegative && after < 0 && before == 0)) {
        work.set(node.index, after);
      }
    }
  }

  /**
   * The rounded product. A nonzero product that rounds to zero becomes 1 with the sign of the
   * factor, even if the score is negative (measured with Pacemaker 2.1.5).
   */
  private static int scaled(double factor, int score) {
    double product = factor * score;
    int rounded = (int) Math.round(Math.abs(product));
    if (rounded == 0 && score != 0 && factor != 0) {
      return factor > 0 ? 1 : -1;
    }
    return product < 0 ? -rounded : rounded;
  }

  private int bestMatching(Resource r, Node node, String attribute) {
    if (attribute.equals(Colocation.NODE_NAME)) {
      return node.available() ? places.score(r, node) : -Scores.INFINITY;
    }
    int best = -Scores.INFINITY;
    for (Node other : places.facts.nodes) {
      if (other.available() && ColocationScores.sameValue(node, other, attribute)) {
        best = Math.max(best, places.score(r, other));
      }
    }
    return best;
  }
}
