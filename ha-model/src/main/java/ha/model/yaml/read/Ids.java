package ha.model.yaml.read;

import ha.model.definition.SourcePosition;
import ha.model.yaml.syntax.FindingCode;
import ha.model.yaml.syntax.Findings;
import java.util.HashMap;
import java.util.Map;

/** Keeps the explicit and generated IDs of constraints, sets, rules and operations unique. */
final class Ids {
  private final Findings findings;
  private final Map<String, SourcePosition> taken = new HashMap<>();

  Ids(Findings findings) {
    this.findings = findings;
  }

  /** Reserves an explicit ID. Reports an error and returns false if it is invalid or in use. */
  boolean claim(String id, SourcePosition position) {
    if (!DefinedNames.good(id, 255)) {
      findings.error(
          FindingCode.CONFIG_INVALID_NAME,
          position,
          "id '" + id + "' is too long or contains invalid characters",
          "letters, digits and ._-:@",
          "write " + DefinedNames.repaired(id));
      return false;
    }
    SourcePosition earlier = taken.putIfAbsent(id, position);
    if (earlier != null) {
      findings.error(
          FindingCode.CONFIG_DUPLICATE_NAME,
          position,
          "id '"
              + id
              + "' is already used"
              + (earlier.line() > 0 ? " on line " + earlier.line() : ""),
          "a unique id",
          "change the id, or remove it");
      return false;
    }
    return true;
  }

  /** Reserves {@code base}, with the first numeric suffix that makes it unique if necessary. */
  String unique(String base, SourcePosition position) {
    String id = base;
    for (int number = 2; taken.containsKey(id); number++) {
      id = base + "-" + number;
    }
    taken.put(id, position);
    return id;
  }
}
