package ha.membership.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.ledger.Position;
import java.util.Objects;
import java.util.Optional;

/**
 * A snapshot that replaces the log entries up to a position.
 *
 * @param membership the membership state; called {@code roll} in files and messages
 * @param state the controller's state as opaque JSON; empty before the first entry
 * @param voucher the leader's authentication; present only on a witness
 */
public record LedgerSnapshot(
    Position position,
    @JsonProperty("roll") MembershipRecord membership,
    String state,
    Optional<Voucher> voucher) {
  /** The snapshot of an empty log. */
  public static final LedgerSnapshot EMPTY =
      new LedgerSnapshot(Position.START, MembershipRecord.EMPTY, "");

  public LedgerSnapshot {
    Objects.requireNonNull(position, "position");
    Objects.requireNonNull(membership, "roll");
    Objects.requireNonNull(state, "state");
  }

  public LedgerSnapshot(Position position, MembershipRecord membership, String state) {
    this(position, membership, state, Optional.empty());
  }

  /** The same snapshot with another voucher, or none. */
  public LedgerSnapshot with(Optional<Voucher> other) {
    return new LedgerSnapshot(position, membership, state, other);
  }
}
