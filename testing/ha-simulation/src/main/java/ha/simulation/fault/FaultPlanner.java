package ha.simulation.fault;

import ha.model.definition.ClusterSettings;
import ha.model.definition.Definitions;
import ha.model.definition.UplinkSettings;
import ha.model.hardware.HardwareSettings;
import ha.simulation.fault.Fault.Kind;
import ha.simulation.time.Dice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Generates a fault schedule. Each seed has its own subset of fault kinds and its own rate. */
public final class FaultPlanner {
  private static final double RARE = 0.04;

  private static final Set<Kind> FREQUENT_WITH_VMS =
      Set.of(Kind.STANDBY, Kind.UNSTANDBY, Kind.MIGRATE);
  private static final Set<Kind> RARE_WITH_VMS =
      Set.of(
          Kind.POWER_LOSS,
          Kind.DAEMON_KILL,
          Kind.LEAVE,
          Kind.REPLICATION_CUT,
          Kind.MIGRATION_FAILS,
          Kind.START_FAILS,
          Kind.SLOW_AGENTS,
          Kind.LOOK_UNKNOWN,
          Kind.RESOURCE_DIES,
          Kind.STOP_RESOURCE,
          Kind.START_RESOURCE,
          Kind.RESTART_RESOURCE,
          Kind.CLEANUP,
          Kind.APPLY);

  private final Dice dice;
  private final ClusterSettings settings;

  private FaultPlanner(Dice dice, ClusterSettings settings) {
    this.dice = dice;
    this.settings = settings;
  }

  /** Returns faults in chronological order, all before {@code end}. */
  public static List<Fault> plan(Dice dice, ClusterSettings settings, Duration end) {
    FaultPlanner planner = new FaultPlanner(dice, settings);
    return planner.plan(planner.kinds(), List.of(500L, 1500L, 4000L, 9000L), end);
  }

  /**
   * The schedule for a cluster with a volume. Faults are rarer, so that the VM runs between them.
   */
  public static List<Fault> planForVolume(Dice dice, ClusterSettings settings, Duration end) {
    FaultPlanner planner = new FaultPlanner(dice, settings);
    return planner.plan(planner.volumeKinds(), List.of(3000L, 8000L, 15_000L), end);
  }

  /**
   * The schedule for a cluster with several VMs. Most of these faults are no reason to stop a VM.
   */
  public static List<Fault> planForVms(Dice dice, Definitions definitions, Duration end) {
    List<Kind> enabled = new ArrayList<>();
    for (Kind kind : Kind.values()) {
      double usual = kind.needsVms() ? 0.45 : RARE_WITH_VMS.contains(kind) ? 0.15 : 0;
      if (kind == Kind.FAN_FAILS
          ? HardwareSettings.of(definitions).evacuation()
          : kind == Kind.UPLINK_LOST
              ? UplinkSettings.areSetIn(definitions)
              : dice.chance(FREQUENT_WITH_VMS.contains(kind) ? 0.7 : usual)) {
        enabled.addAll(Collections.nCopies(kind.weight(), kind));
      }
    }
    return new FaultPlanner(dice, definitions.cluster())
        .plan(enabled, List.of(6000L, 12_000L, 20_000L), end);
  }

  private List<Kind> volumeKinds() {
    List<Kind> enabled = new ArrayList<>();
    double share = dice.pick(List.of(0.0, 0.05, 0.15, 0.4));
    for (Kind kind : Kind.values()) {
      boolean frequent =
          kind.needsVolume()
              || Set.of(Kind.POWER_LOSS, Kind.ALL_POWER_LOSS, Kind.DAEMON_KILL, Kind.MIGRATE)
                  .contains(kind);
      if (kind.suitsVolume() && dice.chance(frequent ? 0.6 : share)) {
        enabled.addAll(Collections.nCopies(kind.weight(), kind));
      }
    }
    return enabled;
  }

  private List<Kind> kinds() {
    List<Kind> enabled = new ArrayList<>();
    double share = dice.pick(List.of(0.15, 0.3, 0.5, 0.8));
    for (Kind kind : Kind.values()) {
      boolean on =
          !kind.needsVolume()
              && !kind.needsVms()
              && dice.chance(kind.isRare() ? RARE : kind == Kind.APPLY ? 0.7 : share);
      for (int i = 0; on && i < kind.weight(); i++) {
        enabled.add(kind);
      }
    }
    return enabled;
  }

  private List<Fault> plan(List<Kind> enabled, List<Long> meansMillis, Duration end) {
    List<Fault> faults = new ArrayList<>();
    long meanMillis = dice.pick(meansMillis);
    Duration at = Duration.ZERO;
    while (!enabled.isEmpty()) {
      boolean close = dice.chance(0.3);
      at = at.plus(dice.millis(0, close ? 300 : 2 * meanMillis));
      if (at.compareTo(end) >= 0) {
        break;
      }
      Kind kind = dice.pick(enabled);
      faults.add(
          new Fault(
              kind, at, dice.below(60), dice.below(60), span(kind), dice.next() & Long.MAX_VALUE));
    }
    return faults;
  }

  private Duration span(Kind kind) {
    return switch (kind) {
      case DAEMON_PAUSE,
          PAUSE_MIDWAY,
          MACHINE_FREEZE,
          SLOW_STEP,
          CUT,
          CUT_ONE_WAY,
          REJECT,
          ALL_LINKS,
          ISOLATE,
          ISOLATE_ONE_WAY -> {
        // Around the detection timeout, well beyond it, and beyond the default fence delay.
        long detection = settings.detection().toMillis();
        long base = dice.pick(List.of(detection / 2, detection, 3 * detection, 12_000L, 25_000L));
        yield dice.millis(base / 2, base * 3 / 2);
      }
      case DAEMON_KILL -> dice.millis(200, dice.chance(0.2) ? 40_000 : 3000);
      case KILL_DURING_START -> dice.millis(100, 1500);
      case POWER_LOSS, ALL_POWER_LOSS, BOOT_APART -> dice.millis(1000, 40_000);
      case DISK_SLOW, DISK_FULL, DEVICE_HELD -> dice.millis(500, 15_000);
      case REPLICA_DISK_FAILS, REPLICATION_CUT, REPLICA_HOST_DIES ->
          dice.millis(500, dice.pick(List.of(8000L, 40_000L, 120_000L)));
      case SLOW_HOST, UNMIGRATABLE, FAN_FAILS -> dice.millis(20_000, 120_000);
      case UPLINK_LOST -> dice.millis(1000, 120_000);
      case LEAVE -> dice.millis(1000, 30_000);
      default -> dice.millis(2000, 40_000);
    };
  }
}
