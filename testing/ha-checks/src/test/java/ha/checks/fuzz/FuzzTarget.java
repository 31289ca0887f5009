package ha.checks.fuzz;

import java.io.IOException;
import java.util.List;

/** A parser under test. */
public interface FuzzTarget extends AutoCloseable {
  /** Valid inputs from which the fuzzer starts. */
  List<byte[]> seeds() throws Exception;

  /**
   * Parses one input. Any exception is a finding, so a target catches only the one that the
   * parser's callers handle.
   *
   * @return whether the parser accepted the input
   */
  boolean accepts(byte[] input) throws Exception;

  @Override
  default void close() throws IOException {}
}
