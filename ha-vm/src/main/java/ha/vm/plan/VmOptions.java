package ha.vm.plan;

import ha.api.Refusal;
import ha.api.job.CloudInitSettings;
import ha.api.job.VolumeRequest.CreateVm;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.model.ResourceId;
import ha.model.key.TextForms;
import ha.model.ledger.EntryLimits;
import ha.model.vm.LibraryImage;
import ha.model.vm.VmSizes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of a new VM that do not depend on the nodes. The values end up in its definition. */
public final class VmOptions {

  private VmOptions() {}

  static void check(CreateVm vm) throws Refusal {
    requireName(vm.name());
    Optional<String> sizes = VmSizes.problem(vm.memoryBytes(), vm.cpus());
    require(sizes.isEmpty(), sizes.orElse(""), VmSizes.EXAMPLE);
    checkSource(vm);
    if (vm.cloudInit().isPresent()) {
      check(vm.cloudInit().get());
    }
  }

  public static void requireName(ResourceId name) throws Refusal {
    require(
        name.value().matches("[a-z]([a-z0-9-]{0,33}[a-z0-9])?"),
        "'" + name + "' is not a valid name for a VM",
        "use at most 35 lowercase letters, digits and hyphens, starting with a letter");
  }

  /** The replicated log would truncate a longer text. */
  public static void requireStorable(List<Record> values) throws Refusal {
    require(
        EntryLimits.FIELDS.clamp(values).equals(values),
        "the SSH keys and the other cloud-init or raw settings exceed 8 KiB",
        "shorten them; further SSH keys can be added in the guest");
  }

  private static void checkSource(CreateVm vm) throws Refusal {
    require(
        Stream.of(vm.image(), vm.iso(), vm.volume()).filter(Optional::isPresent).count() == 1,
        "a VM needs exactly one source",
        "use one of --image FILE, --iso FILE and --volume NAME");
    require(
        vm.iso().isEmpty() || vm.diskBytes().isPresent(),
        "an installation from an ISO needs the size of the disk",
        "add an option such as --disk 40G");
    require(
        vm.volume().isEmpty()
            || (vm.diskBytes().isEmpty() && vm.target().equals(StorageTarget.DEFAULT)),
        "--volume uses an existing volume, so the options for a new volume do not apply",
        "omit --disk, --physical-disk, --vg, --file-system, --nodes and --link");
    require(
        vm.cloudInit().isEmpty() || vm.image().isPresent(),
        "the options for cloud-init need --image",
        "omit --user, --ssh-key, --address, --gateway and --dns");
    require(
        vm.image().stream().allMatch(image -> LibraryImage.resolve(image.path()).startsWith("/")),
        "the path of the image is not absolute",
        "use a path such as /var/tmp/debian.qcow2, or a name from hactl image list");
    require(
        vm.iso().stream().allMatch(iso -> LibraryImage.resolve(iso).matches("/[\\w.+@/-]+")),
        "the path of the ISO must be absolute, and may have only letters, digits and ._+@/-",
        "add the file with hactl image add, and use its name");
  }

  private static void check(CloudInitSettings guest) throws Refusal {
    require(
        guest.user().stream().allMatch(user -> user.matches("[a-z_][a-z0-9_-]{0,31}")),
        "'" + guest.user().orElse("") + "' is not a valid user name",
        "use lowercase letters, digits, hyphens and underscores");
    require(
        guest.sshKeys().stream().allMatch(CloudInitSettings::isPublicKey),
        "an SSH key is not a public key in the format of OpenSSH",
        "use the key in a file such as ~/.ssh/id_ed25519.pub");
    require(
        guest.address().stream().allMatch(TextForms::hasPrefix),
        "'" + guest.address().orElse("") + "' is not an IP address with a prefix length",
        "use a value such as 10.0.0.50/24");
    require(
        guest.gateway().isEmpty() || guest.address().isPresent(),
        "a gateway needs a static address",
        "add an address, or omit both to use DHCP");
    for (String address :
        Stream.concat(guest.gateway().stream(), guest.nameServers().stream()).toList()) {
      require(
          TextForms.isAddress(address),
          "'" + address + "' is not an IP address",
          "use a value such as 10.0.0.254");
    }
  }

  private static void require(boolean valid, String message, String advice) throws Refusal {
    if (!valid) {
      throw Refusal.invalid(message, advice);
    }
  }
}
