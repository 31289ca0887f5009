package ha.policy.actions;

import ha.model.definition.SourcePosition;

/** {@code first} ends before {@code then} begins, if both are done; and what more follows. */
public final class Ordering {
  public final Action first;
  public final Action then;

  /** In the order in which they are applied. Not to be changed. */
  public final Flag[] flags;

  /** The id of the definition that says so; empty where none does. */
  public final String definition;

  public final SourcePosition position;

  /** The flags as bits: nothing is asked for as often. */
  private final int bits;

  Ordering(Action first, Action then, Flag[] flags, String definition, SourcePosition position) {
    this.first = first;
    this.then = then;
    this.flags = flags;
    this.definition = definition;
    this.position = position;
    int all = 0;
    for (Flag flag : flags) {
      all |= flag.bit;
    }
    this.bits = all;
  }

  /** How one action's fate decides the other's. */
  public enum Flag {
    /** If the first is required, so is the second. */
    THEN_TOO(1 << 0),
    /** If the second is required, so is the first. */
    FIRST_TOO(1 << 1),
    /** If the second happens, the first is no part of a migration. */
    FIRST_NOT_LIVE(1 << 2),
    /** The second is impossible while the first is impossible. */
    NEEDS_FIRST(1 << 3),
    /** Of several such firsts, {@link Action#requiredRunnable} must be possible. */
    NEEDS_SOME(1 << 4),
    /** The second is impossible while the first is required and impossible. */
    NEEDS_FIRST_DONE(1 << 5),
    /** Stop before start of one resource: a start that is required or impossible needs the stop. */
    RESTART(1 << 6),
    /** If the second is required while its resource is promoted, so is the first. */
    PROMOTED_FIRST_TOO(1 << 7),
    /** The first need not end before the second begins. */
    UNORDERED(1 << 8),
    /** The second is impossible while the first is, unless its aim is reached already. */
    NEEDS_FIRST_ONCE(1 << 9),
    /** Where waits would go round in a circle, this one is waived. */
    GIVES_WAY(1 << 10);

    private final int bit;

    Flag(int bit) {
      this.bit = bit;
    }
  }

  /** Whether the plan keeps the order, if both are done. */
  public boolean binds() {
    return first.planned() && then.planned() && !has(Flag.UNORDERED);
  }

  /** Whether it has the flag. */
  public boolean has(Flag flag) {
    return (bits & flag.bit) != 0;
  }
}
