package ha.demo.servers;

import ha.agents.command.Command;
import ha.host.ToolText;
import ha.model.json.Json;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A daemon's request to its simulated server. Each connection has one request and one answer. */
record ServerRequest(Kind kind, List<String> arguments) {
  /** The comments list the arguments, and then the values of the answer. */
  enum Kind {
    /** The timeout in milliseconds and the command line; the exit code and the output. */
    RUN,
    /** A cursor, or -1 for the end, and the command line; the next cursor and the new lines. */
    FOLLOW,
    /** A name; one value if the program exists. */
    FIND_PROGRAM,
    /** A path; the text, if the file exists. */
    READ,
    /** A path and the text. */
    WRITE,
    /** A path. */
    DELETE,
    /** A path; the names. */
    LIST,
    /** A device, the position and the length; the data in Base64. */
    READ_DISK,
    /** A device, the position and the data in Base64. */
    WRITE_DISK,
    /** A test packet in JSON. */
    SEND_PACKET,
    /** Nothing; the packets that have arrived. */
    RECEIVE_PACKETS
  }

  record ServerAnswer(List<String> values, Optional<String> error) {}

  static ServerRequest of(Kind kind, Object... arguments) {
    return new ServerRequest(kind, Stream.of(arguments).map(String::valueOf).toList());
  }

  static ServerRequest forCommand(Kind kind, long number, Command command) {
    return new ServerRequest(
        kind, ToolText.concat(List.of(Long.toString(number)), command.arguments()));
  }

  String text(int index) {
    return arguments.get(index);
  }

  long number(int index) {
    return Long.parseLong(text(index));
  }

  List<String> commandLine() {
    return arguments.subList(1, arguments.size());
  }

  /** Returns the values of the answer. */
  List<String> sendTo(Path socket) throws IOException {
    try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      Channels.newOutputStream(channel).write(Json.bytes(this));
      channel.shutdownOutput();
      byte[] json = Channels.newInputStream(channel).readAllBytes();
      if (json.length == 0) {
        throw new IOException("the simulated server did not answer");
      }
      ServerAnswer answer = Json.read(json, ServerAnswer.class);
      if (answer.error().isPresent()) {
        throw new IOException(answer.error().get());
      }
      return answer.values();
    }
  }
}
