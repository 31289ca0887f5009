package ha.fencing;

import ha.fencing.device.FenceDevice;
import ha.model.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Which level of devices a fence tries next, and how long it pauses after the last one. */
final class FenceLevels {
  private final List<List<FenceDevice>> all;
  private final FencerSettings settings;
  private int number = 1;
  private boolean onlyRefusals = true;
  private boolean firstPass = true;
  private Duration backOff;

  FenceLevels(List<List<FenceDevice>> all, FencerSettings settings) {
    this.all = all;
    this.settings = settings;
    this.backOff = settings.firstBackOff();
  }

  /** The current level, starting at 1. */
  int number() {
    return number;
  }

  /** Later passes give a slow device its time, unless the next level needs no login. */
  boolean sharesTurn() {
    return hasNext() && (firstPass || all.get(number).stream().noneMatch(FenceDevice::readsPower));
  }

  boolean areSeveral() {
    return all.size() > 1;
  }

  boolean hasNext() {
    return number < all.size();
  }

  List<FenceDevice> devices() {
    return all.get(number - 1);
  }

  /** The current level's share of the remaining time, so that later levels get theirs. */
  Duration share(Duration remaining) {
    return remaining.dividedBy(all.size() - number + 1);
  }

  /** Moves on after a failure; returns the pause if that starts another pass. */
  Optional<Duration> next(boolean refused) {
    onlyRefusals &= refused;
    if (number < all.size()) {
      number++;
      return Optional.empty();
    }
    // Repeated logins with a wrong password could lock the account.
    Duration pause = onlyRefusals ? settings.lastingBackOff() : backOff;
    backOff = Durations.min(backOff.multipliedBy(2), settings.lastBackOff());
    number = 1;
    firstPass = false;
    onlyRefusals = true;
    return Optional.of(pause);
  }
}
