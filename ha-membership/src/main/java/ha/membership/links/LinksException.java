package ha.membership.links;

/** The links could not be opened; the message says what is wrong and what to do. */
public final class LinksException extends Exception {
  public LinksException(String message) {
    super(message);
  }

  public LinksException(String message, Throwable cause) {
    super(message, cause);
  }
}
