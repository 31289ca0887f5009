package ha.agents.command;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Keeps everything that is read from a program whose output will be parsed. For one thread. */
final class WholeOutput extends FilterInputStream {
  /** Enough for {@code ip -json address show} on a host with 9,000 interfaces. */
  static final int LIMIT_BYTES = 4 << 20;

  /** EX_IOERR of sysexits.h. */
  private static final int OUTPUT_ERROR = 74;

  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private boolean tooLong;

  WholeOutput(InputStream stream) {
    super(stream);
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int count = super.read(bytes, offset, length);
    tooLong |= kept.size() + count > LIMIT_BYTES;
    if (count > 0 && !tooLong) {
      kept.write(bytes, offset, count);
    }
    return count;
  }

  /**
   * Replaces the shortened output of a successful program by the complete one. Too much output
   * turns the success into a failure, so that no caller parses a part as if it were the whole.
   */
  CommandOutcome completed(CommandOutcome outcome) {
    if (!(outcome instanceof CommandOutcome.Exited exited) || exited.code() != 0) {
      return outcome;
    }
    return tooLong
        ? new CommandOutcome.Exited(
            OUTPUT_ERROR,
            "its output exceeds " + (LIMIT_BYTES >> 20) + " MiB and was discarded",
            exited.took())
        : new CommandOutcome.Exited(0, kept.toString(StandardCharsets.UTF_8), exited.took());
  }
}
