package ha.cli.command.vm;

import ha.api.job.CloudInitSettings;
import ha.cli.command.volume.StorageOptions;
import ha.model.system.TextFile;
import ha.model.vm.SshPublicKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the first boot of a cloud image. */
final class CloudInitOptions {
  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "User that cloud-init creates, with sudo (default: the image's own user).")
  private @Nullable String user;

  @Option(
      names = "--ssh-key",
      paramLabel = "FILE",
      description = "File with public SSH keys for that user. Can be repeated.")
  private List<Path> keyFiles = new ArrayList<>();

  @Option(
      names = "--address",
      paramLabel = "ADDRESS/PREFIX",
      description = "Static IP address of the guest, such as 10.0.0.50/24 (default: DHCP).")
  private @Nullable String address;

  @Option(names = "--gateway", paramLabel = "ADDRESS", description = "Default gateway.")
  private @Nullable String gateway;

  @Option(names = "--dns", split = ",", paramLabel = "ADDRESS", description = "Name servers.")
  private List<String> nameServers = new ArrayList<>();

  @Option(
      names = "--no-cloud-init",
      description = "Attach no cloud-init settings. Use this for the image of an existing server.")
  private boolean off;

  /** A cloud image needs a seed even without options, or it would not configure its network. */
  Optional<CloudInitSettings> settings(boolean fromImage) {
    CloudInitSettings settings =
        new CloudInitSettings(
            Optional.ofNullable(user),
            keyFiles.stream().flatMap(file -> keys(file).stream()).toList(),
            Optional.ofNullable(address),
            Optional.ofNullable(gateway),
            nameServers);
    boolean given = !settings.equals(CloudInitSettings.NONE);
    if (given && off) {
      throw StorageOptions.usage(
          "--no-cloud-init cannot be used with options for cloud-init",
          "omit --user, --ssh-key, --address, --gateway and --dns");
    }
    return Optional.of(settings).filter(_ -> given || (fromImage && !off));
  }

  /** Checked here, so that a private key is never sent to the daemon or printed. */
  private static List<String> keys(Path file) {
    String advice = "use a public key, such as --ssh-key ~/.ssh/id_ed25519.pub";
    try {
      return SshPublicKeys.read(TextFile.readAny(file));
    } catch (IOException e) {
      throw StorageOptions.usage("cannot read the SSH key file " + file, advice);
    } catch (IllegalArgumentException e) {
      throw StorageOptions.usage(
          file + " is not a list of public OpenSSH keys: " + e.getMessage(), advice);
    }
  }
}
