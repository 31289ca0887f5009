package ha.daemon.runtime.host;

/**
 * The daemon's JAR files. The JVM opens them lazily, so it could load classes from a newer version
 * after an upgrade.
 */
public final class DaemonJars {
  private DaemonJars() {}

  /**
   * Opens all JARs, so that this daemon keeps its own classes after an upgrade. Looking up a
   * nonexistent resource searches every JAR.
   */
  public static void open() {
    boolean found = DaemonJars.class.getResource("/in-no-jar-at-all") != null;
    if (found) {
      throw new IllegalStateException("unexpected file in a jar");
    }
  }
}
