package ha.membership.ledger;

import java.io.IOException;

/** The state files have damage that a crash cannot cause. Using them could lose committed data. */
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

  /** The file is intact, but this version cannot parse it. */
  static CorruptLedgerException unknownForm(String where, String what) {
    return new CorruptLedgerException(
        where
            + " is intact, but this version of the daemon cannot read it ("
            + what
            + "). The file was written by a newer version. Install the newer version again.");
  }
}
