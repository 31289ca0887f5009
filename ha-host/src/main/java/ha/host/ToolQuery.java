package ha.host;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A command, and the reader for its standard output.
 *
 * @param reader throws {@link IllegalArgumentException} if the output is malformed
 */
public record ToolQuery<T>(List<String> words, Function<String, T> reader) {
  public static ToolQuery<String> text(List<String> words) {
    return new ToolQuery<>(words, output -> output);
  }

  public static ToolQuery<List<String>> lines(List<String> words) {
    return new ToolQuery<>(words, ToolText::lines);
  }

  /** Reads the output of a successful run. */
  public T read(String output) throws IOException {
    try {
      return reader.apply(output);
    } catch (IllegalArgumentException e) {
      throw new IOException(words.getFirst() + " printed unexpected output: " + e.getMessage(), e);
    }
  }

  /** Empty if the output is malformed. */
  public Optional<T> tryRead(String output) {
    try {
      return Optional.of(read(output));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  public <U> ToolQuery<U> map(Function<T, U> next) {
    return new ToolQuery<>(words, reader.andThen(next));
  }
}
