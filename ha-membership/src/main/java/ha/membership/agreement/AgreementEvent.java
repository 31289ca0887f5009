package ha.membership.agreement;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.ClusterSettings;
import ha.model.ledger.LedgerEntry;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** An input of the {@link Agreement}: a message, a timer tick, a result or a request. */
public sealed interface AgreementEvent {
  /** Time went by: half a heartbeat, or a calm. */
  record Tick() implements AgreementEvent {}

  /** A message of that life of a node, authenticated by the links. */
  record PeerSaid(NodeName from, Incarnation incarnation, PeerMessage message)
      implements AgreementEvent {}

  /** For messages only: the node's port seems closed. A firewall that rejects looks the same. */
  record ProcessGone(NodeName node) implements AgreementEvent {}

  /** Hint: what {@link AgreementEffect.ReadPower} has found. */
  record PowerIsOff(NodeName node, Incarnation incarnation) implements AgreementEvent {}

  /** The answer to {@link AgreementEffect.CheckPeerPower}. */
  record PeerPowerChecked(NodeName node, Power power) implements AgreementEvent {
    /** Off means several readings in a row; unknown also covers a node without a power device. */
    public enum Power {
      ON,
      OFF,
      /** The device refuses the login or is misconfigured, so it has not lost power. */
      REFUSED,
      UNKNOWN
    }
  }

  /** The last-man record on the disk was written since this boot, so it was not restored. */
  record LastManIsCurrent() implements AgreementEvent {}

  /** This leader is to step down in favor of that member. */
  record HandOver(NodeName to, String reason) implements AgreementEvent {}

  /** That write is durable. */
  record Persisted(long ticket) implements AgreementEvent {}

  /** That write failed and changed nothing; it will be asked for again. */
  record PersistFailed(long ticket, String cause) implements AgreementEvent {}

  /** The controller proposes entries; the answer names the token. */
  record Append(long token, List<LedgerEntry> entries) implements AgreementEvent {
    public Append {
      entries = List.copyOf(entries);
    }
  }

  /** That life of the node is off: power read back by a device, or said by a person by name. */
  record FenceConfirmed(
      NodeName node, Incarnation incarnation, String device, String author, String how)
      implements AgreementEvent {}

  /**
   * An attempt asked for with {@link AgreementEffect.FencePeer} failed.
   *
   * @param device empty: none was asked, because of {@code cause}
   */
  record FenceFailed(NodeName node, Incarnation incarnation, String device, String cause)
      implements AgreementEvent {}

  /**
   * What was owed to the peer is settled: it has its power again, or a person has to see to that.
   *
   * @param later it could not be tried now, or nothing came of it
   */
  record PowerRestored(NodeName node, boolean later) implements AgreementEvent {}

  /**
   * Which nodes this daemon is about to switch off; replaces what was said before. A device that
   * has its order cannot be stopped, so who of them is heard meanwhile is let in only after that.
   */
  record FencesUnderWay(SortedSet<NodeName> nodes) implements AgreementEvent {
    public FencesUnderWay {
      nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }
  }

  /** Sum of the priorities of what runs here; of two nodes the greater fences first. */
  record ClaimChanged(long claim) implements AgreementEvent {}

  /** New timings, from the definitions or chosen by the cluster. */
  record SettingsChanged(ClusterSettings settings) implements AgreementEvent {}

  /** The controller's fold of the ledger up to a committed entry; older entries may go. */
  record RecordWritten(long index, Term term, String state) implements AgreementEvent {}

  /** Clean shutdown; the controller has stopped everything here. */
  record LeaveRequested() implements AgreementEvent {}

  /** This node has to be fenced; it is for the others to do. */
  record Condemned(String reason) implements AgreementEvent {}

  /** An operator orders this one of two nodes to lead alone although it may not know the newest. */
  record LeadAloneOrdered(String author, String reason) implements AgreementEvent {}
}
