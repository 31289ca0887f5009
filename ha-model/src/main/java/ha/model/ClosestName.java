package ha.model;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Finds the name that was probably meant. */
public final class ClosestName {
  /** Cells of all cost tables of one search. A suggestion is not worth more time or memory. */
  private static final long MAX_CELLS = 2_000_000;

  private ClosestName() {}

  /**
   * The candidate with the smallest edit distance to {@code name} (insert, delete, replace,
   * transpose). Empty if more than a third of the name would change. The first candidate wins ties.
   */
  public static Optional<String> to(String name, Collection<String> candidates) {
    int limit = Math.max(1, name.length() / 3);
    Optional<String> best = Optional.empty();
    long cells = 0;
    for (String candidate : candidates) {
      if (Math.abs(name.length() - candidate.length()) > limit) {
        continue;
      }
      cells += (long) name.length() * candidate.length();
      if (cells > MAX_CELLS) {
        break;
      }
      int edits = distance(fold(name), fold(candidate));
      if (edits <= limit) {
        best = Optional.of(candidate);
        limit = edits - 1;
      }
    }
    return best;
  }

  private static String fold(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Optimal string alignment distance. */
  private static int distance(String a, String b) {
    int[][] cost = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        cost[i][j] = i == 0 || j == 0 ? i + j : cheapest(a, b, i, j, cost);
      }
    }
    return cost[a.length()][b.length()];
  }

  private static int cheapest(String a, String b, int i, int j, int[][] cost) {
    int replace = cost[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
    int least = Math.min(replace, Math.min(cost[i - 1][j], cost[i][j - 1]) + 1);
    boolean swapped =
        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
    return swapped ? Math.min(least, cost[i - 2][j - 2] + 1) : least;
  }
}
