package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ha.agents.AgentSettings;
import ha.api.job.VmHost.InspectedImage;
import ha.model.NodeName;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.DiskImage;
import ha.model.vm.DiskImage.ImageFormat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Images and seeds, with the real {@code qemu-img} and {@code xorriso}. */
final class ImageToolsTest {
  private static final int MIB = 1 << 20;

  private final StorageTools tools =
      new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));

  @TempDir private Path directory;

  @BeforeEach
  void needsTheTools() throws InterruptedException {
    boolean installed = tools.host().hasProgram("qemu-img") && tools.host().hasProgram("xorrisofs");
    assumeTrue(installed || "true".equals(System.getenv("CI")), "install qemu-utils and xorriso");
  }

  @ParameterizedTest
  @EnumSource(ImageFormat.class)
  void copiesInChunksAndOverwritesHoles(ImageFormat format) throws Exception {
    byte[] content = new byte[3 * MIB];
    new Random(1).nextBytes(content);
    Arrays.fill(content, MIB / 2, 2 * MIB, (byte) 0);
    String raw = Files.write(directory.resolve("raw"), content).toString();
    String file = path("a \"name\", with: signs");
    tools.run("qemu-img", "convert", "-f", "raw", "-O", format.driver(), raw, file);
    byte[] old = new byte[4 * MIB];
    Arrays.fill(old, (byte) 7);
    Path target = Files.write(directory.resolve("target"), old);

    ImageTools image = image(file, format);
    assertThat(image.inspect().obstacle()).isEmpty();
    assertThat(image.inspect().bytes()).isBetween(3L * MIB, 4L * MIB - 1);
    image.copy(target.toString(), 0, MIB);
    image.copy(target.toString(), MIB, 2 * MIB);

    System.arraycopy(content, 0, old, 0, content.length);
    assertThat(Arrays.mismatch(Files.readAllBytes(target), old)).isEqualTo(-1);
  }

  @Test
  void refusesImagesThatReferToOtherFiles() throws Exception {
    String secret = Files.write(directory.resolve("secret"), new byte[MIB]).toString();
    assertThat(created(ImageFormat.QCOW2, "backing_fmt=raw,backing_file=" + secret).obstacle())
        .contains("it depends on the backing file " + secret);
    assertThat(created(ImageFormat.QCOW2, "data_file=" + secret).obstacle())
        .contains("it depends on the data file " + secret);
    assertThat(created(ImageFormat.VMDK, "subformat=monolithicFlat").obstacle())
        .contains("it is a VMDK that refers to other files");
  }

  @Test
  void neverProbesTheFormat() throws Exception {
    assertThat(created(ImageFormat.QCOW2, "compat=1.1").bytes()).isEqualTo(MIB);
    assertThat(image(path("image"), ImageFormat.RAW).inspect().bytes()).isLessThan(MIB);
    assertThat(image(path("image"), ImageFormat.VDI).inspect().obstacle()).isPresent();
    assertThat(image(path("missing"), ImageFormat.RAW).inspect().obstacle().orElseThrow())
        .contains("No such file");
  }

  @Test
  void writesAndDeletesASeed() throws Exception {
    var seed =
        new CloudInitSeed(path("seed.iso"), new TreeMap<>(Map.of("user-data", "#cloud-config\n")));
    SeedFile file = new SeedFile(tools, seed);
    file.write();
    file.write();
    assertThat(tools.host().list(directory.toString())).containsExactly("seed.iso");
    assertThat(Files.readString(Path.of(seed.path()), StandardCharsets.ISO_8859_1))
        .contains("CIDATA", "user-data", "#cloud-config\n");
    file.delete();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void onlyRawDisksAreAsLargeAsTheirDevice() {
    String disk =
        """
        <disk type='block'>
          <driver name='qemu' type='%s'/>
          <source dev='%s' index='1'/>%s
        </disk>
        """;
    String xml =
        disk.formatted("qcow2", "/dev/drbd1", "")
            + disk.formatted("raw", "/dev/drbd2", "")
            + disk.formatted("raw", "/dev/drbd3", "<encryption format='luks'/>");
    assertThat(LibvirtTools.plainDisks(xml)).containsExactly("/dev/drbd2");
  }

  private InspectedImage created(ImageFormat format, String options) throws Exception {
    tools.run("qemu-img", "create", "-f", format.driver(), "-o", options, path("image"), "1M");
    return image(path("image"), format).inspect();
  }

  private ImageTools image(String path, ImageFormat format) {
    return new ImageTools(tools, new DiskImage(new NodeName("alice"), path, format));
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }
}
