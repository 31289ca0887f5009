package ha.vm.drill;

import ha.agents.ip.PacketSocket;
import ha.model.system.OptionalFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the guest's broadcasts on this server's bridge, as a user on the network would. */
public final class RecordListener implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final Duration POLL = Duration.ofMillis(20);

  private volatile boolean closed;

  public RecordListener(String bridge, Consumer<byte[]> receiver) throws IOException {
    String index =
        OptionalFiles.anyText(Path.of("/sys/class/net", bridge, "ifindex"))
            .orElseThrow(() -> new IOException("the bridge " + bridge + " does not exist"));
    PacketSocket socket = PacketSocket.open(DrillGuest.ETHER_TYPE, Integer.parseInt(index.strip()));
    Thread.ofPlatform()
        .daemon()
        .name("drill")
        .start(() -> {
          try (socket) {
            while (!closed) {
              receive(socket, receiver);
              LockSupport.parkNanos(POLL.toNanos());
            }
          }
        });
  }

  private static void receive(PacketSocket socket, Consumer<byte[]> receiver) {
    try {
      for (Optional<byte[]> packet = socket.receive();
          packet.isPresent();
          packet = socket.receive()) {
        receiver.accept(packet.get());
      }
    } catch (IOException e) {
      // The silence counts as an interruption.
      LOG.debug("cannot receive the records of the drill: {}", e.getMessage());
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
