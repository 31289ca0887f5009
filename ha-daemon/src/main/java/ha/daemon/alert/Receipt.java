package ha.daemon.alert;

import java.util.Optional;

/**
 * The result of a message that was accepted. The texts are human-readable and contain no secrets.
 *
 * @param result who accepted the message, if that was a mail server or a local mailer
 * @param failure why the message does not reach all addresses. It is not sent again, because the
 *     other addresses would get it with every retry.
 */
record Receipt(Optional<String> result, Optional<String> failure) {
  static final Receipt ACCEPTED = new Receipt(Optional.empty(), Optional.empty());

  static Receipt of(String result) {
    return new Receipt(Optional.of(result), Optional.empty());
  }

  static Receipt incomplete(String failure) {
    return new Receipt(Optional.empty(), Optional.of(failure));
  }
}
