package ha.api.job;

import ha.model.vm.SshPublicKeys;
import java.util.List;
import java.util.Optional;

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

  public CloudInitSettings {
    sshKeys = List.copyOf(sshKeys);
    nameServers = List.copyOf(nameServers);
  }

  public static boolean isPublicKey(String line) {
    return SshPublicKeys.isValid(line);
  }
}
