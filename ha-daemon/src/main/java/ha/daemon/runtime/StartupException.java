package ha.daemon.runtime;

/** The daemon cannot start. The message is shown to the user. */
public final class StartupException extends Exception {
  private static final long serialVersionUID = 1L;

  StartupException(String message) {
    super(message);
  }
}
