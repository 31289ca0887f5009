package ha.fencing.ipmi.sim;

import ha.fencing.ipmi.wire.Bytes;
import ha.fencing.ipmi.wire.IpmiCodes;
import ha.fencing.ipmi.wire.IpmiMessage;
import ha.fencing.ipmi.wire.Privilege;
import java.util.Arrays;
import java.util.List;

/** The account commands, which need administrator privilege. Account 1 is unnamed, as in IPMI. */
final class BmcUserCommands {
  private static final int SET = 2;
  private static final int NAME = 16;

  private final List<BmcUser> users;

  BmcUserCommands(List<BmcUser> users) {
    this.users = List.copyOf(users);
  }

  IpmiMessage answer(IpmiMessage request, byte[] data, BmcSession session) {
    return switch (request.command()) {
      case IpmiCodes.GET_USER_ACCESS, IpmiCodes.GET_USER_NAME, IpmiCodes.SET_USER_PASSWORD ->
          session.privilege == Privilege.ADMINISTRATOR
              ? administer(request, data)
              : request.response(IpmiCodes.INSUFFICIENT_PRIVILEGE);
      default -> request.response(IpmiCodes.INVALID_COMMAND);
    };
  }

  private IpmiMessage administer(IpmiMessage request, byte[] data) {
    boolean access = request.command() == IpmiCodes.GET_USER_ACCESS;
    if (data.length < (access ? 2 : 1)) {
      return request.response(IpmiCodes.BAD_LENGTH);
    }
    int id = data[access ? 1 : 0] & 0x3f;
    int last = users.size() + 1;
    if (id < 1 || id > last) {
      return request.response(IpmiCodes.BAD_FIELD);
    }
    if (access) {
      return request.response(IpmiCodes.OK, Bytes.of(last, last, 1, 0x34));
    }
    if (request.command() == IpmiCodes.GET_USER_NAME) {
      byte[] name = id == 1 ? new byte[0] : users.get(id - 2).name();
      return request.response(IpmiCodes.OK, Arrays.copyOf(name, NAME));
    }
    return request.response(id == 1 ? IpmiCodes.BAD_FIELD : password(users.get(id - 2), data));
  }

  private static int password(BmcUser user, byte[] data) {
    int length = (data[0] & 0x80) == 0 ? 16 : 20;
    if (data.length != 2 + length) {
      return IpmiCodes.BAD_LENGTH;
    }
    if (data[1] != SET) {
      return IpmiCodes.BAD_FIELD;
    }
    int end = 2;
    while (end < data.length && data[end] != 0) {
      end++;
    }
    user.change(Arrays.copyOfRange(data, 2, end));
    return IpmiCodes.OK;
  }
}
