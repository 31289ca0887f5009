package ha.agents.libvirt;

import ha.agents.AgentResult;
import java.util.Optional;

/** libvirt's answer to a query about one domain. */
sealed interface DomainStatus {
  /**
   * The domain is active.
   *
   * @param description the output of {@code virsh domstate --reason}, such as "paused (user)"
   */
  record Active(String uuid, String description) implements DomainStatus {
    Phase phase() {
      return switch (description) {
        case "paused (I/O error)" -> Phase.IO_ERROR;
        case "paused (migrating)", "paused (starting up)", "paused (shutting down)" ->
            Phase.CHANGING;
        case "paused (watchdog)" -> Phase.WATCHDOG;
        case "paused (crashed)", "paused (post-copy failed)" -> Phase.CRASHED;
        default ->
            switch (stateName(description)) {
              case "running", "idle" -> Phase.RUNNING;
              case "paused", "pmsuspended" -> Phase.PAUSED;
              case "crashed" -> Phase.CRASHED;
              default -> Phase.CHANGING;
            };
      };
    }

    /** The guest has suspended itself to memory, so {@code virsh resume} does not apply. */
    boolean isAsleep() {
      return stateName(description).equals("pmsuspended");
    }

    boolean isMigrating() {
      return description.equals("paused (migrating)");
    }

    String sentence() {
      return "libvirt reports the domain as " + description;
    }
  }

  /**
   * The domain is not defined, or it is shut off.
   *
   * @param nameClash the UUID of another domain that has this domain's name
   */
  record Inactive(Optional<String> nameClash) implements DomainStatus {}

  /**
   * libvirt cannot be queried.
   *
   * @param hung libvirtd accepted the query but did not answer, so it may still process requests
   */
  record Unreachable(String reason, boolean hung) implements DomainStatus {}

  /** The operation's time ended before libvirt answered. */
  record OutOfTime(AgentResult result) implements DomainStatus {}

  enum Phase {
    RUNNING,
    PAUSED,
    IO_ERROR,
    WATCHDOG,
    /** Starting, shutting down or migrating. */
    CHANGING,
    CRASHED
  }

  /** The output of {@code virsh domstate --reason} without the reason. */
  static String stateName(String description) {
    return description.replaceFirst(" \\(.*", "");
  }

  default boolean is(Phase phase) {
    return this instanceof Active active && active.phase() == phase;
  }

  default String describe() {
    return switch (this) {
      case Active active -> active.sentence();
      case Inactive _ -> "the domain is not running";
      case Unreachable unreachable -> "libvirt does not respond: " + unreachable.reason();
      case OutOfTime late -> late.result().reason();
    };
  }
}
