package ha.agents.drbd;

/** The location and the first words of a managed volume's DRBD file. */
public final class ManagedDrbdFile {
  private static final String MARK = "# Managed volume ";

  private ManagedDrbdFile() {}

  public static String path(String resource) {
    return "/etc/drbd.d/" + resource + ".res";
  }

  public static String mark(String volumeId) {
    return MARK + volumeId + ".";
  }

  static boolean isManaged(String text) {
    return text.startsWith(MARK);
  }
}
