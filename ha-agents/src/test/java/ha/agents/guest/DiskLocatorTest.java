package ha.agents.guest;

import static org.assertj.core.api.Assertions.assertThat;

import ha.model.ResourceId;
import ha.model.ownership.VmDiskSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The host has the layout of Linux's /dev, /sys and /proc/mounts. */
final class DiskLocatorTest {
  private final Path root;

  DiskLocatorTest(@TempDir Path root) throws IOException {
    this.root = root;
    file(
        "proc/mounts",
        """
        /dev/sda1 / ext4 rw 0 0
        nas:/vms /srv/my\\040nas nfs4 rw 0 0
        /dev/drbd0 /srv/drbd ext4 rw 0 0
        /dev/mapper/top-fs /srv/stacked xfs rw 0 0
        tmpfs /srv/drbd/tmp tmpfs rw 0 0
        """);
    for (String name :
        List.of(
            "var/a.raw",
            "srv/my nas/a.raw",
            "srv/drbd/a.raw",
            "srv/drbd/tmp/a.raw",
            "srv/drbd2/a.raw")) {
      file(name, "");
    }
    link("srv/drbd/link.raw", "var/a.raw");
    file(
        "etc/libvirt/storage/default.xml",
        "<pool type='dir'><target><path>/var</path></target></pool>");
    device("sda", "sda/device/wwid", "t10.ATA     QEMU HARDDISK   QM00001\n");
    device("sdb", "sdb/device/wwid", "naa.600140512\n");
    device("sdc", "sdc/device/wwid", "naa.600140512\n");
    device("sdb/sdb1", "sdb/sdb1/partition", "1");
    device("dm-0", "dm-0/slaves/sdb", "");
    file("sys/devices/dm-0/slaves/sdc", "");
    device("dm-1", "dm-1/slaves/drbd0", "");
    device("dm-2", "dm-2/holders/drbd0", "");
    device("drbd0", "drbd0/slaves/dm-2", "");
    device("rbd0", "rbd0/dev", "");
    link("dev/mapper/san", "dev/dm-0");
    link("dev/mapper/top-fs", "dev/dm-1");
    link("dev/vg0/r0", "dev/dm-2");
  }

  private void file(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text);
  }

  private void link(String name, String target) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.createSymbolicLink(root.resolve(name), root.resolve(target));
  }

  private void device(String directory, String attribute, String value) throws IOException {
    String name = directory.substring(directory.indexOf('/') + 1);
    file("dev/" + name, "");
    file("sys/devices/" + attribute, value);
    link("sys/class/block/" + name, "sys/devices/" + directory);
  }

  private String locate(boolean xen, String text) {
    DiskLocator locator = new DiskLocator(root);
    var source =
        new VmDiskSource(
            new ResourceId("web"),
            xen,
            text,
            Optional.empty(),
            new TreeMap<>(Map.of("/mnt", "/dev/sda", "/mnt/drbd", "/dev/drbd7")));
    return locator.locate(source).orElseThrow().stream()
        .map(disk -> (disk.storage() + " " + disk.wwid()).strip())
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest
  @CsvSource({
    "/var/a.raw, LOCAL_FILE",
    "/var/b.raw, MISSING_FILE",
    "/srv/my nas/a.raw, SHARED",
    "/srv/drbd/a.raw, ''",
    "/srv/stacked/a.raw, ''",
    "/srv/drbd2/a.raw, LOCAL_FILE",
    "/srv/drbd/tmp/a.raw, LOCAL_FILE",
    "/srv/drbd/link.raw, LOCAL_FILE",
    "/srv/drbd/../../var/a.raw, LOCAL_FILE",
    "/dev/drbd/by-res/r9/0, ''",
    "/dev/mapper/top-fs, ''",
    "/mnt/a.raw, DEVICE",
    "/mnt/drbd/a.raw, ''",
    "/dev/sdz, ''",
    "/dev/sda, DEVICE",
    "/dev/sdb1, DEVICE naa.600140512",
    "/dev/mapper/san, DEVICE naa.600140512",
    "/dev/rbd0, SHARED",
    "/dev/vg0/r0, BACKING_DEVICE"
  })
  void bothHypervisorsGetTheSameResult(String path, String expected) {
    assertThat(locate(true, "disk = ['format=raw,vdev=xvda,target=" + path + "']"))
        .isEqualTo(expected);
    assertThat(
            locate(
                false,
                "<domain><devices><disk><source file='" + path + "'/></disk></devices></domain>"))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <os><nvram>/var/a.raw</nvram></os>                                               | LOCAL_FILE
          <devices><disk><source pool='default' volume='a.raw'/></disk></devices>          | LOCAL_FILE
          <devices><filesystem><source dir='/var'/></filesystem></devices>                 | LOCAL_FILE
          <devices><disk><source file='/var/a.raw'/><readonly/></disk></devices>           | ""
          <devices><disk><source file='/var/a.raw'/><transient/></disk></devices>          | ""
          <devices><disk device='cdrom'><source file='/var/a.raw'/></disk></devices>       | ""
          <devices><disk type='network'><source protocol='rbd' name='a'/></disk></devices> | ""
          """)
  void onlyWhatKeepsTheGuestsDataCounts(String elements, String expected) {
    assertThat(locate(false, "<domain>" + elements + "</domain>")).isEqualTo(expected);
  }
}
