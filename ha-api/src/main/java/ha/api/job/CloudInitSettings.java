package ha.api.job;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The cloud-init settings of a new guest.
 *
 * @param user absent: the image's default user
 * @param address with its prefix length; absent: DHCP
 */
public record CloudInitSettings(
    Optional<String> user,
    List<String> sshKeys,
    Optional<String> address,
    Optional<String> gateway,
    List<String> nameServers) {
  public static final CloudInitSettings NONE =
      new CloudInitSettings(
          Optional.empty(), List.of(), Optional.empty(), Optional.empty(), List.of());

  private static final Pattern PUBLIC_KEY =
      Pattern.compile("(ssh|ecdsa|sk)-[\\w@.-]+ AAAA[A-Za-z0-9+/]+={0,2}( \\P{Cc}*)?");

  public CloudInitSettings {
    sshKeys = List.copyOf(sshKeys);
    nameServers = List.copyOf(nameServers);
  }

  public static boolean isPublicKey(String line) {
    return PUBLIC_KEY.matcher(line).matches();
  }
}
