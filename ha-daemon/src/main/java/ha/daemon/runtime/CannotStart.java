package ha.daemon.runtime;

/** The daemon cannot start. The message is shown to the user. */
public final class CannotStart extends Exception {
  private static final long serialVersionUID = 1L;

  CannotStart(String message) {
    super(message);
  }
}
