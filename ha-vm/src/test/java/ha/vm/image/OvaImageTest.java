package ha.vm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.AgentSettings;
import ha.api.job.VmHost;
import ha.model.NodeName;
import ha.model.vm.DiskImage;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disk images inside an OVA, with the real {@code qemu-img} and {@code tar}. */
@NeedsPackages
final class OvaImageTest {

  private static final int MIB = 1 << 20;

  private final StorageTools tools =
      new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));
  private final byte[] content = new byte[3 * MIB];
  @TempDir private Path directory;

  @BeforeEach
  void writeADisk() throws Exception {
    Needs.that(tools.host().hasProgram("qemu-img"), "install qemu-utils");
    new Random(1).nextBytes(content);
    Arrays.fill(content, MIB / 2, 2 * MIB, (byte) 0);
    Files.write(directory.resolve("host.raw"), content);
    Files.writeString(directory.resolve("shop.ovf"), "<Envelope/>");
    tools.run(
        "qemu-img",
        "convert",
        "-f",
        "raw",
        "-O",
        "vmdk",
        "-o",
        "subformat=streamOptimized",
        path("host.raw"),
        path("disk"));
  }

  @Test
  void copiesAStreamOptimizedDiskWithoutUnpackingIt() throws Exception {
    ImageTools image = packed(DiskImage.ImageFormat.VMDK);
    Path target = Files.write(directory.resolve("target"), new byte[content.length]);

    assertThat(image.inspect())
        .isEqualTo(new VmHost.InspectedImage(content.length, Optional.empty()));
    image.copy(new CopyTarget(target.toString(), false), 0, MIB);
    image.copy(new CopyTarget(target.toString(), false), MIB, 2 * MIB);

    assertThat(Arrays.mismatch(Files.readAllBytes(target), content)).isEqualTo(-1);
  }

  /** Unlike qemu-img, VMware writes the valid header at the end, between two marker sectors. */
  @Test
  void findsTheFooterOfADiskInsideTheArchive() throws Exception {
    byte[] disk = Files.readAllBytes(directory.resolve("disk"));
    int end = Math.ceilDiv(disk.length, 512) * 512;
    ByteBuffer export = ByteBuffer.allocate(end + 3 * 512).order(ByteOrder.LITTLE_ENDIAN);
    export.put(disk).putLong(56, -1); // The offset of the grain directory.
    export.putLong(end, 1).putInt(end + 12, 3).put(end + 512, disk, 0, 512);
    Files.write(directory.resolve("disk"), export.array());
    ImageTools image = packed(DiskImage.ImageFormat.VMDK);
    Path target = Files.write(directory.resolve("target"), new byte[content.length]);

    assertThat(image.inspect().obstacle()).isEmpty();
    image.copy(new CopyTarget(target.toString(), false), 0, content.length);

    assertThat(Arrays.mismatch(Files.readAllBytes(target), content)).isEqualTo(-1);

    tools.run("truncate", "-s", "-1024", path("disk"));
    assertThat(packed(DiskImage.ImageFormat.VMDK).inspect().obstacle().orElse(""))
        .contains("its footer is missing");
  }

  @Test
  void refusesATruncatedArchive() throws Exception {
    ImageTools image = packed(DiskImage.ImageFormat.VMDK);
    tools.run("truncate", "-s", "1M", path("shop.ova"));

    assertThat(image.inspect().obstacle().orElseThrow()).contains("it is truncated: disk has only");
  }

  @Test
  void aTruncatedDiskInACompleteArchiveIsNotCopied() throws Exception {
    tools.run("truncate", "-s", "1M", path("disk"));
    ImageTools image = packed(DiskImage.ImageFormat.VMDK);
    Path target = Files.write(directory.resolve("target"), new byte[content.length]);

    assertThat(image.inspect().obstacle().orElse("")).startsWith("it is truncated");
    assertThatThrownBy(
            () -> image.copy(new CopyTarget(target.toString(), false), 0, content.length))
        .isInstanceOf(IOException.class);
  }

  @Test
  void refusesDisksThatNameFilesOfTheHost() throws Exception {
    Files.writeString(
        directory.resolve("disk"),
        """
        # Disk DescriptorFile
        version=1
        CID=fffffffe
        parentCID=ffffffff
        createType="monolithicFlat"
        RW 6144 FLAT "%s" 0
        """
            .formatted(path("host.raw")));
    assertThat(packed(DiskImage.ImageFormat.VMDK).inspect().obstacle())
        .hasValueSatisfying(
            text -> assertThat(text).startsWith("it is not a VMDK of a single file"));

    tools.run(
        "qemu-img", "create", "-f", "qcow2", "-F", "raw", "-b", path("host.raw"), path("disk"));
    assertThat(packed(DiskImage.ImageFormat.QCOW2).inspect().obstacle())
        .contains("it depends on the backing file " + path("host.raw"));
  }

  private ImageTools packed(DiskImage.ImageFormat format) throws Exception {
    tools.run("tar", "-C", directory.toString(), "-cf", path("shop.ova"), "shop.ovf", "disk");
    return new ImageTools(
        tools, new DiskImage(new NodeName("alice"), path("shop.ova"), format, Optional.of("disk")));
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }
}
