package ha.checks.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import ha.fencing.ipmi.wire.CipherSuite;
import ha.fencing.ipmi.wire.Handshake;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.ipmi.wire.RmcpPacket;
import ha.fencing.ipmi.wire.SessionCipher;
import java.util.List;
import java.util.Optional;

/** A packet from a BMC. With tag 1 the input is encrypted and signed first, as in a session. */
final class IpmiTarget implements FuzzTarget {
  private static final IpmiMessage REQUEST =
      IpmiMessage.request(IpmiCodes.CHASSIS, IpmiCodes.GET_CHASSIS_STATUS, 1);

  private final SessionCipher cipher = new SessionCipher(CipherSuite.SUITE_17, new byte[32]);

  @Override
  public List<byte[]> seeds() {
    byte[] reply = REQUEST.response(IpmiCodes.OK, (byte) 1, (byte) 0, (byte) 0).bytes();
    byte[] opened = Handshake.openResponse(1, 3, 4, 5, CipherSuite.SUITE_17);
    return List.of(
        Tagged.of(0, RmcpPacket.pong(1)),
        Tagged.of(0, RmcpPacket.sessionless(reply)),
        Tagged.of(0, RmcpPacket.bare(IpmiCodes.OPEN_SESSION_RESPONSE, opened)),
        Tagged.of(1, reply));
  }

  @Override
  public boolean accepts(byte[] input) {
    boolean sealed = Tagged.tag(input, 2) == 1;
    byte[] body = Tagged.body(input);
    Optional<RmcpPacket> frame =
        RmcpPacket.parse(sealed ? cipher.seal(IpmiCodes.IPMI, 4, 1, body) : body);
    return switch (frame.orElse(null)) {
      case null -> false;
      case RmcpPacket.Ping _, RmcpPacket.Pong _ -> true;
      case RmcpPacket.Sessionless bare ->
          IpmiMessage.parse(bare.message()).filter(IpmiTarget::isReply).isPresent();
      case RmcpPacket.Plus plus -> {
        Optional<byte[]> opened = cipher.open(plus);
        if (sealed) {
          assertThat(opened.orElseThrow()).isEqualTo(body);
        }
        yield opened.flatMap(IpmiMessage::authentic).filter(IpmiTarget::isReply).isPresent()
            || Handshake.settled(plus.payload()).isPresent();
      }
    };
  }

  private static boolean isReply(IpmiMessage message) {
    return message.answers(REQUEST)
        && message.completion() == IpmiCodes.OK
        && message.responseData().length > 0;
  }
}
