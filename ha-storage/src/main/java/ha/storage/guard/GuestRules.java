package ha.storage.guard;

import ha.model.volume.SnapshotSpec;
import java.nio.charset.StandardCharsets;

/**
 * The udev rules that stop the host from probing the devices of guests. It then neither activates
 * their logical volumes nor assembles their RAID arrays.
 */
record GuestRules(GuestDevices devices) {
  /** Sorts after LVM's rules, which set the names, and before the rules that run {@code blkid}. */
  static final String PATH = "/etc/udev/rules.d/59-had-guest-disks.rules";

  /** The number of a loop device changes, so the LVM filter knows it by a link in here. */
  static final String LINKS = "ha-guest-disks";

  private static final String NO_PROBE =
      "ENV{UDEV_DISABLE_PERSISTENT_STORAGE_RULES_FLAG}=\"1\","
          + " ENV{DM_UDEV_DISABLE_OTHER_RULES_FLAG}=\"1\"";

  String text() {
    StringBuilder text = new StringBuilder("# Written by had, which overwrites your changes.\n");
    devices
        .replicas()
        .forEach(one -> text.append("KERNEL==\"drbd" + one.minor() + "\", " + NO_PROBE + "\n"));
    text.append(bootRules());
    for (String file : devices.files()) {
      text.append(
          "KERNEL==\"loop*\", ATTRS{loop/backing_file}==\"%s\", SYMLINK+=\"%s/%%k\", %s\n"
              .formatted(pattern(file), LINKS, NO_PROBE));
    }
    return text.toString();
  }

  /** The rules for the devices that can appear in the initramfs. */
  String bootRules() {
    StringBuilder text = new StringBuilder();
    for (String volume : devices.logicalVolumes()) {
      String[] names = volume.split("/", -1);
      text.append(
          "ENV{DM_VG_NAME}==\"%s\", ENV{DM_LV_NAME}==\"%s|%s%s*\", ENV{DM_UDEV_DISABLE_DISK_RULES_FLAG}=\"1\", %s\n"
              .formatted(names[2], names[3], names[3], SnapshotSpec.INFIX, NO_PROBE));
    }
    return text.toString();
  }

  /** udev matches bytes, and has no escapes, so each special byte becomes a wildcard. */
  private static String pattern(String file) {
    String bytes = new String(file.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    return bytes.replaceAll("[^\\w /.,:@+=-]", "?") + (file.endsWith("/") ? "*" : "");
  }
}
