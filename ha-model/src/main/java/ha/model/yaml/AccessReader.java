package ha.model.yaml;

import ha.model.definition.AccessRole;
import ha.model.key.Spelling;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads who may do what beside root. */
final class AccessReader {
  /** As useradd(8) and what directories of users allow. */
  private static final Pattern NAME =
      Pattern.compile("(user|group):[\\p{L}\\p{N}_][\\p{L}\\p{N}_.@\\\\-]*\\$?");

  private final Values values;

  AccessReader(Reading reading) {
    this.values = reading.values;
  }

  SortedMap<AccessRole, List<String>> read(Fields fields) {
    SortedMap<AccessRole, List<String>> access = new TreeMap<>();
    for (AccessRole role : AccessRole.values()) {
      List<String> who = fields.each(Spelling.of(role), this::who);
      if (!who.isEmpty()) {
        access.put(role, who);
      }
    }
    return access;
  }

  private Optional<String> who(Yaml value) {
    Optional<String> text = values.text(value, "who has this role");
    text.filter(who -> !NAME.matcher(who).matches())
        .ifPresent(who ->
            values.wrong(
                value,
                "who has this role",
                "user:NAME or group:NAME",
                NAME.matcher(AccessRole.USER + who).matches()
                    ? "write user:" + who + " or group:" + who
                    : "write it as in group:staff"));
    return text.filter(who -> NAME.matcher(who).matches());
  }
}
