package ha.fencing;

import ha.fencing.device.FenceDevice;
import ha.model.DeviceId;
import ha.model.MonoTime;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Orders to switch off that devices have got, and may carry out late; and what follows from them.
 */
final class PowerOffOrders {
  private final Set<DeviceId> told = new HashSet<>();
  private final Set<FenceDevice> open = new LinkedHashSet<>();
  private final Set<FenceDevice> toSwitchOn = new LinkedHashSet<>();
  private boolean mayRepeat;
  private boolean takenOver;
  private boolean effectUnseen;
  private MonoTime end;

  PowerOffOrders(MonoTime now) {
    end = now;
  }

  /** A device may order the node off now, and that may happen until {@code latest}. */
  void give(DeviceId device, MonoTime latest) {
    mayRepeat |= !told.add(device);
    end = latest;
  }

  /** The devices may have done what they were told, or may yet do it. */
  void leaveOpen(List<FenceDevice> devices) {
    open.addAll(devices);
  }

  /** A device read off before the power-off, so nothing shows when it has executed that. */
  void effectWasNotSeen() {
    effectUnseen = true;
  }

  /** A power-on before this could be undone by a power-off that is still pending. */
  MonoTime earliestPowerOn(MonoTime now) {
    return effectUnseen ? end.max(now) : now;
  }

  /** The node is to have its power back from these. */
  void owePower(List<FenceDevice> devices) {
    toSwitchOn.addAll(devices);
  }

  /**
   * Whoever takes a fence's place takes over what it owes.
   *
   * @param isDone whether the node was read as off since
   * @param returns whether it was to be switched on again
   */
  void takeOver(PowerOffOrders earlier, boolean isDone, boolean returns) {
    takenOver = true;
    mayRepeat = earlier.mayRepeat || (!isDone && !earlier.open.isEmpty());
    effectUnseen = earlier.effectUnseen;
    end = earlier.end;
    if (returns) {
      toSwitchOn.addAll(earlier.toSwitchOn);
    }
  }

  /** Whether an earlier fence of the node may have switched it. */
  boolean areTakenOver() {
    return takenOver;
  }

  boolean areNone() {
    return told.isEmpty();
  }

  List<FenceDevice> open() {
    return List.copyOf(open);
  }

  List<FenceDevice> toSwitchOn() {
    return List.copyOf(toSwitchOn);
  }

  /** From then on no device does anything that it was told. */
  MonoTime end() {
    return end;
  }

  /** Whether the node may lose its power once more after it was off. */
  boolean mayRepeat(MonoTime now) {
    return mayRepeat && now.before(end);
  }
}
