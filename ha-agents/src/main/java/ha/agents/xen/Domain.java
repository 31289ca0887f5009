package ha.agents.xen;

import java.util.Locale;
import java.util.Optional;

/**
 * One domain of a hypervisor.
 *
 * @param memoryMib that it was given
 * @param uuid in lower case, where the list tells it
 * @param name {@link #NAMELESS} where the tools have forgotten it
 * @param reason why it shut down: {@code poweroff}, {@code suspend} …; empty if it did not
 * @param resumable it is suspended, and nobody has begun to destroy it
 */
record Domain(
    String name,
    int id,
    long memoryMib,
    State state,
    Optional<String> uuid,
    String reason,
    boolean resumable) {
  /**
   * What {@code xl list} calls a domain that XenStore does not know. Destroying takes the name away
   * first; the hypervisor keeps the domain for as long as somebody uses its memory, such as a
   * request to a disk that is not done.
   */
  static final String NAMELESS = "(null)";

  /** What a migration calls the copy that is still being received. */
  static final String INCOMING = "--incoming";

  /** What a migration calls the copy that it has sent away. */
  static final String SENT = "--migratedaway";

  /** What a domain is at the moment. */
  enum State {
    /** It runs, or waits for something. */
    RUNNING,
    /** It does nothing until somebody unpauses it. */
    PAUSED,
    /** Its system has shut down; what is left of it is kept or being cleared. */
    SHUT_DOWN,
    CRASHED,
    /** It is being destroyed. */
    DYING;

    /** For people. */
    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Whether it is a half of a migration. */
  boolean isHalf() {
    return name.endsWith(INCOMING) || name.endsWith(SENT);
  }

  boolean isNameless() {
    return name.equals(NAMELESS);
  }

  /** True if the guest is running or paused. */
  boolean isAlive() {
    return state == State.RUNNING || state == State.PAUSED;
  }

  /** Whether it may write to its disks. */
  boolean mayRun() {
    return state == State.RUNNING;
  }

  /** "domain 7 'web' (UUID 50bc…), paused", for people. */
  String sentence() {
    return "domain "
        + id
        + (isNameless() ? " without a name" : " '" + name + "'")
        + uuid.map(u -> " (UUID " + u + ")").orElse("")
        + ", "
        + state.word()
        + (reason.isEmpty() ? "" : " by " + reason);
  }
}
