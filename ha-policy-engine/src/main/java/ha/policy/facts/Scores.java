package ha.policy.facts;

import ha.model.Score;
import ha.model.definition.Constraint.Discovery;
import ha.model.plan.Reason;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A resource's score for each node, by node index, with the contributing reasons. Nodes that are
 * not allowed have no score.
 */
public final class Scores {
  public static final int INFINITY = 1_000_000;

  private final int[] values;
  private final boolean[] allowed;

  /** Null until something contributes. */
  private @Nullable List<Reason> @Nullable [] contributions;

  /** Null until a discovery mode is set. The default is ALWAYS. */
  private Discovery @Nullable [] discovery;

  /** Creates scores that allow no node. */
  public Scores(int nodes) {
    this(new int[nodes], new boolean[nodes]);
  }

  private Scores(int[] values, boolean[] allowed) {
    this.values = values;
    this.allowed = allowed;
  }

  /** Creates scores that allow every node with score zero. */
  public static Scores level(int nodes) {
    Scores level = new Scores(nodes);
    Arrays.fill(level.allowed, true);
    return level;
  }

  /** Sum with Pacemaker's infinities: −INFINITY wins, then INFINITY. */
  public static int sum(int a, int b) {
    if (a <= -INFINITY || b <= -INFINITY) {
      return -INFINITY;
    }
    if (a >= INFINITY || b >= INFINITY) {
      return INFINITY;
    }
    return Math.clamp((long) a + b, -INFINITY, INFINITY);
  }

  public int size() {
    return values.length;
  }

  public boolean allows(int node) {
    return allowed[node];
  }

  /** The node's score; −INFINITY if it is not allowed. */
  public int get(int node) {
    return allowed[node] ? values[node] : -INFINITY;
  }

  public Discovery discovery(int node) {
    return discovery == null ? Discovery.ALWAYS : discovery[node];
  }

  public void discover(int node, Discovery how) {
    if (discovery == null) {
      discovery = new Discovery[values.length];
      Arrays.fill(discovery, Discovery.ALWAYS);
    }
    discovery[node] = how;
  }

  /** Allows the node, with score zero if it had none. */
  public void allow(int node) {
    allowed[node] = true;
  }

  /** Adds to the node's score, allowing it if it was not, and records why. */
  public void add(int node, int score, Reason reason) {
    allowed[node] = true;
    values[node] = sum(values[node], score);
    if (score != 0) {
      record(node, reason);
    }
  }

  /** Records a reason, and adds its score if it has one. */
  public void note(int node, Reason reason) {
    values[node] = sum(values[node], reason.score().map(Score::value).orElse(0));
    record(node, reason);
  }

  /** Forbids every node. */
  public void forbidAll(Reason why) {
    for (int node = 0; node < values.length; node++) {
      add(node, -INFINITY, why);
    }
  }

  /** Sets the score in a working copy; nothing is recorded. */
  public void set(int node, int score) {
    values[node] = score;
  }

  @SuppressWarnings("unchecked") // Java has no arrays of generic types
  private void record(int node, Reason reason) {
    if (contributions == null) {
      contributions = (@Nullable List<Reason>[]) new List<?>[values.length];
    }
    List<Reason> list = contributions[node];
    if (list == null) {
      list = new ArrayList<>(4);
      contributions[node] = list;
    }
    list.add(reason);
  }

  /** The reasons for the node's score, in the order added. */
  public List<Reason> contributions(int node) {
    List<Reason> list = contributions == null ? null : contributions[node];
    return list == null ? List.of() : list;
  }

  /** A copy to calculate with, without contributions. */
  public Scores workingCopy() {
    Scores copy = new Scores(values.clone(), allowed.clone());
    copy.discovery = discovery;
    return copy;
  }

  /** A full copy for {@link #restore}. */
  public Scores copy() {
    Scores copy = new Scores(values.clone(), allowed.clone());
    copy.discovery = discovery == null ? null : discovery.clone();
    if (contributions != null) {
      copy.contributions = contributions.clone();
      for (int i = 0; i < values.length; i++) {
        List<Reason> list = contributions[i];
        copy.contributions[i] = list == null ? null : new ArrayList<>(list);
      }
    }
    return copy;
  }

  /** Restores a full copy, which must not be used afterward. */
  public void restore(Scores saved) {
    System.arraycopy(saved.values, 0, values, 0, values.length);
    System.arraycopy(saved.allowed, 0, allowed, 0, values.length);
    contributions = saved.contributions;
    discovery = saved.discovery;
  }

  /** Takes over the scores of a working copy and records each difference. */
  public void adopt(Scores work, DifferenceReason why) {
    for (int node = 0; node < values.length; node++) {
      if (work.values[node] != values[node]) {
        int now = work.values[node];
        int difference = now <= -INFINITY || now >= INFINITY ? now : now - values[node];
        values[node] = now;
        record(node, why.of(node, Score.of(difference)));
      }
    }
  }

  /** Creates the reason for a score difference. */
  public interface DifferenceReason {
    Reason of(int node, Score difference);
  }
}
