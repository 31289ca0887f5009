package ha.fencing.device;

import ha.model.system.SecretFile;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A secret held only while it is needed: {@link #close} wipes it. Its text form tells nothing.
 *
 * <p>Not for use by several threads at once.
 */
public final class Secret implements AutoCloseable {
  private final byte[] bytes;

  private Secret(byte[] bytes) {
    this.bytes = bytes;
  }

  /** A secret with a copy of {@code bytes}. */
  public static Secret of(byte[] bytes) {
    return new Secret(bytes.clone());
  }

  /** No secret at all. */
  public static Secret none() {
    return new Secret(new byte[0]);
  }

  /**
   * Reads the first line of a file that only its owner, this process's user or root, may open.
   *
   * @throws SecretFile.Unusable that says why and what to do
   */
  public static Secret read(Path file) throws SecretFile.Unusable {
    return new Secret(SecretFile.read(file));
  }

  /** The secret itself, not a copy: wiped by {@link #close}. */
  public byte[] bytes() {
    return bytes;
  }

  /** How many bytes it has. */
  public int length() {
    return bytes.length;
  }

  @Override
  public void close() {
    Arrays.fill(bytes, (byte) 0);
  }

  @Override
  public String toString() {
    return "Secret[***]";
  }
}
