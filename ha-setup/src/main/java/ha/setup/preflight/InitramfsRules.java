package ha.setup.preflight;

import ha.model.system.OptionalFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Debian's initramfs activates all logical volumes, and mdadm there assembles any RAID member. It
 * would write to a guest's array without replication, unless it has the volume's udev rules.
 */
final class InitramfsRules {
  private InitramfsRules() {}

  static Optional<PreflightIssue> check(FactSource source) {
    if (!Files.exists(source.at("/usr/share/initramfs-tools/hooks/mdadm"))) {
      return Optional.empty();
    }
    Optional<Long> built = newest(source.at("/boot"), "initrd.img-*");
    return newest(source.at("/etc/udev/rules.d"), "59-ha-*.rules")
        .filter(changed -> changed > built.orElse(Long.MAX_VALUE))
        .map(_ ->
            PreflightIssue.warns(
                SetupCode.INITRAMFS_OUTDATED,
                "the initramfs is older than a volume, so the next boot can damage a software RAID"
                    + " inside a guest",
                "update-initramfs -u -k all"));
  }

  private static Optional<Long> newest(Path directory, String glob) {
    return OptionalFiles.entries(directory, glob).stream()
        .map(file -> file.toFile().lastModified())
        .max(Long::compare);
  }
}
