package ha.setup.preflight;

import ha.fencing.ipmi.MachineUuid;
import ha.setup.preflight.HostFacts.OwnBmc;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * In-band access to the host's own BMC.
 *
 * <p>Numbers are those of the IPMI 2.0 specification: 20.8 and 22.14 (system GUID), 22.24 (channel
 * info), 23.2 (LAN configuration).
 */
@FunctionalInterface
interface BmcDriver {
  int APPLICATION = 0x06;
  int TRANSPORT = 0x0c;
  int GET_SYSTEM_GUID = 0x37;
  int GET_CHANNEL_INFO = 0x42;
  int GET_LAN_PARAMETER = 0x02;
  int ADDRESS = 3;
  int LAST_CHANNEL = 0x0b;
  int LAN = 0x04;

  /** The response without its completion code; empty after an error or a timeout. */
  Optional<byte[]> ask(int networkFunction, int command, int... data);

  /** Queries the BMC's address and system GUID. */
  default OwnBmc look() {
    Optional<String> guid =
        ask(APPLICATION, GET_SYSTEM_GUID)
            .filter(g -> g.length >= MachineUuid.BYTES)
            .map(g -> HexFormat.of().formatHex(g, 0, MachineUuid.BYTES));
    for (int channel = 1; channel <= LAST_CHANNEL; channel++) {
      Optional<byte[]> info = ask(APPLICATION, GET_CHANNEL_INFO, channel);
      if (info.isPresent() && info.get().length > 1 && (info.get()[1] & 0x7f) == LAN) {
        Optional<String> address = address(channel);
        if (address.isPresent()) {
          return new OwnBmc(address, guid);
        }
      }
    }
    return new OwnBmc(Optional.empty(), guid);
  }

  private Optional<String> address(int channel) {
    return ask(TRANSPORT, GET_LAN_PARAMETER, channel, ADDRESS, 0, 0)
        .filter(answer -> answer.length >= 5)
        .map(answer -> Arrays.copyOfRange(answer, 1, 5))
        .filter(ip -> ip[0] != 0)
        .map(ip ->
            (ip[0] & 0xff) + "." + (ip[1] & 0xff) + "." + (ip[2] & 0xff) + "." + (ip[3] & 0xff));
  }
}
