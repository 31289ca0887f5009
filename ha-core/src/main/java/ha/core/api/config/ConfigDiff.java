package ha.core.api.config;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.DeltaType;
import com.github.difflib.patch.Patch;
import java.util.List;

/**
 * A unified diff at a bounded cost. The search for the smallest diff is quadratic in the number of
 * changed lines. If it takes too long, all lines from the first to the last change are shown as
 * replaced, which is still a correct diff.
 */
final class ConfigDiff {
  private static final int MAX_CHANGED_LINES = 2000;
  private static final int MAX_COMPARISONS = 5_000_000;
  private static final int CONTEXT_LINES = 3;

  private ConfigDiff() {}

  /** Empty if both texts have the same lines. */
  static String of(String before, String after, String beforeName, String afterName) {
    List<String> old = before.lines().toList();
    Patch<String> patch = patch(old, after.lines().toList());
    List<String> lines =
        UnifiedDiffUtils.generateUnifiedDiff(beforeName, afterName, old, patch, CONTEXT_LINES);
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }

  private static Patch<String> patch(List<String> before, List<String> after) {
    Budget budget = new Budget();
    try {
      return DiffUtils.diff(before, after, new MyersDiff<>(budget::compare), budget);
    } catch (BudgetExhausted e) {
      return oneBlock(before, after);
    }
  }

  private static Patch<String> oneBlock(List<String> before, List<String> after) {
    int start = 0;
    int endBefore = before.size();
    int endAfter = after.size();
    while (start < Math.min(endBefore, endAfter) && before.get(start).equals(after.get(start))) {
      start++;
    }
    while (start < Math.min(endBefore, endAfter)
        && before.get(endBefore - 1).equals(after.get(endAfter - 1))) {
      endBefore--;
      endAfter--;
    }
    Change change = new Change(DeltaType.CHANGE, start, endBefore, start, endAfter);
    return Patch.generate(before, after, List.of(change));
  }

  private static final class Budget implements DiffAlgorithmListener {
    private int comparisons;

    boolean compare(String one, String other) {
      if (++comparisons > MAX_COMPARISONS) {
        throw new BudgetExhausted();
      }
      return one.equals(other);
    }

    @Override
    public void diffStep(int changedLines, int maximum) {
      if (changedLines > MAX_CHANGED_LINES) {
        throw new BudgetExhausted();
      }
    }

    @Override
    public void diffStart() {}

    @Override
    public void diffEnd() {}
  }

  private static final class BudgetExhausted extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
