package ha.fencing.device;

import ha.model.system.SecretFile;
import java.nio.file.Path;
import java.util.Arrays;

/** A secret that {@link #close} wipes from memory and {@link #toString} hides. Not thread-safe. */
public final class Secret implements AutoCloseable {
  private final byte[] bytes;

  private Secret(byte[] bytes) {
    this.bytes = bytes;
  }

  /** A secret with a copy of {@code bytes}. */
  public static Secret of(byte[] bytes) {
    return new Secret(bytes.clone());
  }

  /** An empty secret. */
  public static Secret none() {
    return new Secret(new byte[0]);
  }

  /**
   * Reads the first line of a private file that belongs to the current user or root.
   *
   * @throws SecretFile.Unusable with the reason and the fix
   */
  public static Secret read(Path file) throws SecretFile.Unusable {
    return new Secret(SecretFile.read(file));
  }

  /** The secret itself, not a copy: wiped by {@link #close}. */
  public byte[] bytes() {
    return bytes;
  }

  /** The length in bytes. */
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
