package ha.daemon.alert;

import java.time.Duration;
import java.util.Optional;

/** A recipient did not accept a message. The reason is human-readable and contains no secrets. */
final class DeliveryException extends Exception {
  private static final long serialVersionUID = 1L;

  private final Fault fault;
  private final Duration retryAfter;

  /** Whether another message could get through. */
  enum Fault {
    /** The recipient is unreachable or busy, so no message would get through. */
    RECIPIENT,
    /** The recipient reported an error, which may or may not depend on the message. */
    UNKNOWN,
    /** The recipient rejected the size or content of this message. */
    MESSAGE
  }

  private DeliveryException(String why, Fault fault, Duration retryAfter) {
    super(why, null, false, false);
    this.fault = fault;
    this.retryAfter = retryAfter;
  }

  static DeliveryException unreached(String why) {
    return busy(why, Duration.ZERO);
  }

  /** The recipient asked for a pause before the next request. */
  static DeliveryException busy(String why, Duration retryAfter) {
    return new DeliveryException(why, Fault.RECIPIENT, retryAfter);
  }

  static DeliveryException refused(String why) {
    return new DeliveryException(why, Fault.UNKNOWN, Duration.ZERO);
  }

  static DeliveryException invalid(String why) {
    return new DeliveryException(why, Fault.MESSAGE, Duration.ZERO);
  }

  Fault fault() {
    return fault;
  }

  Optional<Duration> retryAfter() {
    return Optional.of(retryAfter).filter(Duration::isPositive);
  }

  String why() {
    return String.valueOf(getMessage());
  }
}
