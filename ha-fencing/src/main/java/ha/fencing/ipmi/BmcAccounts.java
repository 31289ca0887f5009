package ha.fencing.ipmi;

import ha.fencing.device.Cause;
import ha.fencing.device.Secret;
import ha.fencing.ipmi.wire.IpmiCodes;
import java.nio.charset.StandardCharsets;

/** Manages BMC accounts (IPMI 2.0, sections 22.26 to 22.30). Requires administrator privilege. */
final class BmcAccounts {
  private static final int NAME = 16;
  private static final int SHORT = 16;
  private static final int LONG = 20;
  private static final int IS_LONG = 0x80;
  private static final int SET = 2;
  private static final int THIS_CHANNEL = 0x0e;
  private static final int ID_BITS = 0x3f;

  private BmcAccounts() {}

  /** Returns the ID of the named account. Account 1 has an empty name. */
  static int find(IpmiSession session, String user) throws IpmiFailure {
    byte[] access = session.call(IpmiCodes.APPLICATION, IpmiCodes.GET_USER_ACCESS, THIS_CHANNEL, 1);
    int last = access.length == 0 ? 0 : access[0] & ID_BITS;
    for (int id = 1; id <= last; id++) {
      if (user.equals(name(session, id))) {
        return id;
      }
    }
    throw IpmiFailure.ended(Cause.BAD_USER, "the BMC lists no user '" + user + "'");
  }

  /** Returns a name that never matches if the BMC rejects the query, as it may for unused IDs. */
  private static String name(IpmiSession session, int id) throws IpmiFailure {
    try {
      byte[] name = session.call(IpmiCodes.APPLICATION, IpmiCodes.GET_USER_NAME, id);
      int length = 0;
      while (length < Math.min(NAME, name.length) && name[length] != 0) {
        length++;
      }
      return new String(name, 0, length, StandardCharsets.UTF_8);
    } catch (IpmiFailure e) {
      if (e.why() != Cause.FAILED) {
        throw e;
      }
      return "\0";
    }
  }

  /** Sets a password. It is padded to 16 bytes, or to 20 if it is longer than 16. */
  static void setPassword(IpmiSession session, int id, Secret password) throws IpmiFailure {
    boolean isLong = password.length() > SHORT;
    int[] data = new int[2 + (isLong ? LONG : SHORT)];
    data[0] = id | (isLong ? IS_LONG : 0);
    data[1] = SET;
    for (int i = 0; i < password.length(); i++) {
      data[2 + i] = password.bytes()[i] & 0xff;
    }
    session.call(IpmiCodes.APPLICATION, IpmiCodes.SET_USER_PASSWORD, data);
  }
}
