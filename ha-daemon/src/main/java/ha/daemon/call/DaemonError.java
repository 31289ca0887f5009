package ha.daemon.call;

import ha.model.message.Coded;

/** The codes of errors that concern keys, passwords, alerts, the web console or one daemon. */
public enum DaemonError implements Coded {
  ALERT_DELIVERY_FAILED,
  ALL_NODES_REQUIRED,
  CONSOLE_FOREIGN_REQUEST,
  CONSOLE_LOGIN_REQUIRED,
  CONSOLE_UNAVAILABLE,
  DAEMON_RESTART_FAILED,
  KEY_FILE_CONFLICT,
  KEY_ROTATION_INCOMPLETE,
  NO_SUCH_RECIPIENT,
  NODE_FILE_ERROR,
  NODE_KEY_NOT_ACCEPTED,
  PASSWORD_CHANGE_UNSUPPORTED,
  PASSWORD_NOT_VERIFIED,
  USER_LOOKUP_TIMEOUT
}
