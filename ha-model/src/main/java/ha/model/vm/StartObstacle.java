package ha.model.vm;

/**
 * A reason why a VM may not start on a host.
 *
 * @param subject the path or name of the item that is {@link Cause#MISSING}; otherwise empty
 */
public record StartObstacle(Cause kind, String subject, String text) {
  /** The kinds of obstacles. */
  public enum Cause {
    /** The definition cannot start on this host. */
    REJECTED,
    /** Something is absent now. Another resource may provide it before the start. */
    MISSING,
    /** Another VM has the same UUID. */
    DUPLICATE,
    /** The hypervisor did not answer. */
    UNCHECKED
  }

  public static StartObstacle rejected(String text) {
    return new StartObstacle(Cause.REJECTED, "", text);
  }

  public static StartObstacle unchecked(String why) {
    return new StartObstacle(Cause.UNCHECKED, "", "the definition could not be checked: " + why);
  }

  public static StartObstacle missing(String subject, String text) {
    return new StartObstacle(Cause.MISSING, subject, text);
  }

  public static StartObstacle missingFile(String kind, String path) {
    return missing(path, "the " + kind + " " + path + " does not exist");
  }

  public static StartObstacle missingInterface(String kind, String name) {
    return missing("/sys/class/net/" + name, "the " + kind + " " + name + " does not exist");
  }
}
