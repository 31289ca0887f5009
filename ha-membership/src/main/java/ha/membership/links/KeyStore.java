package ha.membership.links;

import ha.model.system.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Stores the cluster key and, in a second file, the keys that are also accepted during a rotation.
 *
 * <p>A rotation has three steps: accept the new key, encrypt with it, and delete the old keys. All
 * nodes finish each step before the next starts, so they can still communicate if the rotation is
 * interrupted. Only the last accepted key can become the encryption key, so one of two concurrent
 * rotations fails. Each step is durable when it returns the new key ring. Not thread-safe.
 */
public final class KeyStore {
  /** The size limit of the accepted-keys file, with ample room for interrupted rotations. */
  private static final int LONGEST = 1 << 20;

  private final Path file;
  private final Path others;
  private final Optional<Path> previous;

  /** Takes the key file paths from {@code had.yaml}. */
  public KeyStore(Path file, Optional<Path> previous) {
    this.file = file;
    this.others = file.resolveSibling(file.getFileName() + ".accepted");
    this.previous = previous;
  }

  /**
   * Loads the key ring.
   *
   * @throws LinksException if a file is missing, is not private, or contains no usable key
   */
  public KeyRing read() throws LinksException {
    List<byte[]> secrets = new ArrayList<>(List.of(KeyFile.read(file)));
    if (previous.isPresent()) {
      secrets.add(KeyFile.read(previous.get()));
    }
    accepted().stream().filter(s -> !holds(secrets, s)).forEach(secrets::add);
    try {
      return KeyRing.of(secrets.toArray(byte[][]::new));
    } catch (IllegalArgumentException e) {
      throw new LinksException("key file " + file + ": " + e.getMessage(), e);
    }
  }

  /** The file of a configured previous key, which a rotation never removes. */
  public Optional<Path> previous() {
    return previous;
  }

  /** The new key of an unfinished rotation, if any. */
  public Optional<byte[]> unfinished() throws LinksException {
    return accepted().reversed().stream().findFirst();
  }

  /** Adds a key to the accepted keys. */
  public KeyRing accept(byte[] secret) throws LinksException {
    List<byte[]> secrets = without(secret);
    secrets.add(secret);
    write(secrets);
    return read();
  }

  /** Starts to encrypt with the last accepted key. The other keys remain accepted. */
  public KeyRing sealWith(String name) throws LinksException {
    byte[] fresh = newest(name);
    byte[] old = KeyFile.read(file);
    if (!Arrays.equals(fresh, old)) {
      List<byte[]> secrets = without(old);
      secrets.addFirst(old);
      write(secrets);
      KeyFile.replace(file, fresh);
    }
    return read();
  }

  /** Removes the other accepted keys. The named key must already be the encryption key. */
  public KeyRing keepOnly(String name) throws LinksException {
    byte[] sealing = KeyFile.read(file);
    if (!Arrays.equals(newest(name), sealing)) {
      throw new LinksException("key " + name + " is not yet used for encryption");
    }
    try {
      PrivateFiles.deleteForGood(others);
    } catch (IOException e) {
      throw new LinksException("cannot delete " + others + ": " + e.getMessage(), e);
    }
    return read();
  }

  private byte[] newest(String name) throws LinksException {
    Optional<byte[]> unfinished = unfinished();
    byte[] newest = unfinished.isPresent() ? unfinished.get() : KeyFile.read(file);
    if (!KeyRing.of(newest).names().contains(name)) {
      throw new LinksException("a key rotation is in progress, but its new key is not " + name);
    }
    return newest;
  }

  private List<byte[]> without(byte[] secret) throws LinksException {
    List<byte[]> secrets = new ArrayList<>(accepted());
    secrets.removeIf(s -> Arrays.equals(s, secret));
    return secrets;
  }

  private static boolean holds(List<byte[]> secrets, byte[] secret) {
    return secrets.stream().anyMatch(s -> Arrays.equals(s, secret));
  }

  /** In the order in which they were accepted. */
  private List<byte[]> accepted() throws LinksException {
    if (!Files.exists(others)) {
      return List.of();
    }
    try {
      return new String(KeyFile.read(others, LONGEST), StandardCharsets.US_ASCII)
          .lines()
          .map(Base64.getDecoder()::decode)
          .toList();
    } catch (IllegalArgumentException e) {
      throw new LinksException(
          "key file " + others + " is damaged; delete it, and run: hactl key rotate", e);
    }
  }

  private void write(List<byte[]> secrets) throws LinksException {
    List<String> lines = secrets.stream().map(Base64.getEncoder()::encodeToString).toList();
    KeyFile.replace(others, BigEndian.utf8(String.join("\n", lines)));
  }
}
