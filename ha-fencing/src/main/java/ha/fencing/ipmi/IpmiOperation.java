package ha.fencing.ipmi;

import ha.fencing.device.Cause;
import ha.fencing.device.Deadline;
import ha.fencing.device.FenceResult;
import ha.fencing.device.PowerState;
import ha.fencing.device.Secret;
import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.ipmi.wire.Privilege;
import ha.fencing.ipmi.wire.RmcpPacket;
import ha.model.Durations;
import ha.model.Turns;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One operation on one BMC, which opens new sessions as needed. Not thread-safe.
 *
 * <p>An unanswered power-off is resent in a new session. An accepted one is repeated only once,
 * after {@link #SEND_AGAIN}, because some BMCs restart their countdown with each command.
 */
final class IpmiOperation implements AutoCloseable {
  private static final Duration SEND_AGAIN = Turns.LATENESS;
  private static final Duration UP_AGAIN = Duration.ofSeconds(5);
  private static final Duration UP_AFTER_REFUSAL = Duration.ofSeconds(1);
  private static final Duration FIRST_POLL = Duration.ofMillis(50);
  private static final Duration CONFIRM_POLL = Duration.ofMillis(20);
  private static final Duration MIN_SETTLE = Duration.ofMillis(40);
  private static final Duration LAST_POLL = Duration.ofMillis(500);

  private final BmcLink link;
  private final IpmiLogin login;
  private final Duration settle;
  private Optional<IpmiSession> session = Optional.empty();
  private boolean downSent;
  private long firstSentNanos;
  private boolean seenOn;
  private String unread = "";

  IpmiOperation(BmcLink link, IpmiLogin login, Duration settle) {
    this.link = link;
    this.login = login;
    this.settle = settle;
  }

  /** An action that is safe to retry in a new session. */
  private interface Step<T> {
    T in(IpmiSession session) throws IpmiFailure;
  }

  FenceResult status() {
    try {
      PowerState power = power();
      return FenceResult.read(power, "read with " + suite());
    } catch (IpmiFailure e) {
      return result(e);
    }
  }

  /** Changes the logged-in user's password. The session stays open. */
  FenceResult changePassword(String user, Secret fresh) {
    try {
      int id = inSession(session -> BmcAccounts.find(session, user));
      // Do not retry in a new session: after a lost response, the old password may be invalid.
      BmcAccounts.setPassword(current(), id, fresh);
      return FenceResult.read(PowerState.UNKNOWN, "the BMC accepted the new password");
    } catch (IpmiFailure e) {
      FenceResult failed = result(e);
      return failed.cause() == Cause.PRIVILEGE
          ? FenceResult.failed(
              Cause.PRIVILEGE,
              "changing a password requires a BMC account with administrator privilege")
          : failed;
    }
  }

  /**
   * Verifies the password, privilege and cipher suite by logging in, then reads the power state.
   */
  FenceResult check(Privilege privilege) {
    try {
      PowerState power = power();
      String rights = privilege.name().toLowerCase(Locale.ROOT);
      return FenceResult.read(
          power,
          "power "
              + power.name().toLowerCase(Locale.ROOT)
              + ", logged in as "
              + rights
              + " with "
              + suite());
    } catch (IpmiFailure e) {
      return result(e);
    }
  }

  /**
   * The server's GUID; empty if the BMC does not report it. The request needs no login, so it works
   * even with a wrong password.
   */
  Optional<byte[]> systemGuid() {
    IpmiMessage request =
        IpmiMessage.request(IpmiCodes.APPLICATION, IpmiCodes.GET_SYSTEM_GUID, 1, Bytes.of());
    try {
      IpmiMessage answer =
          link.exchange(
              () -> RmcpPacket.sessionless(request.bytes()),
              frame ->
                  frame instanceof RmcpPacket.Sessionless bare
                      ? IpmiMessage.parse(bare.message()).filter(m -> m.answers(request))
                      : Optional.empty());
      return answer.completion() == IpmiCodes.OK
          ? Optional.of(answer.responseData())
          : Optional.empty();
    } catch (IpmiFailure e) {
      return Optional.empty();
    }
  }

  FenceResult off(BooleanSupplier wanted) {
    try {
      // Require a readable power state, but send the command even after one reading of off.
      power();
      return switchOff(wanted);
    } catch (IpmiFailure e) {
      // If no command was sent, do not return a cause that implies a pending power-off.
      return e.why().mayHaveActed() && !downSent
          ? FenceResult.failed(Cause.UNREACHABLE, "no power command was sent: " + e.detail())
          : result(e);
    }
  }

  /**
   * Retries the power-on until the deadline. Many BMCs refuse or ignore it soon after a power-off,
   * or are unreachable while the host's network port is down.
   */
  FenceResult on() {
    Duration poll = FIRST_POLL;
    Deadline next = Deadline.after(Duration.ZERO);
    int commands = 0;
    try {
      while (true) {
        PowerState seen = look();
        if (seen == PowerState.ON) {
          return FenceResult.read(
              PowerState.ON, commands == 0 ? "already on" : "power-on confirmed");
        }
        if (seen == PowerState.OFF && next.passed()) {
          commands++;
          int code = inSession(IpmiSession::powerUp);
          next = Deadline.after(code == IpmiCodes.OK ? UP_AGAIN : UP_AFTER_REFUSAL);
        }
        if (link.deadline().remaining().compareTo(poll) <= 0) {
          return seen == PowerState.OFF ? stillOff(commands) : unreadable();
        }
        link.pause(poll);
        poll = slower(poll);
      }
    } catch (IpmiFailure e) {
      return result(e);
    }
  }

  private static FenceResult stillOff(int commands) {
    return new FenceResult(
        Cause.STILL_OFF,
        PowerState.OFF,
        "the power is still off; power-on commands sent: " + commands);
  }

  private FenceResult unreadable() {
    return FenceResult.failed(Cause.TIMEOUT, "the power state could not be read: " + unread);
  }

  private FenceResult switchOff(BooleanSupplier wanted) throws IpmiFailure {
    Duration poll = FIRST_POLL;
    Optional<IpmiSession> sentIn = Optional.empty();
    IpmiSession.Sent sent = IpmiSession.Sent.BUSY;
    long sentAt = System.nanoTime();
    int commands = 0;
    while (true) {
      IpmiSession now = current();
      boolean lost =
          sent == IpmiSession.Sent.UNANSWERED
              && !sentIn.equals(Optional.of(now))
              && !isPoweredOff();
      boolean overdue = commands == 1 && System.nanoTime() - sentAt >= SEND_AGAIN.toNanos();
      boolean due = sent == IpmiSession.Sent.BUSY || lost || overdue;
      // The permission check can block, and the first command may take effect meanwhile.
      boolean still = due && wanted.getAsBoolean() && (commands == 0 || !isPoweredOff());
      if (commands == 0 && !still) {
        return FenceResult.unwanted();
      }
      if (still) {
        now = current();
        firstSentNanos = downSent ? firstSentNanos : System.nanoTime();
        downSent = true;
        sent = now.powerDown();
        sentIn = Optional.of(now);
        sentAt = System.nanoTime();
        commands += sent == IpmiSession.Sent.BUSY ? 0 : 1;
      }
      PowerState seen = look();
      // Accept OFF only if the power was on before, or if the BMC acknowledged the command.
      // Otherwise the command may not have arrived.
      if (seen == PowerState.OFF && (seenOn || sent == IpmiSession.Sent.ACCEPTED)) {
        Duration latency = Duration.ofNanos(System.nanoTime() - firstSentNanos);
        Optional<FenceResult> confirmed = confirm(commands);
        if (confirmed.isPresent()) {
          return confirmed.get().timed(latency);
        }
      } else if (sent == IpmiSession.Sent.UNANSWERED && session.equals(sentIn)) {
        sent = now.repeatPowerDown();
        // A BMC ignores a repeated packet whose answer was lost, so send a new command.
        sentIn = seen == PowerState.OFF ? Optional.empty() : sentIn;
      }
      if (link.deadline().remaining().compareTo(poll) <= 0) {
        return unconfirmed(seen, commands);
      }
      link.pause(poll);
      poll = slower(poll);
    }
  }

  private boolean isPoweredOff() throws IpmiFailure {
    return look() == PowerState.OFF && seenOn;
  }

  /** Off must be read several times in a row, and throughout the settle time. */
  private Optional<FenceResult> confirm(int commands) throws IpmiFailure {
    Deadline settled = Deadline.after(Durations.max(settle, MIN_SETTLE));
    do {
      link.pause(Durations.min(Durations.max(CONFIRM_POLL, settle.dividedBy(4)), LAST_POLL));
      if (look() != PowerState.OFF) {
        return Optional.empty();
      }
    } while (!settled.passed());
    if (!seenOn) {
      return Optional.of(
          FenceResult.read(
              PowerState.OFF,
              "the power was already off before the power-off command, and is still off"));
    }
    return Optional.of(
        new FenceResult(
            Cause.OFF_CONFIRMED,
            PowerState.OFF,
            "power-off confirmed with " + suite() + (commands > 1 ? ", sent twice" : "")));
  }

  private FenceResult unconfirmed(PowerState seen, int commands) {
    if (seen == PowerState.UNKNOWN) {
      return unreadable();
    }
    if (commands == 0) {
      String power = seen.name().toLowerCase(Locale.ROOT);
      return new FenceResult(
          Cause.BUSY, seen, "the BMC stayed busy until the timeout; power is " + power);
    }
    return seen == PowerState.ON
        ? stillOn()
        : FenceResult.failed(
            Cause.TIMEOUT, "the power is reported as off, but this could not be confirmed");
  }

  private static FenceResult stillOn() {
    return new FenceResult(
        Cause.STILL_ON,
        PowerState.ON,
        "the power-off command was accepted, but the power is still on; check that this BMC belongs"
            + " to the node");
  }

  private static Duration slower(Duration poll) {
    Duration next = poll.plus(poll.dividedBy(2));
    return Durations.min(next, LAST_POLL);
  }

  /**
   * Reads the power state, or returns UNKNOWN if the BMC reports an error. Some BMCs do that while
   * the power changes, and failing here would cause the command to be repeated too soon.
   */
  private PowerState look() throws IpmiFailure {
    try {
      return power();
    } catch (IpmiFailure e) {
      if (e.why() != Cause.FAILED) {
        throw e;
      }
      unread = e.detail();
      return PowerState.UNKNOWN;
    }
  }

  private PowerState power() throws IpmiFailure {
    boolean on = inSession(IpmiSession::isPoweredOn);
    seenOn |= on;
    return on ? PowerState.ON : PowerState.OFF;
  }

  private <T> T inSession(Step<T> step) throws IpmiFailure {
    while (true) {
      try {
        return step.in(current());
      } catch (IpmiFailure e) {
        if (e.remedy() != IpmiFailure.Recovery.SILENCE || link.deadline().passed()) {
          throw e;
        }
        session = Optional.empty(); // The BMC may have restarted: log in again.
      }
    }
  }

  private IpmiSession current() throws IpmiFailure {
    if (session.isEmpty()) {
      session = Optional.of(login.open());
    }
    return session.get();
  }

  private String suite() {
    return session.map(s -> s.suite().toString()).orElse("no session");
  }

  private FenceResult result(IpmiFailure failure) {
    Cause cause = failure.why();
    if (cause == Cause.TIMEOUT && !link.heard()) {
      cause = Cause.UNREACHABLE;
    }
    String after = downSent ? "; the power-off command was sent, but its result is unknown" : "";
    return FenceResult.failed(cause, failure.detail() + after);
  }

  @Override
  public void close() {
    session.ifPresent(IpmiSession::close);
  }
}
