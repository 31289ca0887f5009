package ha.core;

import ha.core.call.Lane;
import ha.core.controller.event.CoreEffect;
import ha.core.controller.event.CoreEvent;
import ha.membership.agreement.AgreementEvent;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NewDefault;
import ha.model.ledger.Position;
import ha.model.ledger.Revision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** Seeds the replicated log with the initial configuration, and compacts it periodically. */
final class LedgerMaintenance {
  /** The number of entries that triggers compaction. */
  private static final long COMPACT_AFTER = 500;

  /**
   * The total configuration length, in characters, that also triggers compaction. A starting daemon
   * parses all revisions, and a joining one receives them in one message.
   */
  private static final long COMPACT_AFTER_LENGTH = 1L << 20;

  private static final long SEED_TOKEN = Long.MIN_VALUE;

  private final NodeCore.Seed seed;
  private boolean seeded;
  private long snapshotAsked;
  private long snapshotRevision;
  private long seenRevision;

  /**
   * @param snapshot the snapshot loaded from disk
   */
  LedgerMaintenance(NodeCore.Seed seed, ClusterRecord snapshot) {
    this.seed = seed;
    this.snapshotAsked = snapshot.position().index();
    this.snapshotRevision = revision(snapshot);
    this.seenRevision = snapshotRevision;
  }

  /** The work of writing a snapshot, which takes too long for the core's thread. */
  static CoreEffect snapshot(ClusterRecord record) {
    Position at = record.position();
    return new CoreEffect.RunOnWorker(
        Lane.SHORT,
        () ->
            new CoreEvent.ForAgreement(
                new AgreementEvent.SnapshotSerialized(at.index(), at.term(), Json.text(record))));
  }

  private static long revision(ClusterRecord record) {
    return record.revision().map(Revision::number).orElse(0L);
  }

  /** The first leader of an empty log writes the configuration that it was started with. */
  Optional<AgreementEvent> seed(
      boolean leading, ClusterRecord record, IntSupplier format, Instant wall) {
    if (!leading) {
      seeded = false;
      return Optional.empty();
    }
    if (record.revision().isPresent() || seeded || seed.yaml().isEmpty()) {
      return Optional.empty();
    }
    seeded = true;
    // The configuration comes last, so that no replica is promoted before its mark is recorded.
    List<LedgerEntry> entries = new ArrayList<>(seed.storage().entries(record.position(), wall));
    var first =
        new LedgerEntry.DefinitionsApplied(
            wall, seed.yaml(), seed.author(), "initial configuration");
    entries.add(
        seed.storage().formerDefaults().isPresent()
            ? first
            : first.withNewDefaults(format.getAsInt() >= NewDefault.FORMAT));
    return Optional.of(new AgreementEvent.Append(SEED_TOKEN, entries));
  }

  /** Handles a finished append, and returns whether it was the initial configuration. */
  boolean ended(long token, boolean done) {
    if (token == SEED_TOKEN) {
      seeded = done;
    }
    return token == SEED_TOKEN;
  }

  /** Whether enough was written since the last snapshot to take a new one. */
  boolean isDue(ClusterRecord record, LongSupplier entriesSince) {
    Position at = record.position();
    boolean few =
        at.index() < snapshotAsked + COMPACT_AFTER || entriesSince.getAsLong() < COMPACT_AFTER;
    if (!isLong(record) && few) {
      return false;
    }
    snapshotAsked = at.index();
    snapshotRevision = seenRevision;
    return true;
  }

  /** Whether the revisions since the last snapshot exceed the limit. Checked once per revision. */
  private boolean isLong(ClusterRecord record) {
    long newest = revision(record);
    if (newest == seenRevision) {
      return false;
    }
    seenRevision = newest;
    long length =
        record.revisions().stream()
            .filter(revision -> revision.number() > snapshotRevision)
            .mapToLong(revision -> revision.yaml().length())
            .sum();
    return length > COMPACT_AFTER_LENGTH;
  }
}
