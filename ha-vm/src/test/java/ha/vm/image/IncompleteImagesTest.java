package ha.vm.image;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.AgentSettings;
import ha.model.NodeName;
import ha.model.vm.DiskImage;
import ha.model.vm.DiskImage.ImageFormat;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.StorageTools;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Truncated and differencing images. For more cuts, set {@code cuts.seed} and {@code cuts}. */
@NeedsPackages
final class IncompleteImagesTest {
  private static final int MIB = 1 << 20;
  private static final NodeName ALICE = new NodeName("alice");

  private final Random random = new Random(Long.getLong("cuts.seed", 1));
  private final StorageTools tools =
      new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));
  @TempDir private Path directory;

  @BeforeEach
  void needsTheTools() throws InterruptedException {
    boolean installed = tools.host().hasProgram("qemu-img") && tools.host().hasProgram("xorrisofs");
    Needs.that(installed, "install qemu-utils and xorriso");
  }

  @ParameterizedTest
  @CsvSource({
    "QCOW2, -o compat=0.10",
    "QCOW2, -o cluster_size=512",
    "QCOW2, -o preallocation=metadata",
    "QCOW2, -o extended_l2=on",
    "QCOW2, -c",
    "QCOW2, -c -o compression_type=zstd",
    "VMDK, -o subformat=monolithicSparse",
    "VMDK, -o subformat=streamOptimized",
    "VHDX, -o block_size=1M",
    "VHDX, -o block_size=1M -o subformat=fixed",
    "VHD, -o subformat=dynamic",
    "VHD, -o subformat=fixed",
    "VDI, -o static=off",
    "VDI, -o static=on"
  })
  void aCutImageIsRefusedOrHasAllItsData(ImageFormat format, String options) throws Exception {
    // The disk has a hole, and ends within a block.
    byte[] content = new byte[4 * MIB - 4608];
    for (int i = 0; i < 100_000; i++) {
      content[i] = (byte) random.nextInt(1, 16);
      content[content.length - 1 - i] = (byte) random.nextInt(1, 16);
    }
    String raw = Files.write(directory.resolve("raw"), content).toString();
    run("qemu-img convert -f raw -O " + format.driver() + " " + options, raw, path());
    ImageTools image = image(format);
    assertThat(image.inspect().obstacle()).isEmpty();

    for (long length : cuts()) {
      cut(length);
      if (image.inspect().obstacle().isEmpty()) {
        assertThat(
                tools.succeeds(
                    "qemu-img", "compare", "-f", "raw", "-F", format.driver(), raw, path()))
            .as("the image has all its data after a cut at %s", length)
            .isTrue();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "QCOW2, compat=1.1, 16384, write",
    "QCOW2, extended_l2=on, 16384, write",
    "QCOW2, compression_type=zlib, 16384, write -c",
    "QCOW2, compression_type=zstd, 16384, write -c",
    "VMDK, subformat=monolithicSparse, 2000, write",
    "VHDX, block_size=8M, 8192, write",
    "VHD, force_size=on, 2000, write",
    "VDI, static=off, 3072, write"
  })
  void acceptsAHugeDiskUntilItsLastByteIsCut(
      ImageFormat format, String options, long gib, String write) throws Exception {
    run("qemu-img create -f " + format.driver() + " -o " + options, path(), gib + "G");
    assertThat(image(format).inspect().obstacle()).isEmpty();
    run(
        "qemu-io -t unsafe -f " + format.driver() + " -c",
        write + " " + ((gib << 30) - 65536) + " 64k",
        path());
    assertThat(image(format).inspect().obstacle()).isEmpty();

    cut(Files.size(file()) - (format == ImageFormat.VHD ? 513 : 1));

    assertThat(image(format).inspect().obstacle().orElse("")).startsWith("it is truncated");
  }

  @Test
  void theCopyChecksTheTablesThatThePreviewHadNoTimeFor() throws Exception {
    run("qemu-img create -f vmdk", path(), "4G");
    run("qemu-io -f vmdk -c", "write 0 64k", path());
    cut(Files.size(file()) - 1);
    ImageTools image = image(ImageFormat.VMDK);
    String target = Files.write(directory.resolve("target"), new byte[MIB]).toString();

    assertThat(image.inspect(Duration.ZERO).obstacle()).isEmpty();
    assertThatThrownBy(() ->
            image.copyAll(new CopyTarget(target, false), MIB, image.version(), _ -> {}, () -> {}))
        .hasMessageContaining("it is truncated");
    assertThat(libraryObstacle("a.vmdk")).startsWith("it is truncated");
  }

  @ParameterizedTest
  @CsvSource({
    "VHD, conectix, 63, 4",
    "VDI, <<<, 76, 4",
    "VHDX, metadata, 65540, 2",
    "VMDK, parentCID=, 10, 49"
  })
  void refusesADiskThatNeedsAParent(ImageFormat format, String section, int offset, byte value)
      throws Exception {
    run("qemu-img create -f " + format.driver(), path(), "1M");
    byte[] bytes = Files.readAllBytes(file());
    bytes[new String(bytes, ISO_8859_1).indexOf(section) + offset] = value;
    Files.write(file(), bytes);

    assertThat(libraryObstacle("a." + format.text())).contains("changes to a parent disk");
  }

  @Test
  void refusesACutIso() throws Exception {
    run("xorrisofs -o", path(), Files.write(directory.resolve("data"), new byte[MIB]).toString());
    assertEveryCutIsoIsRefused();
  }

  @Test
  void refusesACutUdfImage() throws Exception {
    ByteBuffer udf = ByteBuffer.allocate(300 * 2048).order(ByteOrder.LITTLE_ENDIAN);
    int anchor = 256 * 2048;
    int partition = 33 * 2048;
    udf.put(16 * 2048 + 1, "BEA01".getBytes(ISO_8859_1));
    udf.putInt(anchor, 2)
        .putInt(anchor + 12, 256)
        .putInt(anchor + 16, 32768)
        .putInt(anchor + 20, 32);
    udf.putInt(partition, 5).putInt(partition + 188, 257).putInt(partition + 192, 43);
    Files.write(file(), udf.array());
    assertEveryCutIsoIsRefused();
  }

  private void assertEveryCutIsoIsRefused() throws Exception {
    assertThat(libraryObstacle("a.iso")).isEmpty();
    for (long length : cuts()) {
      cut(length);
      assertThat(libraryObstacle("a.iso")).as("cut at %s", length).isNotEmpty();
    }
  }

  /** In descending order. Uniform lengths alone would seldom hit the tables or the last block. */
  private List<Long> cuts() throws Exception {
    long size = Files.size(file());
    TreeSet<Long> lengths = new TreeSet<>(List.of(size - 1));
    for (int i = 0; i < Integer.getInteger("cuts", 3); i++) {
      long distance = (long) Math.pow((double) size, random.nextDouble());
      lengths.addAll(
          List.of(
              random.nextLong(size), random.nextLong(size) & -65536L, distance, size - distance));
    }
    return List.copyOf(lengths.reversed());
  }

  private void cut(long length) throws Exception {
    try (RandomAccessFile file = new RandomAccessFile(path(), "rw")) {
      file.setLength(length);
    }
  }

  private String libraryObstacle(String name) throws Exception {
    return new ImageInspector(tools, ALICE).inspect(file(), name).obstacle().orElse("");
  }

  private void run(String words, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(Arrays.asList(words.split(" ", -1)));
    command.addAll(List.of(arguments));
    tools.run(command.toArray(String[]::new));
  }

  private ImageTools image(ImageFormat format) {
    return new ImageTools(tools, new DiskImage(ALICE, path(), format));
  }

  private Path file() {
    return directory.resolve("image");
  }

  private String path() {
    return file().toString();
  }
}
