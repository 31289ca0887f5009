package ha.core.call;

import ha.api.ApiError.Kind;
import ha.api.RefusalCode;

/** The codes of errors that concern keys, passwords, alerts, the web console or one daemon. */
public enum DaemonError implements RefusalCode {
  ALERT_DELIVERY_FAILED(Kind.REFUSED),
  ALL_NODES_REQUIRED(Kind.REFUSED),
  CONSOLE_FOREIGN_REQUEST(Kind.DENIED),
  CONSOLE_LOGIN_REQUIRED(Kind.NO_SESSION),
  CONSOLE_UNAVAILABLE(Kind.REFUSED),
  DAEMON_RESTART_FAILED(Kind.REFUSED),
  KEY_FILE_CONFLICT(Kind.REFUSED),
  KEY_ROTATION_INCOMPLETE(Kind.CONFLICT),
  MAIL_TEST_FAILED(Kind.REFUSED),
  NO_SUCH_RECIPIENT(Kind.NOT_FOUND),
  NO_SUCH_TOKEN(Kind.NOT_FOUND),
  NODE_FILE_ERROR(Kind.INTERNAL),
  NODE_KEY_NOT_ACCEPTED(Kind.REFUSED),
  PASSWORD_CHANGE_UNSUPPORTED(Kind.REFUSED),
  PASSWORD_NOT_VERIFIED(Kind.REFUSED),
  TOKEN_EXISTS(Kind.CONFLICT),
  TOKEN_EXPIRED(Kind.NO_SESSION),
  TOO_MANY_LOGIN_ATTEMPTS(Kind.TOO_MANY_ATTEMPTS),
  TOO_MANY_TOKENS(Kind.REFUSED),
  USER_LOOKUP_TIMEOUT(Kind.TIMED_OUT);

  private final Kind kind;

  DaemonError(Kind kind) {
    this.kind = kind;
  }

  @Override
  public Kind kind() {
    return kind;
  }
}
