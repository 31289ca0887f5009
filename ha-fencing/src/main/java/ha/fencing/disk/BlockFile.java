package ha.fencing.disk;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/** An open disk with one record in each block. Calls block for as long as the disk hangs. */
public interface BlockFile extends Closeable {
  /** The use of an open disk. A disk that has become read-only can still be opened for reading. */
  enum OpenMode {
    READ,
    READ_WRITE
  }

  /** Empty if the block is missing, damaged or in another format. */
  <T> Optional<T> read(int index, Class<T> type) throws IOException;

  /** Stores a record durably. After an exception, the record may still arrive. */
  void write(int index, Object value) throws IOException;

  /** Whether the path now names another file. */
  boolean isReplaced() throws IOException;
}
