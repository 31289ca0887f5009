package ha.model.ledger;

/** Why an agent marks a replica as outdated. */
public enum OutdatedCause {
  /** The Primary cannot reach the replica. */
  DISCONNECTED,
  /** The replica is connected, but its disk has failed or is still being resynchronized. */
  DISK_NOT_CURRENT,
  /** The replica's node crashed or its disk failed, so it cannot know about later writes. */
  UNCLEAN_STOP,
  /** The source of a resynchronization failed. The last writes may be on no complete replica. */
  WRITES_LOST
}
