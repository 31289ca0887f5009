package ha.demo.servers;

import ha.demo.servers.ServerRequest.ServerAnswer;
import ha.model.json.Json;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Answers the requests on a server's socket, each on its own thread. */
final class ServerListener implements AutoCloseable {
  interface RequestHandler {
    List<String> answer(ServerRequest request) throws IOException, InterruptedException;
  }

  private final ServerSocketChannel socket;
  private final RequestHandler handler;

  ServerListener(Path path, RequestHandler handler) throws IOException {
    this.handler = handler;
    socket =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(path), 256);
    Thread.startVirtualThread(this::accept);
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel connection = socket.accept();
        Thread.startVirtualThread(() -> serve(connection));
      }
    } catch (IOException e) {
      // The socket was closed.
    }
  }

  private void serve(SocketChannel connection) {
    try (connection) {
      byte[] json = Channels.newInputStream(connection).readAllBytes();
      Channels.newOutputStream(connection).write(Json.bytes(answer(json)));
    } catch (IOException | InterruptedException e) {
      // The daemon no longer waits for the answer.
    }
  }

  private ServerAnswer answer(byte[] json) throws InterruptedException {
    try {
      return new ServerAnswer(
          handler.answer(Json.read(json, ServerRequest.class)), Optional.empty());
    } catch (IOException | IllegalArgumentException e) {
      return new ServerAnswer(List.of(), Optional.of(String.valueOf(e.getMessage())));
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
