package ha.fencing;

import ha.fencing.device.FenceDevice;
import ha.model.DeviceId;
import ha.model.MonoTime;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Tracks power-off commands that may still take effect, and the devices to power on afterward. */
final class PowerOffCommands {
  private final Set<DeviceId> told = new HashSet<>();
  private final Set<FenceDevice> open = new LinkedHashSet<>();
  private final Set<FenceDevice> toSwitchOn = new LinkedHashSet<>();
  private boolean mayRepeat;
  private boolean takenOver;
  private boolean effectUnseen;
  private MonoTime end;

  PowerOffCommands(MonoTime now) {
    end = now;
  }

  /** Records permission to send a power-off, which may take effect until {@code latest}. */
  void permit(DeviceId device, MonoTime latest) {
    mayRepeat |= !told.add(device);
    end = latest;
  }

  /** Records that the devices may have executed the command, or may still do so. */
  void markPending(List<FenceDevice> devices) {
    open.addAll(devices);
  }

  /** Records that no change from on to off was seen, so the command may still be pending. */
  void effectWasNotSeen() {
    effectUnseen = true;
  }

  /** A power-on before this could be undone by a power-off that is still pending. */
  MonoTime earliestPowerOn(MonoTime now) {
    return effectUnseen ? end.max(now) : now;
  }

  /** Records that these devices are needed to restore the power. */
  void addForPowerOn(List<FenceDevice> devices) {
    toSwitchOn.addAll(devices);
  }

  /**
   * Inherits the pending commands and power-on duties of a replaced fence.
   *
   * @param isDone whether the earlier fence confirmed the node off
   * @param returns whether the earlier fence would have powered the node on again
   */
  void takeOver(PowerOffCommands earlier, boolean isDone, boolean returns) {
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

  boolean isEmpty() {
    return told.isEmpty();
  }

  List<FenceDevice> open() {
    return List.copyOf(open);
  }

  List<FenceDevice> toPowerOn() {
    return List.copyOf(toSwitchOn);
  }

  /** The time after which no pending command can take effect. */
  MonoTime end() {
    return end;
  }

  /** Whether a second power-off command may still take effect. */
  boolean mayRepeat(MonoTime now) {
    return mayRepeat && now.before(end);
  }
}
