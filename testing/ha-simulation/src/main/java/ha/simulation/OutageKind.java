package ha.simulation;

import ha.simulation.cluster.Blueprint;
import java.util.Locale;

/** A fault that hits a healthy cluster and is not repaired until the cluster has handled it. */
enum OutageKind {
  NODE_DIES,
  NODE_HANGS,
  DAEMON_DIES,
  DAEMON_PAUSES,
  SPLIT,
  SPLIT_WITH_REJECT,
  SPLIT_WITH_FALSE_OFF,
  BRIEF_REJECT,
  ONE_MEMBER_REACHES_BMC,
  MIGRATION_TARGET_CUT,
  START_FAILS,
  STOP_FAILS,
  START_AND_STOP_FAIL,
  CRASH_LOOP,
  INTERRUPTED_START,
  FENCE_OFF,
  FENCE_CONFIRM,
  RESTORED_LAST_MAN,
  RENAME_WHILE_AWAY,
  SURVIVOR_LOSES_WITNESS;

  /** How often it is drawn for this cluster, relative to the others; 0 if it does not apply. */
  int weight(Blueprint blueprint) {
    int nodes = blueprint.nodes().size();
    int hosts = nodes - blueprint.definitions().witnesses().size();
    boolean resets = blueprint.hardware().watchdog().isPresent();
    return switch (this) {
      case SPLIT, SPLIT_WITH_REJECT -> nodes == 2 ? 2 : 1;
      case SPLIT_WITH_FALSE_OFF -> blueprint.fencesBy("ipmi") ? 2 : 0;
      case ONE_MEMBER_REACHES_BMC -> hosts > 2 && !resets ? 3 : 0;
      case MIGRATION_TARGET_CUT -> resets ? 6 : 1;
      case FENCE_OFF, FENCE_CONFIRM -> resets ? 0 : 1;
      case RESTORED_LAST_MAN -> nodes == 2 && !resets ? 2 : 0;
      case SURVIVOR_LOSES_WITNESS -> hosts < nodes ? 4 : 0;
      case NODE_DIES,
          NODE_HANGS,
          DAEMON_DIES,
          DAEMON_PAUSES,
          BRIEF_REJECT,
          START_FAILS,
          STOP_FAILS,
          START_AND_STOP_FAIL,
          CRASH_LOOP,
          INTERRUPTED_START,
          RENAME_WHILE_AWAY ->
          1;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
