package ha.demo.servers;

import ha.daemon.runtime.bridge.ProbeFrame;
import ha.daemon.runtime.bridge.ProbePort;
import ha.demo.servers.ServerRequest.Kind;
import ha.model.json.Json;
import ha.model.ledger.NetworkProbeReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A port on the bridge of a simulated server. */
record ServerProbePort(Path socket, long address) implements ProbePort {
  @Override
  public int mtu() {
    return NetworkProbeReport.ETHERNET_MTU;
  }

  @Override
  public boolean connect() {
    return true;
  }

  @Override
  public void send(ProbeFrame frame) throws IOException {
    ServerRequest.of(Kind.SEND_PACKET, Json.text(frame)).sendTo(socket);
  }

  @Override
  public List<ProbeFrame> receive() throws IOException {
    return ServerRequest.of(Kind.RECEIVE_PACKETS).sendTo(socket).stream()
        .map(json -> Json.read(json, ProbeFrame.class))
        .toList();
  }

  @Override
  public void close() {}
}
