package ha.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Runs the most common commands against recorded responses. {@code bin/hactl} uses this run to
 * build its startup cache. The cache thus covers response parsing and output even if no daemon is
 * running, and no request reaches a real cluster.
 */
public final class DailyCommands {
  private static final List<String> LINES =
      List.of(
          "status",
          "explain service",
          "history",
          "drbd fence-peer r0 --peer bob",
          "migrate service --to bob",
          "migrate service --to bob --no-wait --yes");

  private static final int LONGEST_REQUEST = 4096;

  private DailyCommands() {}

  /**
   * Runs the commands and exits normally, so that the JVM writes the cache.
   *
   * @param arguments options with which each is run a second time
   */
  public static void main(String[] arguments) throws IOException {
    run(List.of(arguments), Hactl::runAsProcess);
  }

  /** Returns the exit codes of the commands. */
  static List<Integer> run(List<String> options, ToIntFunction<List<String>> hactl)
      throws IOException {
    Path directory = Files.createTempDirectory("hactl-");
    Path socket = directory.resolve("api.sock");
    try (ServerSocketChannel daemon = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      daemon.bind(UnixDomainSocketAddress.of(socket));
      Thread.ofPlatform().daemon().start(() -> serve(daemon));
      List<Integer> codes = new ArrayList<>();
      for (String line : LINES) {
        List<String> words = new ArrayList<>(List.of("--socket", socket.toString()));
        words.addAll(List.of(line.split(" ")));
        codes.add(hactl.applyAsInt(words));
        if (!options.isEmpty()) {
          words.addAll(options);
          codes.add(hactl.applyAsInt(words));
        }
      }
      return codes;
    } finally {
      Files.deleteIfExists(socket);
      Files.delete(directory);
    }
  }

  private static void serve(ServerSocketChannel daemon) {
    while (true) {
      try (SocketChannel client = daemon.accept()) {
        ByteBuffer request = ByteBuffer.allocate(LONGEST_REQUEST);
        client.read(request); // The client sends it in one write.
        String path = new String(request.array(), StandardCharsets.UTF_8).split("[ ?]", 3)[1];
        answer(path.substring(path.lastIndexOf('/') + 1)).writeTo(Channels.newOutputStream(client));
      } catch (IOException e) {
        return; // The socket was closed, or the command reports the missing response.
      }
    }
  }

  private static ByteArrayOutputStream answer(String name) throws IOException {
    try (InputStream in = DailyCommands.class.getResourceAsStream("answers/" + name + ".json")) {
      if (in == null) {
        throw new IOException("no answer to " + name);
      }
      byte[] body = in.readAllBytes();
      String head = "HTTP/1.1 200 OK\r\nContent-Length: " + body.length + "\r\n\r\n";
      ByteArrayOutputStream answer = new ByteArrayOutputStream();
      answer.writeBytes(head.getBytes(StandardCharsets.US_ASCII));
      answer.writeBytes(body);
      return answer;
    }
  }
}
