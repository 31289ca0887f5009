package ha.model.backup;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A backup that the cluster has stored and not deleted.
 *
 * @param id its short ID, which a repair or a copy of the repository can change
 * @param at identifies it among the backups of its subject
 */
public record KeptBackup(String id, Instant at) {
  public static KeptBackup of(StoredBackup backup) {
    return new KeptBackup(backup.shortId(), backup.at());
  }

  /** Omits the middle of a longer list. */
  static List<KeptBackup> atMost(int count, List<KeptBackup> all) {
    return all.size() <= count
        ? List.copyOf(all)
        : Stream.concat(all.stream().limit(count / 2), all.stream().skip(all.size() - count / 2))
            .toList();
  }
}
