package ha.simulation;

import ha.simulation.cluster.VolumeWorkload;
import ha.simulation.time.Dice;
import java.util.List;

/** The resources and faults of a run. */
enum RunKind {
  /** Random resources with simulated agents. */
  SERVICES,
  /** One volume with contents, and its user. */
  VOLUME,
  /** Several VMs, and everyday events that must not stop them. */
  VMS,
  /** The same on the setups of {@code hactl init --vms}, with the default timeouts. */
  SETUPS;

  boolean hasSeveralVms() {
    return this == VMS || this == SETUPS;
  }

  List<VolumeWorkload> workloads(Dice dice) {
    return switch (this) {
      case SERVICES -> List.of();
      case VOLUME -> List.of(dice.chance(0.8) ? VolumeWorkload.VM : VolumeWorkload.FILE_SYSTEM);
      case VMS, SETUPS ->
          List.of(VolumeWorkload.VM, VolumeWorkload.SECOND_VM, VolumeWorkload.THIRD_VM)
              .subList(0, dice.chance(0.8) ? 2 : 3);
    };
  }
}
