package ha.model.vm;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads public SSH keys in the formats of {@code authorized_keys} and RFC 4716. */
public final class SshPublicKeys {
  private static final Pattern KEY =
      Pattern.compile(
          "((?:[^\\s\"]|\"(?:[^\"\\\\]|\\\\.)*+\")++ +)??((?:ssh|ecdsa|sk)-[\\w@.-]+)"
              + " +([A-Za-z0-9+/]+={0,2})( .*)?");
  private static final String BEGIN = "---- BEGIN SSH2 PUBLIC KEY ----";
  private static final String END = "---- END SSH2 PUBLIC KEY ----";

  private SshPublicKeys() {}

  /**
   * One {@code authorized_keys} line for each key, with its options.
   *
   * @throws IllegalArgumentException with the line number, but never with the text, which may be
   *     secret
   */
  public static List<String> read(String text) {
    List<String> lines = text.lines().map(line -> line.replaceAll("\\h", " ").strip()).toList();
    List<String> keys = new ArrayList<>();
    int next = 0;
    while (next < lines.size()) {
      String line = lines.get(next++);
      String where = "line " + next;
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int length = line.equals(BEGIN) ? lines.subList(next, lines.size()).indexOf(END) : -1;
      if (length >= 0) {
        line = fromBlock(lines.subList(next, next + length));
        next += length + 1;
      }
      if (!isValid(line)) {
        boolean secret = line.contains("PRIVATE KEY") || line.startsWith("PuTTY-User-Key-File");
        throw new IllegalArgumentException(
            where + (secret ? " starts a private key" : " is not a complete public key"));
      }
      keys.add(line);
    }
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("it contains no key");
    }
    return keys;
  }

  /** A header has a colon, and continues on the next line after a backslash. */
  private static String fromBlock(List<String> lines) {
    String data =
        String.join("\n", lines)
            .replace("\\\n", "")
            .lines()
            .filter(line -> !line.contains(":"))
            .collect(Collectors.joining());
    return fields(data).stream().findFirst().orElse("") + " " + data;
  }

  /** Whether an {@code authorized_keys} line contains a complete key of the type that it names. */
  public static boolean isValid(String line) {
    Matcher key = KEY.matcher(line);
    if (line.chars().anyMatch(Character::isISOControl) || !key.matches()) {
      return false;
    }
    String type = key.group(2);
    List<String> fields = fields(key.group(3));
    int expected =
        switch (type) {
          case "ssh-rsa",
              "ecdsa-sha2-nistp256",
              "ecdsa-sha2-nistp384",
              "ecdsa-sha2-nistp521",
              "sk-ssh-ed25519@openssh.com" ->
              3;
          case "sk-ecdsa-sha2-nistp256@openssh.com" -> 4;
          case "ssh-dss" -> 5;
          default -> 2;
        };
    return fields.size() >= expected && fields.getFirst().equals(type);
  }

  /** The length-prefixed strings of RFC 4251; empty if the data is damaged. */
  private static List<String> fields(String base64) {
    ByteBuffer data;
    try {
      data = ByteBuffer.wrap(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException e) {
      return List.of();
    }
    List<String> fields = new ArrayList<>();
    while (data.hasRemaining()) {
      int length = data.remaining() < Integer.BYTES ? -1 : data.getInt();
      if (length < 0 || length > data.remaining()) {
        return List.of();
      }
      byte[] field = new byte[length];
      data.get(field);
      fields.add(new String(field, StandardCharsets.ISO_8859_1));
    }
    // Unlike Java, OpenSSH requires the padding.
    return base64.length() % 4 == 0 ? fields : List.of();
  }
}
