package ha.core.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.PatchFailedException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ConfigDiffTest {
  private static List<String> patched(String before, String diff) throws PatchFailedException {
    return UnifiedDiffUtils.parseUnifiedDiff(diff.lines().toList())
        .applyTo(before.lines().toList());
  }

  @Test
  void fewChangesGetTheSmallestDiff() {
    assertThat(ConfigDiff.of("a\nb\nc\n", "A\nb\nC\n", "old", "new"))
        .isEqualTo("--- old\n+++ new\n@@ -1,3 +1,3 @@\n-a\n+A\n b\n-c\n+C\n");
    assertThat(ConfigDiff.of("a\n", "a\n", "old", "new")).isEmpty();
  }

  /** The smallest diff of these would take many minutes. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void manyChangesGetACorrectDiffOfOneBlock() throws PatchFailedException {
    String before = "first\nold\nlast\n";
    String after = "first\n" + "#\n".repeat(200_000) + "last\n";

    String diff = ConfigDiff.of(before, after, "old", "new");

    assertThat(diff).startsWith("--- old\n+++ new\n@@ -1,3 +1,200002 @@\n first\n-old\n+#\n");
    assertThat(patched(before, diff)).isEqualTo(after.lines().toList());
  }
}
