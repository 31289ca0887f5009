package ha.model.yaml.syntax;

import ha.model.definition.SourcePosition;
import ha.model.yaml.syntax.Finding.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects findings; the same one at the same place is kept once. */
public final class Findings {
  /** More of them help nobody. */
  public static final int MOST = 200;

  private static final int LONGEST = 400;

  private final Set<Finding> all = new LinkedHashSet<>();
  private final Map<SourcePosition, ConfusableCharacter> suspects = new LinkedHashMap<>();
  private boolean mild;

  /** Says why, if there is an error in this place; if there is none, it is worth a warning. */
  void suspect(SourcePosition position, ConfusableCharacter character) {
    suspects.putIfAbsent(position, character);
  }

  /** From now on what would be an error is only worth a warning. */
  public void mildFromHere() {
    mild = true;
  }

  public void error(SourcePosition position, String message, String expected, String fix) {
    add(true, position, message, expected, fix);
  }

  public void warning(SourcePosition position, String message, String expected, String fix) {
    add(false, position, message, expected, fix);
  }

  /** An error, or else a warning. */
  public void add(boolean error, SourcePosition position, String message, String expected, String fix) {
    Severity severity = error && !mild ? Severity.ERROR : Severity.WARNING;
    ConfusableCharacter cause = severity == Severity.ERROR ? suspects.get(position) : null;
    all.add(
        cause != null
            ? finding(severity, position, cause)
            : new Finding(
                severity, position, shortened(message), shortened(expected), shortened(fix)));
  }

  private static Finding finding(
      Severity severity, SourcePosition position, ConfusableCharacter character) {
    return new Finding(
        severity, position, character.message(), character.expected(), character.fix());
  }

  /** Names come from the file and may be of any length. */
  private static String shortened(String text) {
    return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
  }

  /** True if there are more findings than will be shown. */
  public boolean isFull() {
    return all.size() > MOST;
  }

  public boolean hasErrors() {
    return all.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
  }

  /** By place; past {@value #MOST} errors only their number. */
  public List<Finding> sorted() {
    List<Finding> result = new ArrayList<>(all);
    for (Map.Entry<SourcePosition, ConfusableCharacter> suspect : suspects.entrySet()) {
      if (!all.contains(finding(Severity.ERROR, suspect.getKey(), suspect.getValue()))) {
        result.add(finding(Severity.WARNING, suspect.getKey(), suspect.getValue()));
      }
    }
    Collections.sort(result);
    if (result.size() > MOST) {
      int more = result.size() - MOST;
      SourcePosition where = result.get(MOST).position();
      result = new ArrayList<>(result.subList(0, MOST));
      result.add(
          new Finding(
              hasErrors() ? Severity.ERROR : Severity.WARNING,
              where,
              "and " + more + " more findings from here on",
              "",
              ""));
    }
    return result;
  }
}
