package ha.cli.situation;

import java.util.BitSet;

/** Computes unions of sorted integer arrays. Not thread-safe. */
final class SortedUnion {
  static final int[] NONE = {};

  private final BitSet members = new BitSet();

  /** The sorted union of the selected rows. Do not modify the result, which may be one of them. */
  int[] of(int[] indices, int[][] rows) {
    int size = 0;
    int[] longest = NONE;
    for (int index : indices) {
      size += rows[index].length;
      longest = rows[index].length > longest.length ? rows[index] : longest;
    }
    if (size == longest.length) {
      return longest;
    }
    for (int index : indices) {
      for (int member : rows[index]) {
        members.set(member);
      }
    }
    int[] all = new int[members.cardinality()];
    int next = 0;
    for (int i = 0; i < all.length; i++) {
      next = members.nextSetBit(next);
      all[i] = next++;
    }
    members.clear();
    return all;
  }
}
