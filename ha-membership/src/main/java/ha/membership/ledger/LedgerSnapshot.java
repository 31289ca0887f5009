package ha.membership.ledger;

import com.fasterxml.jackson.annotation.JsonProperty;
import ha.model.ledger.Position;
import java.util.Objects;
import java.util.Optional;

/**
 * The ledger folded up to a place, in the stead of the entries up to there.
 *
 * @param membership the fold that agreement needs; called {@code roll} in files and messages
 * @param state the controller's fold, as JSON; opaque here; empty before the first entry
 * @param voucher on a witness
 */
public record LedgerSnapshot(
    Position position,
    @JsonProperty("roll") MembershipRecord membership,
    String state,
    Optional<Voucher> voucher) {
  /** Of an empty ledger. */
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
