package ha.simulation.fault;

import java.time.Duration;
import java.util.Locale;

/**
 * One fault or administrator action.
 *
 * @param at the time since the random faults started
 * @param a the affected host
 * @param b a second host, if one is needed
 * @param span the duration
 * @param salt the source of all other random choices
 */
public record Fault(Kind kind, Duration at, int a, int b, Duration span, long salt) {
  public enum Kind {
    POWER_LOSS(3),
    STAYS_DEAD(1),
    DAEMON_KILL(3),
    KILL_DURING_START(2),
    DAEMON_PAUSE(4),
    PAUSE_MIDWAY(3),
    MACHINE_FREEZE(3),
    SLOW_STEP(3),
    CUT(4),
    CUT_ONE_WAY(3),
    ISOLATE(4),
    ISOLATE_ONE_WAY(2),
    REJECT(2),
    MIGRATION_TARGET_CUT(2),
    FLAP(2),
    ALL_LINKS(3),
    LOSS(2),
    SLOW_NETWORK(2),
    DUPLICATES(1),
    BMC_DEAD(2),
    BMC_SLOW(2),
    BMC_LYING(2),
    BMC_MUTE(2),
    BMC_CUT(2),
    BMC_LATE(2),
    BMC_FORGETFUL(2),
    BMC_FALSE_OFF(3),
    FENCE_DISK_CUT(2),
    DIES_HAVING_FENCED(3),
    START_FAILS(2),
    START_HALF_DONE(2),
    START_HANGS(2),
    STOP_FAILS(2),
    STOP_HANGS(2),
    DEVICE_HELD(2),
    LOOK_UNKNOWN(2),
    LOOK_HANGS(1),
    MIGRATION_FAILS(2),
    SLOW_AGENTS(2),
    RESOURCE_DIES(4),
    RESOURCE_BY_HAND(1),
    DISK_FULL(2),
    DISK_SLOW(2),
    DISK_RESTORED(1),
    CLOCK_JUMP(2),
    ALL_POWER_LOSS(1),
    BOOT_APART(1),
    REPLICA_DISK_FAILS(8),
    REPLICATION_CUT(8),
    REPLICA_HOST_DIES(8),
    SLOW_HOST(3),
    UNMIGRATABLE(3),
    FAN_FAILS(5),
    UPLINK_LOST(5),
    MIGRATION_TARGET_DIES(2),
    ELECTION(4),
    ELECTION_IN_MIGRATION(3),
    STANDBY(3),
    UNSTANDBY(3),
    MIGRATE(5),
    MAINTENANCE(2),
    STOP_RESOURCE(2),
    START_RESOURCE(2),
    RESTART_RESOURCE(1),
    CLEANUP(2),
    APPLY(4),
    ADD_RESOURCE(2),
    RENAME_RESOURCE(2),
    REMOVE_RESOURCE(1),
    CHANGE_WHILE_AWAY(1),
    CHANGE_TIMING(2),
    CHANGE_VOTES(1),
    LEAVE(3),
    HOST_REBOOT(3),
    EDIT_VM(4),
    ROLLBACK(3),
    SHUTDOWN_ALL(2),
    FENCE_ORDERED(1),
    FENCE_OFF(1),
    CONFIRM_OFF(2),
    CONFIRM_FALSELY(1);

    private final int weight;

    Kind(int weight) {
      this.weight = weight;
    }

    int weight() {
      return weight;
    }

    /** Whether this is an administrator action. */
    public boolean isOrder() {
      return compareTo(STANDBY) >= 0;
    }

    /** Whether the fault voids the guarantees. Only a few seeds include such faults. */
    boolean isRare() {
      return switch (this) {
        case RESOURCE_BY_HAND, DISK_RESTORED, CONFIRM_FALSELY -> true;
        default -> false;
      };
    }

    boolean needsVolume() {
      return switch (this) {
        case REPLICA_DISK_FAILS, REPLICATION_CUT, REPLICA_HOST_DIES, ROLLBACK, SHUTDOWN_ALL -> true;
        default -> false;
      };
    }

    /** A run with a volume has no other resources, and no fault that would excuse a lost write. */
    boolean suitsVolume() {
      return switch (this) {
        case ADD_RESOURCE, RENAME_RESOURCE, REMOVE_RESOURCE, CHANGE_WHILE_AWAY -> false;
        default -> !isRare() && !needsVms();
      };
    }

    boolean needsVms() {
      return switch (this) {
        case SLOW_HOST,
            UNMIGRATABLE,
            FAN_FAILS,
            UPLINK_LOST,
            MIGRATION_TARGET_DIES,
            ELECTION,
            ELECTION_IN_MIGRATION,
            HOST_REBOOT,
            EDIT_VM ->
            true;
        default -> false;
      };
    }

    String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** A number from 0 to {@code bound} - 1, derived from {@link #salt} and {@code part}. */
  int chosen(int bound, int part) {
    return (int) Math.floorMod((salt >>> (8 * part)) & 0xffff, (long) bound);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%.3f s %s a=%d b=%d for %d ms",
        at.toMillis() / 1000.0,
        kind.text(),
        a,
        b,
        span.toMillis());
  }
}
