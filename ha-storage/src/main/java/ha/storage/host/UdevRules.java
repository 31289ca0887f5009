package ha.storage.host;

import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.util.Optional;

/**
 * Stops udev from probing a volume. Otherwise the host would assemble a guest's RAID array from the
 * logical volume, and write to it without replication.
 */
record UdevRules(ManagedVolume volume) {
  /** Sorts after LVM's rules, which set the names, and before the rules that run {@code blkid}. */
  String path() {
    return "/etc/udev/rules.d/59-ha-" + volume.name() + ".rules";
  }

  String text(String hostName) {
    StringBuilder text = new StringBuilder(DrbdConfigFile.mark(volume) + "\n");
    for (ManagedVolume.Backing replica : volume.replicas()) {
      if (replica.node().value().equals(hostName)) {
        text.append(
"""
ENV{DM_VG_NAME}=="%s", ENV{DM_LV_NAME}=="%s", \
ENV{DM_UDEV_DISABLE_DISK_RULES_FLAG}="1", ENV{DM_UDEV_DISABLE_OTHER_RULES_FLAG}="1"
"""
                .formatted(replica.volumeGroup(), replica.logicalVolume()));
      }
    }
    if (volume.fileSystem().isEmpty()) {
      text.append(
"""
KERNEL=="drbd%d", ENV{UDEV_DISABLE_PERSISTENT_STORAGE_RULES_FLAG}="1", \
ENV{DM_UDEV_DISABLE_OTHER_RULES_FLAG}="1"
"""
              .formatted(volume.minor()));
    }
    return text.toString();
  }

  void writeTo(StorageHost host) throws IOException, InterruptedException {
    String text = text(host.read("/proc/sys/kernel/hostname").orElse("").strip());
    if (!host.read(path()).equals(Optional.of(text))) {
      host.write(path(), text);
    }
  }
}
