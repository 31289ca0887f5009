package ha.membership.ledger;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * A directory of plain files. Each method is one step, so that tests can simulate a crash between
 * any two steps. Not thread-safe.
 */
public interface Disk extends AutoCloseable {
  /** Names of all files, sorted. */
  List<String> list() throws IOException;

  /** Whole content of a file. */
  byte[] read(String name) throws IOException;

  /** The content of a file that may be too large to read at once. */
  default InputStream stream(String name) throws IOException {
    return new ByteArrayInputStream(read(name));
  }

  /** Creates or replaces a file; durable only after {@link #sync} and {@link #syncDirectory}. */
  void write(String name, byte[] content) throws IOException;

  /** Adds to the end of a file; durable only after {@link #sync}. */
  void append(String name, byte[] content) throws IOException;

  /** Truncates a file; durable only after {@link #sync}. */
  void truncate(String name, long length) throws IOException;

  /** Makes a file's content durable. */
  void sync(String name) throws IOException;

  /** Renames a file atomically, replacing any existing target. */
  void rename(String from, String to) throws IOException;

  /** Makes creations, renames and deletions durable. */
  void syncDirectory() throws IOException;

  /** Removes a file. */
  void delete(String name) throws IOException;

  @Override
  void close() throws IOException;
}
