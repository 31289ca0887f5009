package ha.membership.agreement;

import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.Term;
import ha.model.definition.ClusterSettings;
import ha.model.ledger.LedgerEntry;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** An input of the {@link Agreement}: a message, a timer tick, a result or a request. */
public sealed interface AgreementEvent {
  /** Sent every half heartbeat interval, except until {@link Agreement#idleUntil}. */
  record Tick() implements AgreementEvent {}

  /** A message from a peer, authenticated by the link layer. */
  record PeerMessageReceived(NodeName from, Incarnation incarnation, PeerMessage message)
      implements AgreementEvent {}

  /**
   * The node's port appears closed. A firewall that rejects packets has the same effect. The event
   * is repeated while the host answers.
   */
  record ProcessGone(NodeName node) implements AgreementEvent {}

  /** A new daemon has opened the node's port. It may not send heartbeats yet. */
  record ProcessStarted(NodeName node) implements AgreementEvent {}

  /** A hint that {@link AgreementEffect.ReadPower} found the node powered off. */
  record PowerIsOff(NodeName node, Incarnation incarnation) implements AgreementEvent {}

  /** The answer to {@link AgreementEffect.CheckPeerPower}. */
  record PeerPowerChecked(NodeName node, Power power) implements AgreementEvent {
    public boolean isOn() {
      return power == Power.ON;
    }

    /** OFF requires several consecutive readings. A node without a power device is UNKNOWN. */
    public enum Power {
      ON,
      OFF,
      /** The device refuses the login or is misconfigured, so it has not lost power. */
      REFUSED,
      /** Nothing else answers this node either, so the device's silence proves nothing. */
      NO_NETWORK,
      UNKNOWN
    }
  }

  /** An administrator powers the peer off, so this node must not power it on. */
  record PowerOffRequested(NodeName node) implements AgreementEvent {}

  /** The last-man record on the disk was written since this boot, so it was not restored. */
  record LastManIsCurrent() implements AgreementEvent {}

  /** The stored list of volumes that this node writes alone was written since this boot. */
  record WrittenAloneIsCurrent() implements AgreementEvent {}

  /** Why the tie-breaker should be suspended, if at all, in the state at this log index. */
  record TieBreakerReviewed(long index, Optional<String> obstacle) implements AgreementEvent {}

  /** Asks this leader to step down in favor of another member. */
  record HandOver(NodeName to, String reason) implements AgreementEvent {}

  /** That write is durable. */
  record Persisted(long ticket) implements AgreementEvent {}

  /** The write failed and changed nothing. It will be retried. */
  record PersistFailed(long ticket, String cause) implements AgreementEvent {}

  /** The controller proposes log entries. The result carries the same token. */
  record Append(long token, List<LedgerEntry> entries) implements AgreementEvent {
    public Append {
      entries = List.copyOf(entries);
    }
  }

  /** A fence device or a named administrator has confirmed that the incarnation is off. */
  record FenceConfirmed(
      NodeName node, Incarnation incarnation, String device, String author, String how)
      implements AgreementEvent {}

  /**
   * An attempt requested with {@link AgreementEffect.FencePeer} failed.
   *
   * @param device empty if {@code cause} prevented the use of any device
   */
  record FenceFailed(NodeName node, Incarnation incarnation, String device, String cause)
      implements AgreementEvent {}

  /**
   * The result of powering on a fenced peer.
   *
   * @param later true if it must be retried; false if the peer is on, or is left to an
   *     administrator
   */
  record PowerRestored(NodeName node, boolean later) implements AgreementEvent {}

  /**
   * The complete set of nodes that this daemon is fencing. A power-off command cannot be recalled,
   * so these nodes may rejoin only after their fence has finished.
   */
  record FencesInProgress(SortedSet<NodeName> nodes) implements AgreementEvent {
    public FencesInProgress {
      nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
    }
  }

  /**
   * The total priority of the local resources changed. In a two-node cluster, the node with the
   * higher total fences first.
   */
  record FencePriorityChanged(long claim) implements AgreementEvent {}

  /** The timeouts changed, through the configuration or by automatic tuning. */
  record SettingsChanged(ClusterSettings settings) implements AgreementEvent {}

  /** A snapshot of the cluster state at a committed index, which allows log compaction. */
  record SnapshotSerialized(long index, Term term, String state) implements AgreementEvent {}

  /** Clean shutdown; the controller has stopped everything here. */
  record LeaveRequested() implements AgreementEvent {}

  /** The other nodes must fence this node. */
  record OwnFenceRequired(String reason) implements AgreementEvent {}

  /** A fence disk has a reset message for this node, so its watchdog will reset it. */
  record ResetMessageRead() implements AgreementEvent {}

  /** An administrator forces quorum on one of two nodes, although its state may be outdated. */
  record QuorumForced(String author, String reason) implements AgreementEvent {}
}
