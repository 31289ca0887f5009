package ha.fencing;

import ha.fencing.device.FenceDevice;
import ha.model.MonoTime;
import java.util.List;
import java.util.Optional;

/** The last phase of a fence: which devices are asked next to power the node on, and when. */
final class PowerOnPhase {
  /** The next step after a power-on attempt. */
  enum Next {
    RETRY,
    DONE,
    FAILED
  }

  private final List<List<FenceDevice>> levels;
  private final PowerOffCommands commands;
  private int level = 1;
  private MonoTime notBefore;

  /** Skips devices that isolate the node. The node unfences itself after it has joined. */
  PowerOnPhase(List<List<FenceDevice>> devices, PowerOffCommands commands, MonoTime notBefore) {
    this.levels =
        devices.stream()
            .map(all -> all.stream().filter(d -> !d.unfences()).toList())
            .filter(all -> !all.isEmpty())
            .toList();
    this.commands = commands;
    this.notBefore = notBefore;
  }

  /** The levels that control the power, if any. A watchdog or disk cannot power a node on. */
  static Optional<List<List<FenceDevice>>> powerLevels(List<List<FenceDevice>> levels) {
    List<List<FenceDevice>> power =
        levels.stream()
            .filter(level -> level.stream().anyMatch(d -> d.readsPower() && !d.unfences()))
            .toList();
    return power.isEmpty() ? Optional.empty() : Optional.of(power);
  }

  /**
   * The devices that have fenced the node. If they only waited for its reset, an earlier level or
   * attempt may have cut the power without confirming it, so the power devices are used instead.
   */
  static List<List<FenceDevice>> levelsAfterFence(
      List<List<FenceDevice>> levels, PowerOffCommands commands) {
    boolean onlyReset = commands.toPowerOn().stream().noneMatch(FenceDevice::readsPower);
    Optional<List<List<FenceDevice>>> power = powerLevels(levels).filter(_ -> onlyReset);
    power.ifPresent(_ -> commands.effectWasNotSeen());
    return power.orElse(List.of(commands.toPowerOn()));
  }

  boolean isEmpty() {
    return levels.isEmpty();
  }

  /** The current level, starting at 1. */
  int level() {
    return level;
  }

  List<FenceDevice> devices() {
    return levels.get(level - 1);
  }

  MonoTime notBefore() {
    return notBefore;
  }

  /**
   * Retries until the deadline, because nobody else would power the node on. Also repeats a
   * successful attempt while a device may still execute a second power-off.
   */
  Next answered(boolean on, MonoTime now, MonoTime retryAt, MonoTime deadline) {
    if (on) {
      notBefore = retryAt.min(commands.end());
      return commands.mayRepeat(now) ? Next.RETRY : Next.DONE;
    }
    if (level < levels.size()) {
      level++;
      return Next.RETRY;
    }
    level = 1;
    notBefore = retryAt;
    return retryAt.before(deadline) ? Next.RETRY : Next.FAILED;
  }
}
