package ha.fencing.ipmi;

import ha.fencing.device.Cause;
import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.ipmi.wire.RmcpPacket;
import ha.fencing.ipmi.wire.SequenceWindow;
import ha.fencing.ipmi.wire.SessionCipher;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An open RMCP+ session. It accepts only authenticated, encrypted responses that belong to this
 * session and are not replays. Not thread-safe.
 */
final class IpmiSession {
  private static final Duration POWER_DOWN_TIMEOUT = Duration.ofMillis(600);
  private static final Duration BUSY_PAUSE = Duration.ofMillis(100);

  private final BmcLink link;
  private final CipherSuite suite;
  private final SessionCipher cipher;
  private final int consoleSession;
  private final int bmcSession;
  private final SequenceWindow window = new SequenceWindow();
  private int sessionSequence;
  private int requestSequence;
  private Optional<IpmiMessage> lastDown = Optional.empty();
  private byte[] lastDownDatagram = new byte[0];
  private OptionalInt lateAnswer = OptionalInt.empty();

  IpmiSession(
      BmcLink link, CipherSuite suite, SessionCipher cipher, int consoleSession, int bmcSession) {
    this.link = link;
    this.suite = suite;
    this.cipher = cipher;
    this.consoleSession = consoleSession;
    this.bmcSession = bmcSession;
  }

  CipherSuite suite() {
    return suite;
  }

  /**
   * Runs an idempotent command, and retries while the BMC reports that it is busy.
   *
   * @return the response data
   */
  byte[] call(int networkFunction, int command, int... data) throws IpmiFailure {
    boolean busy = false;
    while (true) {
      IpmiMessage answer;
      try {
        answer = askOnce(0, networkFunction, command, data);
      } catch (IpmiFailure e) {
        throw busy && link.deadline().passed() ? busyToTheEnd() : e;
      }
      int code = answer.completion();
      if (code == IpmiCodes.OK) {
        return answer.responseData();
      }
      if (!busy(code)) {
        throw refused(command, code);
      }
      busy = true;
      if (link.deadline().remaining().compareTo(BUSY_PAUSE) <= 0) {
        throw busyToTheEnd();
      }
      link.pause(BUSY_PAUSE);
    }
  }

  private static IpmiFailure busyToTheEnd() {
    return IpmiFailure.ended(Cause.BUSY, "the BMC stayed busy until the timeout");
  }

  boolean isPoweredOn() throws IpmiFailure {
    byte[] data = call(IpmiCodes.CHASSIS, IpmiCodes.GET_CHASSIS_STATUS);
    if (data.length < 1) {
      throw IpmiFailure.ended(Cause.FAILED, "chassis status is empty");
    }
    return (data[0] & 1) != 0;
  }

  /** Returns the first response of a logical unit, whatever its completion code. */
  IpmiMessage askOnce(int lun, int networkFunction, int command, int... data) throws IpmiFailure {
    IpmiMessage request = request(networkFunction, command, data);
    // Each attempt has a new session sequence number. The first response is used.
    return link.exchange(() -> seal(request.bytes(lun)), frame -> answer(frame, request));
  }

  /**
   * Sends a power-on command, which is safe to repeat.
   *
   * @return the completion code; only a power reading shows whether the command took effect
   */
  int powerUp() throws IpmiFailure {
    int code =
        askOnce(0, IpmiCodes.CHASSIS, IpmiCodes.CHASSIS_CONTROL, IpmiCodes.POWER_UP).completion();
    if (code == IpmiCodes.INSUFFICIENT_PRIVILEGE) {
      throw refused(IpmiCodes.CHASSIS_CONTROL, code);
    }
    return code;
  }

  /** The result of sending one power-off command. */
  enum Sent {
    /** The BMC received the command, and either accepted it or reported no definite result. */
    ACCEPTED,
    /** The BMC was busy and did nothing, so the command must be resent. */
    BUSY,
    /** No response arrived. The BMC may or may not have received the command. */
    UNANSWERED
  }

  /**
   * Sends one power-off command. Retransmissions use the same sequence number, so that the BMC
   * executes it at most once. The timeout is short, because the BMC ignores duplicates if only its
   * response was lost. The caller then checks the power state instead.
   */
  Sent powerDown() throws IpmiFailure {
    IpmiMessage request =
        request(IpmiCodes.CHASSIS, IpmiCodes.CHASSIS_CONTROL, IpmiCodes.POWER_DOWN);
    byte[] datagram = seal(request.bytes());
    lastDown = Optional.of(request);
    lastDownDatagram = datagram;
    lateAnswer = OptionalInt.empty();
    try {
      return accepted(
          link.exchange(() -> datagram, frame -> answer(frame, request), POWER_DOWN_TIMEOUT)
              .completion());
    } catch (IpmiFailure e) {
      if (e.remedy() == IpmiFailure.Recovery.SILENCE) {
        return Sent.UNANSWERED;
      }
      throw e;
    }
  }

  /**
   * Resends the last power-off packet in case all copies were lost. Skips that if a late response
   * has arrived, because some BMCs execute every copy.
   */
  Sent repeatPowerDown() throws IpmiFailure {
    if (lateAnswer.isPresent()) {
      return accepted(lateAnswer.getAsInt());
    }
    link.send(lastDownDatagram);
    return Sent.UNANSWERED;
  }

  private static Sent accepted(int code) throws IpmiFailure {
    return switch (code) {
      case IpmiCodes.NODE_BUSY -> Sent.BUSY;
      // Only the power state shows the result of these codes. Some BMCs report a timeout but still
      // execute the command, and a retry would restart their countdown.
      case IpmiCodes.OK,
          IpmiCodes.NOT_IN_THIS_STATE,
          IpmiCodes.DUPLICATE_REQUEST,
          IpmiCodes.COMMAND_TIMEOUT,
          IpmiCodes.NO_RESPONSE,
          IpmiCodes.INITIALIZING ->
          Sent.ACCEPTED;
      default -> throw refused(IpmiCodes.CHASSIS_CONTROL, code);
    };
  }

  /** Closes the session to free its slot on the BMC. Does not wait for the response. */
  void close() {
    int[] id = new int[4];
    for (int i = 0; i < 4; i++) {
      id[i] = (bmcSession >> (8 * i)) & 0xff;
    }
    try {
      link.send(seal(request(IpmiCodes.APPLICATION, IpmiCodes.CLOSE_SESSION, id).bytes()));
    } catch (IpmiFailure e) {
      return; // The session will expire on the BMC.
    }
  }

  private IpmiMessage request(int networkFunction, int command, int... data) {
    requestSequence = requestSequence % 63 + 1;
    return IpmiMessage.request(networkFunction, command, requestSequence, Bytes.of(data));
  }

  private byte[] seal(byte[] request) {
    return cipher.seal(IpmiCodes.IPMI, bmcSession, ++sessionSequence, request);
  }

  private Optional<IpmiMessage> answer(RmcpPacket frame, IpmiMessage request) {
    Optional<IpmiMessage> message = open(frame);
    if (message.isPresent() && lastDown.filter(d -> message.get().answers(d)).isPresent()) {
      lateAnswer = OptionalInt.of(message.get().completion());
    }
    return message.filter(m -> m.answers(request));
  }

  private Optional<IpmiMessage> open(RmcpPacket frame) {
    return frame instanceof RmcpPacket.Plus plus
            && plus.type() == IpmiCodes.IPMI
            && plus.session() == consoleSession
        ? cipher
            .open(plus)
            .filter(p -> window.accept(plus.sequence()))
            .flatMap(IpmiMessage::authentic)
        : Optional.empty();
  }

  private static boolean busy(int code) {
    return code == IpmiCodes.NODE_BUSY
        || code == IpmiCodes.COMMAND_TIMEOUT
        || code == IpmiCodes.INITIALIZING;
  }

  private static IpmiFailure refused(int command, int code) {
    String text = "command 0x%02x failed with completion code 0x%02x".formatted(command, code);
    boolean denied =
        command == IpmiCodes.SET_SESSION_PRIVILEGE
            && (code == IpmiCodes.PRIVILEGE_NOT_AVAILABLE
                || code == IpmiCodes.PRIVILEGE_EXCEEDS_LIMIT);
    return denied || code == IpmiCodes.INSUFFICIENT_PRIVILEGE
        ? IpmiFailure.ended(
            Cause.PRIVILEGE, text + ": the account needs operator privilege to control the power")
        : IpmiFailure.ended(Cause.FAILED, text);
  }
}
