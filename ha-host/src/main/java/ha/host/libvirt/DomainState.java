package ha.host.libvirt;

/**
 * The state of a domain.
 *
 * @param description the output of {@code virsh domstate --reason}, such as "paused (user)"
 */
public record DomainState(String description) {
  public static final DomainState RUNNING = new DomainState("running");

  /** The meaning of an active domain's state. */
  public enum Phase {
    RUNNING,
    PAUSED,
    IO_ERROR,
    WATCHDOG,
    /** Starting, shutting down or migrating. */
    CHANGING,
    CRASHED
  }

  public Phase phase() {
    return switch (description) {
      case "paused (I/O error)" -> Phase.IO_ERROR;
      case "paused (migrating)", "paused (starting up)", "paused (shutting down)" -> Phase.CHANGING;
      case "paused (watchdog)" -> Phase.WATCHDOG;
      case "paused (crashed)", "paused (post-copy failed)" -> Phase.CRASHED;
      default ->
          switch (name()) {
            case "running", "idle" -> Phase.RUNNING;
            case "paused", "pmsuspended" -> Phase.PAUSED;
            case "crashed" -> Phase.CRASHED;
            default -> Phase.CHANGING;
          };
    };
  }

  public boolean isShutOff() {
    return name().equals("shut off");
  }

  /** The guest has suspended itself to memory, so {@code virsh resume} does not apply. */
  public boolean isAsleep() {
    return name().equals("pmsuspended");
  }

  public boolean isMigrating() {
    return description.equals("paused (migrating)");
  }

  private String name() {
    int reason = description.indexOf(" (");
    return reason < 0 ? description : description.substring(0, reason);
  }
}
