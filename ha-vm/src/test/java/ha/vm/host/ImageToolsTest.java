package ha.vm.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.AgentSettings;
import ha.agents.command.CommandOutcome;
import ha.agents.command.Commands;
import ha.api.job.VmHost.InspectedImage;
import ha.api.job.VmHost.VmQuery;
import ha.model.NodeName;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.DiskImage;
import ha.model.vm.DiskImage.ImageFormat;
import ha.model.vm.HypervisorType;
import ha.storage.host.GuestDiskSize;
import ha.storage.host.LocalStorageHost;
import ha.storage.host.SeedFile;
import ha.storage.host.StorageTools;
import ha.storage.host.StorageTools.StorageTask;
import ha.testing.Needs;
import ha.testing.NeedsPackages;
import ha.testing.NeedsRoot;
import ha.vm.image.CopyTarget;
import ha.vm.image.ImageTools;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Images and seeds, with the real {@code qemu-img} and {@code xorriso}. */
@NeedsPackages
final class ImageToolsTest {
  private static final int MIB = 1 << 20;
  private static final NodeName ALICE = new NodeName("alice");
  private static final String IN_USE = "it is in use, for example by a running VM";

  private final StorageTools tools =
      new StorageTools(new LocalStorageHost(AgentSettings.nowhere().commands(), ""));

  @TempDir private Path directory;

  @BeforeEach
  void needsTheTools() throws InterruptedException {
    boolean installed = tools.host().hasProgram("qemu-img") && tools.host().hasProgram("xorrisofs");
    Needs.that(installed, "install qemu-utils and xorriso");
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
    image.copy(new CopyTarget(target.toString(), false), 0, MIB);
    image.copy(new CopyTarget(target.toString(), false), MIB, 2 * MIB);

    System.arraycopy(content, 0, old, 0, content.length);
    assertThat(Arrays.mismatch(Files.readAllBytes(target), old)).isEqualTo(-1);
  }

  @ParameterizedTest
  @EnumSource(ImageFormat.class)
  void writesOnlyTheDataToABlankTarget(ImageFormat format) throws Exception {
    byte[] content = new byte[3 * MIB];
    new Random(1).nextBytes(content);
    Arrays.fill(content, MIB / 2, 2 * MIB, (byte) 0);
    String raw = Files.write(directory.resolve("raw"), content).toString();
    tools.run("qemu-img", "convert", "-f", "raw", "-O", format.driver(), raw, path("image"));
    byte[] marks = new byte[3 * MIB];
    Arrays.fill(marks, (byte) 7);
    Path file = Files.write(directory.resolve("target"), marks);

    CopyTarget target = new CopyTarget(file.toString(), true);
    image(path("image"), format).copy(target, 0, MIB);
    image(path("image"), format).copy(target, MIB, 2 * MIB);

    Arrays.fill(content, MIB / 2, 2 * MIB, (byte) 7);
    assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).isEqualTo(-1);
  }

  @Test
  void refusesImagesThatReferToOtherFiles() throws Exception {
    String secret = Files.write(directory.resolve("secret"), new byte[MIB]).toString();
    assertThat(created(ImageFormat.QCOW2, "backing_fmt=raw,backing_file=" + secret).obstacle())
        .contains("it depends on the backing file " + secret);
    assertThat(created(ImageFormat.QCOW2, "data_file=" + secret).obstacle())
        .contains("it depends on the data file " + secret);
    assertThat(created(ImageFormat.VMDK, "subformat=monolithicFlat").obstacle())
        .hasValueSatisfying(
            text -> assertThat(text).startsWith("it is not a VMDK of a single file"));
  }

  @ParameterizedTest
  @EnumSource(names = {"RAW", "QCOW2"})
  void refusesAnImageThatQemuHasOpenForWriting(ImageFormat format) throws Exception {
    tools.run("qemu-img", "create", "-f", format.driver(), path("image"), "1M");
    ImageTools image = image(path("image"), format);
    Process qemu = new ProcessBuilder("qemu-io", "-f", format.driver(), path("image")).start();
    try {
      assertThat(qemu.getInputStream().read()).as("the prompt of qemu-io").isPositive();
      assertThat(image.inspect().obstacle()).contains(IN_USE);
    } finally {
      qemu.destroyForcibly().waitFor();
    }
    assertThat(image.inspect().obstacle()).isEmpty();
  }

  /** A test cannot rely on the device mapper, so the answers about the device are simulated. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 10})
  void refusesALogicalVolumeThatIsOpen(int openCount) throws Exception {
    Files.write(directory.resolve("lv"), new byte[MIB]);
    Commands mapper =
        (command, deadline) ->
            List.of("test", "dmsetup", "lsblk").contains(command.arguments().getFirst())
                ? new CommandOutcome.Exited(0, "  " + openCount + "\n", Duration.ZERO)
                : AgentSettings.nowhere().commands().run(command, deadline);
    var image =
        new ImageTools(
            new StorageTools(new LocalStorageHost(mapper, "")),
            new DiskImage(ALICE, path("lv"), ImageFormat.RAW));
    assertThat(image.inspect().obstacle())
        .isEqualTo(Optional.of(IN_USE).filter(_ -> openCount > 0));
  }

  @ParameterizedTest
  @CsvSource({
    "'sdb1 /srv', true",
    "'sdb |sdb1 |sdb2 [SWAP]', true",
    "'sdb |sdb1 ', false",
    "'drbd9100 ', true",
    "'sdb1 |drbd9100 ', true",
    "'drbd9101 ', false"
  })
  void refusesABlockDeviceThatIsMountedOrOpen(String listing, boolean refused) throws Exception {
    Files.write(directory.resolve("disk"), new byte[MIB]);
    Map<String, String> outputs =
        Map.of(
            "test", "", "dmsetup", "0", "lsblk", listing.replace('|', '\n'), "sh", "/dev/drbd9100");
    Commands host =
        (command, deadline) -> {
          String output = outputs.get(command.arguments().getFirst());
          return output == null
              ? AgentSettings.nowhere().commands().run(command, deadline)
              : new CommandOutcome.Exited(0, output + "\n", Duration.ZERO);
        };
    var image =
        new ImageTools(
            new StorageTools(new LocalStorageHost(host, "")),
            new DiskImage(ALICE, path("disk"), ImageFormat.RAW));
    assertThat(image.inspect().obstacle())
        .isEqualTo(
            Optional.of("it is mounted, or in use by a VM or another program")
                .filter(_ -> refused));
  }

  @Test
  void failsIfTheImageIsWrittenOrReplacedDuringTheCopy() throws Exception {
    Path file = Files.write(directory.resolve("image"), new byte[MIB]);
    Path twin =
        Files.setLastModifiedTime(
            Files.copy(file, directory.resolve("twin")), FileTime.fromMillis(0));
    String target = Files.copy(file, directory.resolve("target")).toString();
    ImageTools image = image(file.toString(), ImageFormat.RAW);
    image.copyAll(new CopyTarget(target, false), MIB, image.version(), _ -> {}, () -> {});
    for (StorageTask change :
        List.<StorageTask>of(
            () -> Files.write(file, new byte[] {1}, StandardOpenOption.WRITE),
            () -> Files.move(twin, file, StandardCopyOption.REPLACE_EXISTING))) {
      Files.setLastModifiedTime(file, FileTime.fromMillis(0));
      assertThatThrownBy(() ->
              image.copyAll(new CopyTarget(target, false), MIB, image.version(), _ -> {}, change))
          .hasMessageStartingWith("the image has changed while it was copied");
    }
  }

  @Test
  @NeedsRoot
  void findsAnIsoOnlyIfQemuCanReachIt() throws Exception {
    Needs.that(System.getProperty("user.name").equals("root"), "needs root to act as QEMU's user");
    String iso = Files.write(directory.resolve("debian.iso"), new byte[MIB]).toString();
    var inspector =
        new VmHostInspector(
            tools, ALICE, new VmQuery(Optional.empty(), Optional.empty(), Optional.of(iso), false));
    tools.run("chmod", "go=", directory.toString(), iso);
    assertThat(inspector.isoBytes(HypervisorType.KVM)).isEmpty();
    assertThat(inspector.isoBytes(HypervisorType.XEN)).contains((long) MIB);
    tools.run("chmod", "go=x", directory.toString());
    assertThat(inspector.isoBytes(HypervisorType.KVM)).contains((long) MIB);
  }

  @Test
  void neverProbesTheFormat() throws Exception {
    assertThat(created(ImageFormat.QCOW2, "compat=1.1").bytes()).isEqualTo(MIB);
    assertThat(image(path("image"), ImageFormat.RAW).inspect().bytes()).isLessThan(MIB);
    assertThat(image(path("image"), ImageFormat.VDI).inspect().obstacle()).isPresent();
    assertThat(image(path("missing"), ImageFormat.RAW).inspect().obstacle().orElseThrow())
        .contains("it does not exist");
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
    assertThat(GuestDiskSize.plainDisks("<domain><devices>" + xml + "</devices></domain>"))
        .containsExactly("/dev/drbd2");
  }

  private InspectedImage created(ImageFormat format, String options) throws Exception {
    tools.run("qemu-img", "create", "-f", format.driver(), "-o", options, path("image"), "1M");
    return image(path("image"), format).inspect();
  }

  private ImageTools image(String path, ImageFormat format) {
    return new ImageTools(tools, new DiskImage(ALICE, path, format));
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  @Test
  void warnsIfARawImageLooksLikeAnotherFormat() throws Exception {
    for (ImageFormat format : ImageFormat.values()) {
      tools.run("qemu-img", "create", "-f", format.driver(), path("image"), "1M");
      String warning =
          image(path("image"), ImageFormat.RAW).inspect().warning().orElse("format to raw,");
      assertThat(warning).contains("format to " + format.text() + ",");
    }
  }
}
