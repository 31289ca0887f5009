package ha.daemon.runtime.host;

/**
 * The jars of this program. The JVM opens each when it first looks for something in it, and takes
 * classes that it has not needed yet from whatever lies there by then.
 */
public final class DaemonJars {
  private DaemonJars() {}

  /**
   * Opens all of them, so that this daemon goes on with its own classes once another version is
   * installed. What exists nowhere is looked for everywhere.
   */
  public static void open() {
    boolean found = DaemonJars.class.getResource("/in-no-jar-at-all") != null;
    if (found) {
      throw new IllegalStateException("unexpected file in a jar");
    }
  }
}
