package ha.backup.offsite;

import ha.model.json.Json;
import ha.model.system.OptionalFiles;
import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The arrival of the backups in an off-site copy, and its checks. It is a file in the copy's
 * directory.
 *
 * @param pulls in the order in which they ran, whatever their times are
 * @param expired the original IDs of the expired backups, which must not be pulled again
 * @param health absent if the copy has never been checked
 */
record PullHistory(List<PullArrival> pulls, List<String> expired, Optional<CopyHealth> health) {
  static final String FILE = "ha-pulls.json";
  static final PullHistory EMPTY = new PullHistory(List.of(), List.of(), Optional.empty());

  /** The backups of one pull, by their IDs in the copy. The time is the puller's. */
  record PullArrival(Instant time, List<String> backups) {}

  /**
   * A missing or damaged file is an empty history, so that all backups arrive again, and all data
   * is read.
   */
  static PullHistory read(Path copy) {
    try {
      return Json.read(OptionalFiles.text(copy.resolve(FILE)).orElse("{}"), PullHistory.class);
    } catch (IllegalArgumentException e) {
      return EMPTY;
    }
  }

  void write(Path copy) throws IOException {
    PrivateFiles.replaceForGood(
        copy.resolve(FILE), (Json.pretty(this) + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Adds a pull with those of the backups that have no arrival yet, if there are any. */
  PullHistory plus(Instant now, List<String> backups) {
    Set<String> known = new HashSet<>();
    pulls.forEach(pull -> known.addAll(pull.backups()));
    List<String> added = backups.stream().filter(known::add).toList();
    List<PullArrival> all = new ArrayList<>(pulls);
    if (!added.isEmpty()) {
      all.add(new PullArrival(now, added));
    }
    return new PullHistory(all, expired, health);
  }

  PullHistory with(CopyHealth next) {
    return new PullHistory(pulls, expired, Optional.of(next));
  }

  /** A backup keeps its arrival when a repair gives it a new ID. */
  PullHistory withIds(UnaryOperator<String> newId) {
    return new PullHistory(
        pulls.stream()
            .map(pull -> new PullArrival(pull.time(), pull.backups().stream().map(newId).toList()))
            .toList(),
        expired,
        health);
  }

  /** Omits the arrivals of the backups that no longer exist, and replaces the expired IDs. */
  PullHistory cleaned(Predicate<String> exists, Collection<String> allExpired) {
    return new PullHistory(
        pulls.stream()
            .map(pull ->
                new PullArrival(pull.time(), pull.backups().stream().filter(exists).toList()))
            .filter(pull -> !pull.backups().isEmpty())
            .toList(),
        List.copyOf(allExpired),
        health);
  }
}
