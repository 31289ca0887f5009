package ha.host.xen;

import ha.host.VmCounters;
import java.util.Locale;
import java.util.Optional;

/**
 * One Xen domain.
 *
 * @param memoryMib the allocated memory
 * @param uuid in lower case, if the list shows it
 * @param name {@link #NAMELESS} if XenStore no longer has the name
 * @param reason the shutdown reason, such as {@code poweroff} or {@code suspend}; otherwise empty
 * @param resumable true if it is suspended and is not being destroyed
 */
public record Domain(
    String name,
    int id,
    long memoryMib,
    State state,
    Optional<String> uuid,
    String reason,
    boolean resumable,
    VmCounters counters) {
  /**
   * The name that {@code xl list} shows for a domain without a XenStore entry. A destroy removes
   * the name first. The hypervisor keeps the domain while its memory is in use, for example by a
   * pending disk request.
   */
  public static final String NAMELESS = "(null)";

  /** The name suffix of a domain that is still being received in a migration. */
  public static final String INCOMING = "--incoming";

  /** The name suffix of the source domain after it has been sent. */
  public static final String SENT = "--migratedaway";

  public enum State {
    /** Running or blocked. */
    RUNNING,
    PAUSED,
    /** The guest has shut down, but the domain has not been removed yet. */
    SHUT_DOWN,
    CRASHED,
    /** It is being destroyed. */
    DYING;

    /** The name for messages. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** True for the temporary source or target domain of a migration. */
  public boolean isHalf() {
    return name.endsWith(INCOMING) || name.endsWith(SENT);
  }

  public boolean isNameless() {
    return name.equals(NAMELESS);
  }

  /** True if the guest is running or paused. */
  public boolean isAlive() {
    return state == State.RUNNING || state == State.PAUSED;
  }

  /** Whether it may write to its disks. */
  public boolean mayRun() {
    return state == State.RUNNING;
  }

  /** Describes the domain, such as "domain 7 'web' (UUID 50bc…), paused". */
  public String sentence() {
    return "domain "
        + id
        + (isNameless() ? " without a name" : " '" + name + "'")
        + uuid.map(u -> " (UUID " + u + ")").orElse("")
        + ", "
        + state.word()
        + (reason.isEmpty() ? "" : " by " + reason);
  }

  Domain with(VmCounters all) {
    return new Domain(name, id, memoryMib, state, uuid, reason, resumable, all);
  }
}
