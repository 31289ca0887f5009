package ha.agents.filesystem;

import ha.agents.AgentCall;
import ha.agents.AgentResult;
import ha.agents.Seen;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.MonoTime;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** The first bytes of a disk, read by a separate process because a failed disk can hang. */
record DiskHead(ByteBuffer all) {
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** Reads a NUL-terminated string from a fixed-length field. */
  String text(int at, int length) {
    byte[] field = new byte[length];
    all.get(at, field);
    String text = new String(field, StandardCharsets.ISO_8859_1);
    int end = text.indexOf('\0');
    return end < 0 ? text : text.substring(0, end);
  }

  boolean has(int at, int length) {
    return all.limit() >= at + length;
  }

  /** Positions in the result are relative to {@code offset}. */
  static Seen<DiskHead> read(AgentCall call, String device, int offset, int count)
      throws InterruptedException {
    Command command =
        Tools.command(
            "od",
            "--address-radix=n",
            "--output-duplicates",
            "--format=x1",
            "--skip-bytes=" + offset,
            "--read-bytes=" + count,
            "--",
            device);
    MonoTime until = call.clock().now().plus(TIMEOUT).min(call.deadline());
    CommandOutcome outcome = call.commands().run(command, until);
    if (!(outcome instanceof CommandOutcome.Exited exited)) {
      return new Seen.Unclear<>(Tools.unfinished(call, command, outcome));
    }
    if (exited.code() != 0) {
      String hint =
          exited.output().contains("Wrong medium type")
              ? "; a DRBD volume can be read only on a node where it is promoted (Primary)"
              : "";
      return new Seen.Unclear<>(
          AgentResult.failed("the device cannot be read" + Tools.said(exited.output()) + hint));
    }
    return parse(exited.output());
  }

  private static Seen<DiskHead> parse(String hexadecimal) {
    List<String> words = List.of(hexadecimal.strip().split("\\s+"));
    ByteBuffer all = ByteBuffer.allocate(words.size());
    for (String word : words) {
      if (!word.matches("[0-9a-f]{2}")) {
        return new Seen.Unclear<>(AgentResult.failed("cannot parse the output of od(1)"));
      }
      all.put((byte) Integer.parseInt(word, 16));
    }
    return new Seen.Known<>(new DiskHead(all.flip()));
  }
}
