package ha.model.ownership;

import ha.model.Sha256;
import ha.model.volume.ManagedVolume;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The link from a VM to the volume on which {@code hactl vm create} has created it. The VM's UUID
 * and MAC address are derived from the volume's ID, so the link also exists in old revisions.
 *
 * @param digits 32 hexadecimal digits
 */
public record GuestIdentity(String digits) {
  private static final Pattern UUID =
      Pattern.compile(
          "uuid\\W{1,8}([0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-8[0-9a-f]{3}-[0-9a-f]{12})");

  public static GuestIdentity of(ManagedVolume volume) {
    return new GuestIdentity(Sha256.hex(volume.id()).substring(0, 32));
  }

  /** The UUID in a generated definition, which is recognized by its matching MAC address. */
  static Optional<String> generatedUuid(String definition) {
    return UUID.matcher(definition)
        .results()
        .map(match -> match.group(1))
        .filter(uuid -> definition.contains(new GuestIdentity(uuid.replace("-", "")).macSuffix()))
        .findFirst();
  }

  /** An RFC 9562 UUID of version 4. */
  public String uuid() {
    return digits.replaceFirst("(.{8})(.{4}).(.{3}).(.{3})(.{12})", "$1-$2-4$3-8$4-$5");
  }

  /** The last three bytes of the MAC address, each after a colon. */
  public String macSuffix() {
    return digits.substring(0, 6).replaceAll("..", ":$0");
  }
}
