package ha.fencing.ipmi;

import ha.fencing.device.Cause;
import ha.fencing.device.Secret;
import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.Handshake;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.Privilege;
import ha.fencing.ipmi.wire.Rakp;
import ha.fencing.ipmi.wire.RmcpPacket;
import ha.fencing.ipmi.wire.SessionCipher;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Opens sessions on one BMC. It retries the handshake until success, a permanent failure or the
 * deadline. Not thread-safe.
 */
final class IpmiLogin {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration SHORT_PAUSE = Duration.ofMillis(20);
  private static final Duration LONG_PAUSE = Duration.ofMillis(250);

  private final BmcLink link;
  private final Bmc bmc;
  private final CipherSuitePolicy choice;
  private final Privilege privilege;
  private final byte[] user;
  private final Secret password;
  private final Secret kg;
  private int tag = RANDOM.nextInt(256);

  /** {@code kg} is the BMC key. If it is empty, the password is used instead. */
  IpmiLogin(BmcLink link, Bmc bmc, IpmiSettings settings, Secret password, Secret kg) {
    this.link = link;
    this.bmc = bmc;
    this.choice = settings.suite();
    this.privilege = settings.privilege();
    this.user = settings.user().getBytes(StandardCharsets.UTF_8);
    this.password = password;
    this.kg = kg;
  }

  /**
   * A session for work of low priority, which neither waits for a free session nor retries. The
   * cancellation applies only after the handshake, because a half-open session cannot be closed.
   */
  IpmiSession openIfFree(BooleanSupplier canceled) throws IpmiFailure {
    if (canceled.getAsBoolean()) {
      throw IpmiFailure.ended(Cause.CANCELLED, "canceled");
    }
    IpmiSession session = open(false);
    link.cancelWhen(canceled);
    return session;
  }

  /**
   * Opens a session with the configured privilege.
   *
   * <p>Some BMCs report an unsupported cipher suite as a different error. After any refusal, the
   * other suite is therefore tried once. If that suite is unsupported or fails in the same way, the
   * first refusal applies.
   */
  IpmiSession open() throws IpmiFailure {
    return open(true);
  }

  private IpmiSession open(boolean retry) throws IpmiFailure {
    List<CipherSuite> suites = choice.inOrder(bmc.suite());
    CipherSuite suite = suites.getFirst();
    Optional<IpmiFailure> first = Optional.empty();
    while (true) {
      try {
        IpmiSession session = privileged(handshake(suite));
        if (first.isEmpty() || first.get().why() != Cause.BUSY) {
          bmc.remember(suite);
        }
        return session;
      } catch (IpmiFailure e) {
        IpmiFailure failure = e;
        // The allowed privilege can depend on the cipher suite.
        if (first.isEmpty() && (e.refused() || e.why() == Cause.PRIVILEGE)) {
          first = Optional.of(e);
          if (suites.size() > 1) {
            suite = suites.getLast();
            continue;
          }
        } else if (first.isPresent() && (e.why() == Cause.CIPHER || e.why() == first.get().why())) {
          failure = first.get();
          suite = suites.getFirst();
        }
        if (!retry) {
          throw failure;
        }
        pauseAfter(failure);
      }
    }
  }

  private IpmiSession privileged(IpmiSession session) throws IpmiFailure {
    try {
      session.call(IpmiCodes.APPLICATION, IpmiCodes.SET_SESSION_PRIVILEGE, privilege.number());
      return session;
    } catch (IpmiFailure e) {
      session.close();
      throw e;
    }
  }

  /** Waits before the next handshake, or throws the failure if no retry is possible. */
  private void pauseAfter(IpmiFailure failure) throws IpmiFailure {
    switch (failure.remedy()) {
      case NONE -> throw failure;
      case RESTART -> link.pause(SHORT_PAUSE);
      case WAIT -> link.pause(LONG_PAUSE);
      case SILENCE -> {}
    }
    if (link.deadline().passed()) {
      throw failure;
    }
  }

  private IpmiSession handshake(CipherSuite suite) throws IpmiFailure {
    int consoleSession = RANDOM.nextInt(1, Integer.MAX_VALUE);
    byte[] opened =
        ask(
            IpmiCodes.OPEN_SESSION_REQUEST,
            Handshake.openRequest(nextTag(), privilege, consoleSession, suite),
            consoleSession);
    if (opened.length < 36) {
      throw IpmiFailure.restart("open session response is too short");
    }
    if (!Handshake.settled(opened).equals(Optional.of(suite))) {
      throw IpmiFailure.ended(Cause.CIPHER, "the BMC chose a different cipher suite than " + suite);
    }
    int bmcSession = Bytes.int32(opened, 8);
    byte[] random = new byte[Handshake.NONCE];
    RANDOM.nextBytes(random);
    int role = privilege.number() | Handshake.NAME_ONLY;
    byte[] message2 =
        ask(
            IpmiCodes.RAKP_1,
            Handshake.rakp1(nextTag(), bmcSession, random, role, user),
            consoleSession);
    if (message2.length < 40 + suite.macLength()) {
      throw IpmiFailure.restart("RAKP message 2 is too short");
    }
    Rakp rakp =
        new Rakp(
            suite,
            consoleSession,
            bmcSession,
            random,
            Arrays.copyOfRange(message2, 8, 24),
            Arrays.copyOfRange(message2, 24, 40),
            role,
            user);
    byte[] code2 = Arrays.copyOfRange(message2, 40, 40 + suite.macLength());
    if (!MessageDigest.isEqual(rakp.code2(password.bytes()), code2)) {
      throw IpmiFailure.ended(Cause.BAD_PASSWORD, "wrong password for this BMC user");
    }
    return finish(suite, rakp, consoleSession, bmcSession);
  }

  private IpmiSession finish(CipherSuite suite, Rakp rakp, int consoleSession, int bmcSession)
      throws IpmiFailure {
    byte[] message4;
    try {
      message4 =
          ask(
              IpmiCodes.RAKP_3,
              Handshake.rakp34(nextTag(), bmcSession, rakp.code3(password.bytes())),
              consoleSession);
    } catch (IpmiFailure e) {
      // Message 2 verified the password, so a duplicate message 1 must have changed the nonce.
      throw e.why() == Cause.BAD_PASSWORD ? IpmiFailure.restart("unexpected RAKP message") : e;
    }
    byte[] sessionKey = rakp.sessionKey(kg.length() > 0 ? kg.bytes() : password.bytes());
    try {
      int end = 8 + suite.checkLength();
      if (message4.length < end
          || !MessageDigest.isEqual(rakp.code4(sessionKey), Arrays.copyOfRange(message4, 8, end))) {
        throw IpmiFailure.ended(
            Cause.BAD_PASSWORD,
            "the password is correct, but the BMC key (Kg) is wrong; check kg-file");
      }
      SessionCipher cipher = new SessionCipher(suite, sessionKey);
      return new IpmiSession(link, suite, cipher, consoleSession, bmcSession);
    } finally {
      Arrays.fill(sessionKey, (byte) 0);
    }
  }

  private byte[] ask(int type, byte[] payload, int consoleSession) throws IpmiFailure {
    byte[] datagram = RmcpPacket.bare(type, payload);
    byte[] answer =
        link.exchange(
            () -> datagram,
            frame ->
                frame instanceof RmcpPacket.Plus plus && plus.bare() && plus.type() == type + 1
                    ? Optional.of(plus.payload()).filter(p -> fits(p, payload[0], consoleSession))
                    : Optional.empty());
    if (answer[1] != 0) {
      IpmiFailure failure = refused(Bytes.int8(answer, 1));
      boolean forgotten =
          type != IpmiCodes.OPEN_SESSION_REQUEST
              && failure.remedy() == IpmiFailure.Recovery.RESTART;
      throw forgotten ? failure : failure.asRefusal();
    }
    return answer;
  }

  /** Matches a response by tag and session ID. A refusal may omit the session ID. */
  private static boolean fits(byte[] answer, byte tag, int consoleSession) {
    return answer.length >= 2
        && answer[0] == tag
        && (answer[1] != 0 || (answer.length >= 8 && Bytes.int32(answer, 4) == consoleSession));
  }

  private int nextTag() {
    tag = (tag + 1) & 0xff;
    return tag;
  }

  private static IpmiFailure refused(int status) {
    String text = "RMCP+ status 0x%02x".formatted(status);
    return switch (status) {
      case IpmiCodes.NO_RESOURCES, IpmiCodes.NO_RESOURCES_FOR_ROLE ->
          IpmiFailure.full("the BMC has no free session");
      case IpmiCodes.INVALID_SESSION, IpmiCodes.INACTIVE_SESSION ->
          IpmiFailure.restart("the BMC dropped the session: " + text);
      case IpmiCodes.INVALID_AUTHENTICATION,
          IpmiCodes.INVALID_INTEGRITY,
          IpmiCodes.INVALID_CONFIDENTIALITY,
          IpmiCodes.NO_SUITE_MATCH ->
          IpmiFailure.ended(Cause.CIPHER, "the BMC refuses the cipher suite: " + text);
      case IpmiCodes.INVALID_ROLE, IpmiCodes.UNAUTHORIZED_ROLE ->
          IpmiFailure.ended(
              Cause.PRIVILEGE,
              "the account does not have the privilege level that is configured in 'privilege': "
                  + text);
      case IpmiCodes.INVALID_NAME_LENGTH, IpmiCodes.UNAUTHORIZED_NAME ->
          IpmiFailure.ended(Cause.BAD_USER, "the BMC does not know the user: " + text);
      case IpmiCodes.INVALID_CHECK_VALUE ->
          IpmiFailure.ended(Cause.BAD_PASSWORD, "wrong BMC password: " + text);
      default -> IpmiFailure.ended(Cause.FAILED, text);
    };
  }
}
