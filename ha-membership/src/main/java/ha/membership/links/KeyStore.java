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
 * A node's keys on its disk: the cluster's key, and beside it, in a file of its own, those that are
 * accepted as well while the cluster changes to another one.
 *
 * <p>All nodes accept the fresh key, then all seal with it, then all forget the others; each of
 * these steps is done by every node before the next begins. So whatever one node seals with the
 * others open, wherever it is broken off. Only the key that was accepted last can be sealed with:
 * of two who change it at the same time one gives up. Each method returns the ring that is to be
 * used from then on, and when it does, a loss of power changes nothing. One thread at a time.
 */
public final class KeyStore {
  /** Bytes of the file with further keys: more than attempts that were broken off leave behind. */
  private static final int LONGEST = 1 << 20;

  private final Path file;
  private final Path others;
  private final Optional<Path> previous;

  /** As {@code had.yaml} names the files. */
  public KeyStore(Path file, Optional<Path> previous) {
    this.file = file;
    this.others = file.resolveSibling(file.getFileName() + ".accepted");
    this.previous = previous;
  }

  /**
   * The ring that a daemon begins with.
   *
   * @throws LinksException if a file is missing, too open, or holds no usable key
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

  /** The file of a key that stays accepted, whatever is done here. */
  public Optional<Path> previous() {
    return previous;
  }

  /** The key that this node was to change to, if that is not over. */
  public Optional<byte[]> unfinished() throws LinksException {
    return accepted().reversed().stream().findFirst();
  }

  /** Accepts a key beside those that are accepted. */
  public KeyRing accept(byte[] secret) throws LinksException {
    List<byte[]> secrets = without(secret);
    secrets.add(secret);
    write(secrets);
    return read();
  }

  /** Seals with the key that was accepted last, and goes on to accept the others. */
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

  /** Forgets all keys but this one, which seals already. */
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
