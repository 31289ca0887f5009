package ha.pacemaker.cib;

/** Compares Pacemaker feature set versions, such as {@code 3.16.1}. */
final class FeatureSet {
  private FeatureSet() {}

  /** Whether the version is this one or a later one. */
  static boolean isSince(String version, int... since) {
    String[] parts = version.split("\\.");
    for (int i = 0; i < since.length; i++) {
      long part = i < parts.length ? CibStatus.number(parts[i], 0) : 0;
      if (part != since[i]) {
        return part > since[i];
      }
    }
    return true;
  }
}
