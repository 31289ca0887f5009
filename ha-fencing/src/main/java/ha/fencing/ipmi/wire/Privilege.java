package ha.fencing.ipmi.wire;

import java.util.Arrays;
import java.util.Optional;

/** The privilege level of an account or session. Power control requires {@link #OPERATOR}. */
public enum Privilege {
  USER(2),
  OPERATOR(3),
  ADMINISTRATOR(4);

  private final int number;

  Privilege(int number) {
    this.number = number;
  }

  /** The level with this number in the IPMI specification. */
  public static Optional<Privilege> of(int number) {
    return Arrays.stream(values()).filter(p -> p.number == number).findFirst();
  }

  /** Number in the specification. */
  public int number() {
    return number;
  }
}
