package ha.fencing.ipmi;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A server's UUID. The firmware and the BMC may report it in different byte orders: as written (RFC
 * 9562), with each of the first three fields reversed (SMBIOS 7.2.1), or fully reversed (IPMI
 * 20.8). In the last form, some vendors do not reverse the bytes of the last field.
 */
public record MachineUuid(String hex) {
  public static final int BYTES = 16;
  private static final int[] FIELDS = {4, 2, 2, 2, 6};

  /** Placeholder values that vendors use instead of a unique UUID. */
  private static final Set<String> NONE =
      Set.of(
          "0".repeat(32),
          "f".repeat(32),
          "03000200040005000006000700080009",
          "12345678123456789012123456789012");

  /** Parses a UUID with or without hyphens; empty if it is invalid or a placeholder. */
  public static Optional<MachineUuid> of(String written) {
    String hex = written.strip().replace("-", "").toLowerCase(Locale.ROOT);
    return hex.matches("[0-9a-f]{32}") && !NONE.contains(hex)
        ? Optional.of(new MachineUuid(hex))
        : Optional.empty();
  }

  /** Whether the UUIDs are equal in any of the known byte orders. */
  public boolean sameAs(MachineUuid other) {
    byte[] mine = HexFormat.of().parseHex(hex);
    List<byte[]> ways =
        List.of(
            mine,
            turned(mine, 3),
            turned(mine, 5),
            backwards(mine, 0, BYTES),
            backwards(turned(mine, 5), 0, BYTES),
            joined(backwards(mine, 0, 10), mine));
    return ways.stream().anyMatch(way -> HexFormat.of().formatHex(way).equals(other.hex));
  }

  /** Reverses the bytes within each of the first {@code fields} fields. */
  private static byte[] turned(byte[] number, int fields) {
    byte[] turned = number.clone();
    int at = 0;
    for (int i = 0; i < fields; i++) {
      byte[] field = backwards(number, at, FIELDS[i]);
      System.arraycopy(field, 0, turned, at, field.length);
      at += FIELDS[i];
    }
    return turned;
  }

  private static byte[] backwards(byte[] number, int from, int length) {
    byte[] field = new byte[length];
    for (int i = 0; i < length; i++) {
      field[i] = number[from + length - 1 - i];
    }
    return field;
  }

  /** Concatenates the unchanged last field of {@code number} and {@code others}. */
  private static byte[] joined(byte[] others, byte[] number) {
    byte[] joined = new byte[BYTES];
    System.arraycopy(number, 10, joined, 0, 6);
    System.arraycopy(others, 0, joined, 6, 10);
    return joined;
  }
}
