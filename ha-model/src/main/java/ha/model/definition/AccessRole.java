package ha.model.definition;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The role of a non-root user. Each role includes the permissions of those before it. */
public enum AccessRole {
  /** Read-only access, excluding the configuration because it may contain passwords. */
  VIEWER,
  /** May also run commands whose safety the cluster can verify. */
  OPERATOR,
  /** Has the same cluster permissions as root. */
  ADMIN;

  /** The prefix of a user name in the configuration. */
  public static final String USER = "user:";

  /** The prefix of a group name in the configuration. */
  public static final String GROUP = "group:";

  /** Whether this role has all permissions of {@code needed}. */
  public boolean includes(AccessRole needed) {
    return compareTo(needed) >= 0;
  }

  /** The highest role that {@code access} grants to the user or its groups, if any. */
  public static Optional<AccessRole> of(
      SortedMap<AccessRole, List<String>> access, String user, Collection<String> groups) {
    Set<String> names = new HashSet<>(Set.of(USER + user));
    groups.forEach(group -> names.add(GROUP + group));
    return access.entrySet().stream()
        .filter(entry -> entry.getValue().stream().anyMatch(names::contains))
        .map(Map.Entry::getKey)
        .reduce((lower, higher) -> higher);
  }
}
