package ha.daemon.runtime.bridge;

import ha.host.bridge.BridgePort;
import ha.model.NodeName;
import ha.model.Sha256;
import ha.model.system.OptionalFiles;
import ha.posix.TapDevice;
import ha.storage.host.StorageTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A TAP interface on a bridge, so that test packets take the path of a guest's packets. It stays
 * attached between tests, because each new port is a topology change for the spanning tree
 * protocol.
 */
final class TapProbePort implements ProbePort {
  private static final Path NET = Path.of("/sys/class/net");
  private static final String STP_FORWARDING = "3";
  private static final int MAX_FRAMES = 1000;

  private final BridgePort port;
  private final long address;
  private final StorageTools tools;
  private Optional<TapDevice> tap = Optional.empty();

  /** The MAC address is a local one. It differs between clusters, and a reboot keeps it. */
  TapProbePort(NodeName self, String bridge, StorageTools tools) {
    String host = OptionalFiles.text(Path.of("/etc/machine-id")).orElse("");
    String hash = Sha256.hex(host + "/" + self + "/" + bridge);
    this.port = new BridgePort("hatest" + hash.substring(0, 9), bridge);
    this.address = HexFormat.fromHexDigitsToLong("02" + hash.substring(0, 10));
    this.tools = tools;
  }

  @Override
  public long address() {
    return address;
  }

  @Override
  public int mtu() throws IOException {
    return Integer.parseInt(Files.readString(NET.resolve(port.bridge() + "/mtu")).strip());
  }

  @Override
  public boolean connect() throws IOException, InterruptedException {
    if (tap.isEmpty()) {
      Path bridge = NET.resolve(port.bridge() + "/bridge");
      if (!Files.exists(bridge) || !Files.getFileStore(bridge).type().equals("sysfs")) {
        throw new IOException("it is not a Linux bridge");
      }
      tap = Optional.of(new TapDevice(port.name(), ProbeFrame.mac(address)));
      return false; // udev may still assign a MAC address, which the bridge could adopt.
    }
    Path directory = NET.resolve(port.name());
    if (!Files.exists(NET.resolve(port.bridge() + "/brif/" + port.name()))
        || OptionalFiles.text(directory.resolve("operstate")).equals(Optional.of("down"))) {
      set(Path.of("/proc/sys/net/ipv6/conf", port.name(), "disable_ipv6"), "1");
      tools.run(port.attachWithoutSideEffects());
      // Monitoring would report the unwanted frames as dropped packets.
      set(directory.resolve("brport/broadcast_flood"), "0");
      set(directory.resolve("brport/multicast_flood"), "0");
    }
    return OptionalFiles.text(directory.resolve("brport/state"))
        .equals(Optional.of(STP_FORWARDING));
  }

  private static void set(Path setting, String value) throws IOException {
    if (Files.isWritable(setting)) {
      Files.writeString(setting, value);
    }
  }

  @Override
  public void send(ProbeFrame frame) throws IOException {
    tap.orElseThrow().send(frame.bytes());
  }

  @Override
  public List<ProbeFrame> receive() throws IOException {
    List<ProbeFrame> frames = new ArrayList<>();
    for (byte[] frame : tap.orElseThrow().receive(MAX_FRAMES)) {
      ProbeFrame.parse(frame).ifPresent(frames::add);
    }
    return frames;
  }

  @Override
  public void close() {
    tap.ifPresent(TapDevice::close);
    tap = Optional.empty();
  }
}
