package ha.core.api.config;

import ha.model.definition.SourcePosition;
import ha.model.ledger.Revision;
import ha.model.yaml.syntax.Finding;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects that a file reverts later changes because it is based on an older revision. The base is
 * assumed to be the revision with the fewest differing lines.
 */
final class RevertedRevisions {
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT);

  /** Equal to the number of revisions kept for large configurations. */
  private static final int LOOKED_AT = 10;

  private RevertedRevisions() {}

  /** One warning for each revision that would be reverted, oldest first. */
  static List<Finding> by(String yaml, List<Revision> revisions) {
    List<Revision> all =
        revisions.subList(Math.max(0, revisions.size() - LOOKED_AT), revisions.size());
    Set<String> file = lines(yaml);
    int made = all.size() - 1;
    int least = Integer.MAX_VALUE;
    for (int i = all.size() - 1; i >= 0; i--) {
      int distance = distance(file, lines(all.get(i).yaml()));
      if (distance < least) {
        least = distance;
        made = i;
      }
    }
    if (least > file.size() / 2) {
      return List.of(); // The file is based on none of them.
    }
    List<Finding> undone = new ArrayList<>();
    for (int i = made + 1; i < all.size(); i++) {
      Set<String> before = lines(all.get(i - 1).yaml());
      Set<String> after = lines(all.get(i).yaml());
      Set<String> now = lines(all.getLast().yaml());
      if (isLost(after, before, now, file) || isLost(before, after, file, now)) {
        undone.add(finding(all.get(i)));
      }
    }
    return List.copyOf(undone);
  }

  /** Whether a line unique to {@code one} is in {@code there} but not in {@code here}. */
  private static boolean isLost(
      Set<String> one, Set<String> other, Set<String> there, Set<String> here) {
    return one.stream()
        .anyMatch(line -> !other.contains(line) && there.contains(line) && !here.contains(line));
  }

  private static Finding finding(Revision revision) {
    String reason = revision.reason().isEmpty() ? "" : " (" + revision.reason() + ")";
    return new Finding(
        ApplyWarning.REVISION_REVERTED,
        Finding.Severity.WARNING,
        SourcePosition.NONE,
        "this file reverts revision "
            + revision.number()
            + reason
            + ", applied by "
            + revision.author()
            + " at "
            + MOMENT.format(revision.at().atOffset(ZoneOffset.UTC)),
        "",
        "if you did not intend this, make your change with: hactl config edit");
  }

  private static Set<String> lines(String yaml) {
    return yaml.lines().map(String::strip).collect(Collectors.toSet());
  }

  /** How many lines only one of the two has. */
  private static int distance(Set<String> one, Set<String> other) {
    Set<String> common = new HashSet<>(one);
    common.retainAll(other);
    return one.size() + other.size() - 2 * common.size();
  }
}
