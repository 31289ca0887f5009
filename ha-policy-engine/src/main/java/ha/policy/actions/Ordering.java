package ha.policy.actions;

import ha.model.definition.SourcePosition;

/** If both are planned, {@code first} completes before {@code then} starts. Flags add rules. */
public final class Ordering {
  public final Action first;
  public final Action then;

  /** The flags in the order in which they are applied. Must not be modified. */
  public final Flag[] flags;

  /** The ID of the definition that requires this ordering. Empty for an implicit ordering. */
  public final String definition;

  public final SourcePosition position;

  /** The flags as a bit mask, because they are tested very often. */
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

  /** How the state of one action affects the other. */
  public enum Flag {
    /** If the first is required, so is the second. */
    THEN_TOO(1 << 0),
    /** If the second is required, so is the first. */
    FIRST_TOO(1 << 1),
    /** If the second is executed, the first cannot be part of a live migration. */
    FIRST_NOT_LIVE(1 << 2),
    /** The second is runnable only if the first is. */
    NEEDS_FIRST(1 << 3),
    /** At least {@link Action#requiredRunnable} predecessors with this flag must be runnable. */
    NEEDS_SOME(1 << 4),
    /** The second is not runnable if the first is required but not runnable. */
    NEEDS_FIRST_DONE(1 << 5),
    /** Orders a resource's stop before its start. A required or blocked start requires the stop. */
    RESTART(1 << 6),
    /** If the second is required while its resource is promoted, so is the first. */
    PROMOTED_FIRST_TOO(1 << 7),
    /** The first need not end before the second begins. */
    UNORDERED(1 << 8),
    /** Like {@link #NEEDS_FIRST}, unless the second's target state is already reached. */
    NEEDS_FIRST_ONCE(1 << 9),
    /** This ordering may be removed to break a cycle. */
    GIVES_WAY(1 << 10);

    private final int bit;

    Flag(int bit) {
      this.bit = bit;
    }
  }

  /** Whether both actions are planned and must run in this order. */
  public boolean binds() {
    return first.planned() && then.planned() && !has(Flag.UNORDERED);
  }

  public boolean has(Flag flag) {
    return (bits & flag.bit) != 0;
  }
}
