package ha.core.identity;

import ha.api.FenceIdentity;
import ha.api.FenceIdentity.Proof;
import ha.core.identity.DeviceFault.Kind;
import ha.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;

/**
 * The evidence about one {@link PowerLevel}. Every member keeps a copy, and the newest copy wins.
 *
 * @param version grows with each change
 * @param latency time from the last real power-off to the first reading of off
 */
public record LevelEvidence(
    long version,
    Trust trust,
    Optional<DeviceFault> fault,
    Optional<Duration> latency,
    Optional<Instant> measured) {
  /** For a level of the first configuration, or one that was in use before an upgrade. */
  public static final LevelEvidence ASSUMED = initial(Trust.ASSUMED);

  /** For a level that was added or changed later. */
  public static final LevelEvidence NEW = initial(Trust.NEW);

  private static final Comparator<LevelEvidence> AGE =
      Comparator.comparingLong(LevelEvidence::version)
          .thenComparing(evidence -> evidence.fault().isPresent())
          .thenComparing(LevelEvidence::trust)
          .thenComparing(Json::text);

  /** How well the level is known. Among copies of one version, the later constant wins. */
  public enum Trust {
    /** Used until a check raises a doubt. */
    ASSUMED,
    /** Not used until it reports on while the node is online. */
    NEW,
    /** Reported on while the node was online, as the device of any running server would. */
    SEEN_ON,
    /** Every device reports the system GUID of the node. */
    GUID,
    /** The node was online, and went offline when the level cut the power. */
    TESTED
  }

  private static LevelEvidence initial(Trust trust) {
    return new LevelEvidence(0, trust, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** The newer of two copies. All members choose the same one. */
  public LevelEvidence merge(LevelEvidence other) {
    return equals(other) || AGE.compare(this, other) > 0 ? this : other;
  }

  /** Why the level must not be used to fence; empty if it may. */
  public Optional<String> objection(PowerLevel level) {
    if (fault.isPresent() || trust != Trust.NEW) {
      return fault.map(f -> f.text(level));
    }
    return Optional.of(
        "%s is new or changed and has never reported 'power on' while %s was online. The cluster therefore does not trust its 'power off' report"
            .formatted(level.names(), level.node()));
  }

  /** True if the level is known to control its node. */
  public boolean hasProof() {
    return fault.isEmpty() && trust.compareTo(Trust.GUID) >= 0;
  }

  /** True if a check is needed as soon as the node is online. */
  public boolean needsCheck() {
    return trust.compareTo(Trust.SEEN_ON) < 0 || has(Kind.READS_OFF);
  }

  /** Converts the evidence to the form that the API reports. */
  public FenceIdentity identity() {
    Proof proven = trust == Trust.GUID ? Proof.GUID : Proof.REAL_FENCE;
    return new FenceIdentity(hasProof() ? proven : Proof.UNPROVEN, latency, measured);
  }

  /** True if the level has this fault. */
  public boolean has(Kind kind) {
    return fault.filter(f -> f.kind() == kind).isPresent();
  }

  /** All devices reported on while the node was online. */
  public LevelEvidence seenOn() {
    return trust.compareTo(Trust.SEEN_ON) < 0 ? with(Trust.SEEN_ON, fault) : this;
  }

  /** The level reported off shortly before its node came online. */
  public LevelEvidence doubted() {
    return trust == Trust.ASSUMED ? with(Trust.NEW, fault) : this;
  }

  /** All devices reported the node's system GUID. That does not excuse a wrong power reading. */
  public LevelEvidence guidMatched() {
    if (has(Kind.READS_OFF) || has(Kind.MISSED_NODE)) {
      return this;
    }
    return with(trust == Trust.TESTED ? trust : Trust.GUID, Optional.empty());
  }

  /** A device reported a GUID that belongs to no known node. */
  public LevelEvidence guidUnknown() {
    return trust == Trust.GUID ? with(Trust.NEW, fault) : this;
  }

  /** The node runs on other hardware now, so the proof and the latency no longer apply. */
  public LevelEvidence hardwareChanged() {
    return trust.compareTo(Trust.SEEN_ON) > 0
        ? new LevelEvidence(version + 1, Trust.SEEN_ON, fault, Optional.empty(), Optional.empty())
        : this;
  }

  /** The node went offline when the level cut the power. */
  public LevelEvidence tested() {
    return with(Trust.TESTED, Optional.empty());
  }

  /** Records a fault and withdraws any proof. A fault that ends automatically replaces no other. */
  public LevelEvidence failed(DeviceFault found) {
    if (fault.isPresent() && found.kind() == Kind.READS_OFF) {
      return this;
    }
    boolean seenOn = trust.compareTo(Trust.SEEN_ON) >= 0;
    return with(seenOn ? Trust.SEEN_ON : Trust.NEW, Optional.of(found));
  }

  /** Removes the fault if it is of this kind. */
  public LevelEvidence without(Kind kind) {
    return has(kind) ? cleared() : this;
  }

  /** Removes any fault. */
  public LevelEvidence cleared() {
    return with(trust, Optional.empty());
  }

  /** Records the latency of a real power-off. */
  public LevelEvidence timed(Duration took, Instant at) {
    return new LevelEvidence(version + 1, trust, fault, Optional.of(took), Optional.of(at));
  }

  private LevelEvidence with(Trust next, Optional<DeviceFault> nextFault) {
    return next == trust && nextFault.equals(fault)
        ? this
        : new LevelEvidence(version + 1, next, nextFault, latency, measured);
  }
}
