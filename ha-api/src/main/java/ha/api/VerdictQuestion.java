package ha.api;

/** The questions that the verdict answers for each VM. */
public enum VerdictQuestion {
  /** Would it restart on another server after the loss of its own? */
  FAILOVER,
  /** Can it migrate live? */
  MIGRATION,
  /** Do its networks work, on its server and on the spare one? */
  NETWORK,
  /** Can it be restored from a backup? */
  RESTORE,
  /** Would anybody be notified of its failure? */
  ALERTS
}
