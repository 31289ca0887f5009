package ha.daemon.call;

import ha.model.message.Coded;

/** The codes of errors that concern keys, passwords, the web console or one daemon. */
public enum DaemonError implements Coded {
  ALL_NODES_REQUIRED,
  CONSOLE_FOREIGN_REQUEST,
  CONSOLE_LOGIN_REQUIRED,
  CONSOLE_UNAVAILABLE,
  DAEMON_RESTART_FAILED,
  KEY_FILE_CONFLICT,
  KEY_ROTATION_INCOMPLETE,
  NODE_FILE_ERROR,
  NODE_KEY_NOT_ACCEPTED,
  PASSWORD_CHANGE_UNSUPPORTED,
  PASSWORD_NOT_VERIFIED,
  USER_LOOKUP_TIMEOUT
}
