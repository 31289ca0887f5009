package ha.daemon.alert;

/** A recipient did not take something; the message says why, for people, without secrets. */
final class Undelivered extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean refused;

  private Undelivered(String why, boolean refused) {
    super(why, null, false, false);
    this.refused = refused;
  }

  /** It was not reached, so nothing else would reach it now. */
  static Undelivered unreached(String why) {
    return new Undelivered(why, false);
  }

  /** It said no, perhaps to this alone. */
  static Undelivered refused(String why) {
    return new Undelivered(why, true);
  }

  boolean wasRefused() {
    return refused;
  }

  String why() {
    return String.valueOf(getMessage());
  }
}
