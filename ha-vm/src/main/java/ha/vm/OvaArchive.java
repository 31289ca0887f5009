package ha.vm;

import ha.model.Sizes;
import ha.model.system.TextFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files in an OVA, which is an uncompressed tar archive in the ustar, GNU or pax format. The
 * files are read in place. The message of each {@link InvalidVmException} starts with "it".
 */
public final class OvaArchive {

  private static final int BLOCK = 512;
  private static final int MAX_ENTRIES = 1000;
  private static final int MAX_TEXT_BYTES = 4 << 20;
  private static final int MAX_HEADER_BYTES = 16 << 10;
  private static final int BUFFER_BYTES = 256 << 10;
  private static final Pattern PAX_RECORD = Pattern.compile("(?m)^\\d{1,6} (path|size)=(.*)$");

  /** OpenSSL 3 writes SHA2-256 for SHA256. */
  private static final Pattern CHECKSUM =
      Pattern.compile(
          "(?i)SHA(?:2?-)?(1|224|256|384|512)\\h*\\((.{1,255})\\)\\h*=\\h*(\\p{XDigit}{40,128})");

  /** Reads an archive or an image. */
  @FunctionalInterface
  public interface ArchiveReader {
    /** Fills the rest of the buffer. */
    public void read(ByteBuffer target, long position) throws IOException;

    /** Reads the part of the file that starts at this offset. */
    public static ArchiveReader of(FileChannel file, long offset) {
      return (target, position) -> {
        long start = offset + position - target.position();
        while (target.hasRemaining()) {
          if (file.read(target, start + target.position()) < 0) {
            throw new IOException("the file has become shorter");
          }
        }
      };
    }
  }

  /** The place of a file's content in the archive, in bytes. */
  public record OvaMember(long offset, long bytes) {}

  private final ArchiveReader reader;
  private final long length;
  private final Map<String, OvaMember> members = new LinkedHashMap<>();

  private boolean hasEndMarker;

  private OvaArchive(ArchiveReader reader, long length) {
    this.reader = reader;
    this.length = length;
  }

  /** The caller keeps the channel open while it uses the archive. */
  public static OvaArchive open(FileChannel file) throws IOException, InvalidVmException {
    return open(ArchiveReader.of(file, 0), file.size());
  }

  public static OvaArchive open(ArchiveReader reader, long length)
      throws IOException, InvalidVmException {
    OvaArchive archive = new OvaArchive(reader, length);
    archive.readHeaders();
    return archive;
  }

  private void readHeaders() throws IOException, InvalidVmException {
    Map<String, String> extended = new HashMap<>();
    long position = 0;
    for (int entries = 0; position < length || entries == 0; entries++) {
      if (entries > MAX_ENTRIES) {
        throw new InvalidVmException("it has more than " + MAX_ENTRIES + " files");
      } else if (length - position < BLOCK) {
        throw new InvalidVmException("it is truncated after " + length + " bytes");
      }
      byte[] header = bytes(new OvaMember(position, BLOCK), BLOCK);
      if (Arrays.equals(header, new byte[BLOCK])) {
        hasEndMarker = true;
        return;
      }
      requireChecksum(header, position);
      String name = extended.getOrDefault("path", name(header));
      long size =
          extended.containsKey("size")
              ? Long.parseLong(extended.get("size"))
              : number(header, 124, 12);
      OvaMember member = new OvaMember(position + BLOCK, size);
      if (size < 0) {
        throw new InvalidVmException("it has an invalid size for " + name);
      } else if (size > length - member.offset()) {
        throw new InvalidVmException(
            "it is truncated: %s has only %s of %s bytes"
                .formatted(name, length - member.offset(), size));
      }
      extended = readEntry((char) header[156], name, member);
      position = member.offset() + Math.ceilDiv(size, BLOCK) * BLOCK;
    }
  }

  /** Returns the values that replace those in the next header. */
  private Map<String, String> readEntry(char type, String name, OvaMember member)
      throws IOException, InvalidVmException {
    Map<String, String> next = new HashMap<>();
    switch (type) {
      case '0', '\0' -> {
        requireInside(name);
        // The tar of macOS stores the attributes of each file in a further file.
        boolean attributes = name.startsWith("._", name.lastIndexOf('/') + 1);
        if (!attributes && members.put(name.replaceFirst("^\\./", ""), member) != null) {
          throw new InvalidVmException("it contains " + name + " twice");
        }
      }
      case 'L' -> next.put("path", field(bytes(member, MAX_HEADER_BYTES), 0, (int) member.bytes()));
      case 'x' -> {
        PAX_RECORD
            .matcher(new String(bytes(member, MAX_HEADER_BYTES), StandardCharsets.UTF_8))
            .results()
            .forEach(value -> next.put(value.group(1), value.group(2)));
        if (!next.getOrDefault("size", "0").matches("\\d{1,18}")) {
          throw new InvalidVmException("it has an invalid size in " + name);
        }
      }
      case '5', 'g' -> {} // A directory, or a comment on the archive.
      case '1', '2' ->
          throw new InvalidVmException("it contains " + name + " as a link to another file");
      default ->
          throw new InvalidVmException("it contains " + name + ", which is not a regular file");
    }
    return next;
  }

  /** Refuses an absolute path, a URL and a path through a parent directory. */
  static void requireInside(String name) throws InvalidVmException {
    if (name.matches("(?s)[/\\\\].*|[A-Za-z][\\w+.-]*:.*")
        || List.of(name.split("[/\\\\]", -1)).contains("..")) {
      throw new InvalidVmException("it names a file outside the archive: " + name);
    }
  }

  private static void requireChecksum(byte[] header, long position) throws InvalidVmException {
    long sum = 0;
    for (int i = 0; i < BLOCK; i++) {
      sum += i >= 148 && i < 156 ? ' ' : Byte.toUnsignedInt(header[i]);
    }
    if (sum != number(header, 148, 8)) {
      throw new InvalidVmException(
          position == 0
              ? "it is not an uncompressed tar archive"
              : "it is damaged at byte " + position);
    }
  }

  /** GNU tar has another signature, and uses the field of the prefix for other data. */
  private static String name(byte[] header) {
    String prefix = field(header, 257, 6).equals("ustar") ? field(header, 345, 155) : "";
    return (prefix.isEmpty() ? "" : prefix + "/") + field(header, 0, 100);
  }

  /** Negative if the field is invalid. GNU tar writes sizes from 8 GiB on as binary numbers. */
  private static long number(byte[] header, int offset, int width) {
    if (header[offset] == (byte) 0x80) {
      BigInteger value = new BigInteger(1, header, offset + 1, width - 1);
      return value.bitLength() < Long.SIZE ? value.longValue() : -1;
    }
    String digits = field(header, offset, width).strip();
    return digits.matches("[0-7]+") ? Long.parseLong(digits, 8) : -1;
  }

  private static String field(byte[] header, int offset, int width) {
    return new String(header, offset, width, StandardCharsets.UTF_8).split("\0", 2)[0];
  }

  /** False if the archive may have been cut between two files. */
  boolean hasEndMarker() {
    return hasEndMarker;
  }

  /** In the order of the archive. */
  List<String> names() {
    return List.copyOf(members.keySet());
  }

  /** The name of the file to which a descriptor or a manifest refers. */
  static String beside(String referrer, String reference) {
    return referrer.substring(0, referrer.lastIndexOf('/') + 1)
        + reference.replaceFirst("^\\./", "");
  }

  public OvaMember member(String name) throws InvalidVmException {
    OvaMember member = members.get(name);
    if (member == null) {
      throw new InvalidVmException(
          "it does not contain " + name + ", so it is incomplete or truncated");
    }
    return member;
  }

  boolean startsWith(String name, byte[] signature) throws IOException, InvalidVmException {
    OvaMember member = member(name);
    OvaMember start = new OvaMember(member.offset(), signature.length);
    return member.bytes() >= signature.length
        && Arrays.equals(bytes(start, signature.length), signature);
  }

  /** The content of a descriptor or a manifest. */
  byte[] content(String name) throws IOException, InvalidVmException {
    return bytes(member(name), MAX_TEXT_BYTES);
  }

  private byte[] bytes(OvaMember member, int maximum) throws IOException, InvalidVmException {
    if (member.bytes() > maximum) {
      throw new InvalidVmException("it has a description of more than " + Sizes.rounded(maximum));
    }
    ByteBuffer buffer = ByteBuffer.allocate((int) member.bytes());
    reader.read(buffer, member.offset());
    return buffer.array();
  }

  /**
   * Reads every file that the manifest lists, and compares its checksum.
   *
   * @return false if the archive has no manifest
   */
  public boolean verify() throws IOException, InvalidVmException {
    List<String> manifests =
        names().stream().filter(name -> name.toLowerCase(Locale.ROOT).endsWith(".mf")).toList();
    for (String manifest : manifests) {
      verify(manifest);
    }
    return !manifests.isEmpty();
  }

  private void verify(String manifest) throws IOException, InvalidVmException {
    List<Matcher> lines =
        TextFile.readAny(content(manifest))
            .lines()
            .map(String::trim)
            .filter(line -> !line.isEmpty())
            .filter(line -> !listsOmittedFile(manifest, line))
            .limit(members.size() + 1L)
            .map(CHECKSUM::matcher)
            .toList();
    if (lines.isEmpty() || !lines.stream().allMatch(Matcher::matches)) {
      throw new InvalidVmException(
          "it has a manifest that cannot be read: %s must consist of lines such as SHA256(FILE)= CHECKSUM"
              .formatted(manifest));
    } else if (lines.size() > members.size()) {
      throw new InvalidVmException(
          "it has fewer files than its manifest, so it is incomplete or truncated");
    }
    for (Matcher line : lines) {
      if (!checksum("SHA-" + line.group(1), member(beside(manifest, line.group(2))))
          .equalsIgnoreCase(line.group(3))) {
        throw new InvalidVmException(
            "it is damaged: the checksum of " + line.group(2) + " differs from the manifest");
      }
    }
  }

  /** ESXi lets the user leave out the UEFI variables and the CDs, which an import does not use. */
  private boolean listsOmittedFile(String manifest, String line) {
    Matcher file = CHECKSUM.matcher(line);
    return file.matches()
        && file.group(2).matches("(?i).*\\.(nvram|iso)")
        && !members.containsKey(beside(manifest, file.group(2)));
  }

  private String checksum(String algorithm, OvaMember member) throws IOException {
    MessageDigest digest;
    try {
      digest = MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has " + algorithm, e);
    }
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    for (long done = 0; done < member.bytes(); done += BUFFER_BYTES) {
      buffer.clear().limit((int) Math.min(BUFFER_BYTES, member.bytes() - done));
      reader.read(buffer, member.offset() + done);
      digest.update(buffer.flip());
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
