package ha.membership.ledger;

import java.io.IOException;

/** The files hold something that no crash explains; starting on them could lose what was agreed. */
public final class CorruptLedgerException extends IOException {
  private static final long serialVersionUID = 1L;

  private CorruptLedgerException(String message) {
    super(message);
  }

  public CorruptLedgerException(String where, String what) {
    this(
        where
            + ": "
            + what
            + ". A crash cannot cause this; the data is damaged, so this node cannot join. If the"
            + " other nodes are healthy, rename the state directory. The node then copies the"
            + " cluster state from them.");
  }

  /** What was written is there as it was written, and cannot be read all the same. */
  static CorruptLedgerException unknownForm(String where, String what) {
    return new CorruptLedgerException(
        where
            + " is intact, but this version of the daemon cannot read it ("
            + what
            + "). The file was written by a newer version. Install the newer version again.");
  }
}
