package ha.simulation.world;

/** The true state of one resource on one host. */
public final class Instance {
  private boolean active;
  private boolean promoted;
  private int rising;
  private long detachedStart;
  private int promoting;
  private boolean byHand;
  private boolean died;
  private boolean incomplete;
  private long lookedNanos = Long.MAX_VALUE;

  /** Whether it may access its data: from the beginning of a start to the end of a stop. */
  public boolean isActive() {
    return active || rising > 0 || detachedStart != 0;
  }

  /** Whether a monitor finds it. A detached start is invisible until it completes. */
  boolean isVisible() {
    return active || rising > 0;
  }

  /** The agent of a start was killed, but the service keeps starting in the background. */
  void detach(long number) {
    rising--;
    detachedStart = number;
  }

  /** Completes that start, unless a stop has ended it. */
  void completeDetached(long number) {
    if (detachedStart == number) {
      detachedStart = 0;
      active = true;
    }
  }

  /** Whether it is fully started. */
  public boolean isUp() {
    return active;
  }

  /** Whether it may act as promoted. */
  public boolean isPromoted() {
    return promoted || promoting > 0;
  }

  /** Whether it is fully promoted. */
  public boolean isUpPromoted() {
    return active && promoted;
  }

  /** Whether it was started manually, outside the cluster. */
  public boolean isByHand() {
    return byHand && active;
  }

  /** Whether it has crashed, and no operation noticed that before this time. */
  public boolean isDeadUnseen(long beforeNanos) {
    return died && lookedNanos > beforeNanos;
  }

  /** Records that an operation has observed the resource. */
  public void looked(long nowNanos) {
    if (died) {
      lookedNanos = Math.min(lookedNanos, nowNanos);
    }
  }

  /** An aborted migration has left a paused copy, which never runs and fails each probe. */
  void leaveIncompleteCopy() {
    incomplete = true;
  }

  boolean isIncompleteCopy() {
    return incomplete;
  }

  void dies() {
    down();
    died = true;
    lookedNanos = Long.MAX_VALUE;
  }

  void begin() {
    died = false;
    rising++;
  }

  void beginPromotion() {
    promoting++;
  }

  void endBegun(boolean nowActive) {
    rising--;
    active = active || nowActive;
  }

  void endPromotion(boolean nowPromoted) {
    promoting--;
    promoted = active && (promoted || nowPromoted);
  }

  /** Follows the state of a DRBD replica. */
  void mirror(boolean up, boolean primary) {
    active = up;
    promoted = primary;
  }

  void demote() {
    promoted = false;
  }

  void up() {
    active = true;
  }

  void upByHand() {
    active = true;
    byHand = true;
  }

  void down() {
    detachedStart = 0;
    incomplete = false;
    active = false;
    promoted = false;
    byHand = false;
  }
}
