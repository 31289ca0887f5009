package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import ha.api.Endpoints;
import ha.api.Here;
import ha.api.job.ImageList;
import ha.api.job.JobMessages;
import ha.api.job.VolumeRequest;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Sha256;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobStep;
import ha.model.vm.DiskImage;
import ha.model.vm.LibraryImage;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl image}, {@code hactl vm cd} and {@code hactl vm import}. */
class ImageCommandsTest extends CommandTest {

  private static final ResourceId WEB = new ResourceId("web");

  @BeforeEach
  void daemonAcceptsEverything() {
    has(
        image("debian.iso", List.of(), List.of(WEB)),
        image("debian-13-genericcloud-amd64.qcow2", List.of(Samples.BOB), List.of()));
    daemon().on(Endpoints.HERE, _ -> new Here(Samples.ALICE));
    daemon()
        .on(Endpoints.START_JOB, _ -> new JobMessages.JobAnswer(Optional.empty(), "", List.of()));
  }

  @Test
  void listsTheImages() throws IOException {
    String text = hactl("image list").out() + hactl("image list -o json").out();
    has();
    Golden.check("image-list", text + hactl("image list").out());
  }

  @Test
  void removalStatesItsConsequenceBeforeItAsks() {
    Run run = hactl("image remove debian.iso");

    assertThat(run.out()).contains("This deletes debian.iso on all servers.");
    assertThat(run.err()).contains("--yes");
  }

  @Test
  void aNameOfTheLibraryIsNotAPath() {
    for (String iso : List.of("debian.iso", "./debian.iso", "other.iso")) {
      hactl("vm create web --disk 1G --iso " + iso);
    }
    hactl("vm cd insert web debian.iso");
    hactl("vm cd eject web");

    assertThat(started().subList(0, 3))
        .extracting(request -> ((VolumeRequest.CreateVm) request).iso().orElseThrow())
        .containsExactly(
            "debian.iso",
            Path.of("debian.iso").toAbsolutePath().toString(),
            Path.of("other.iso").toAbsolutePath().toString());
    assertThat(started())
        .endsWith(
            VolumeRequest.ChangeVm.of(WEB, Map.of("iso", "debian.iso"), List.of()),
            VolumeRequest.ChangeVm.of(WEB, Map.of(), List.of("iso")));
  }

  @Test
  void importsAnOva() throws Exception {
    Path ova = ova();
    assertThat(hactl("vm import " + ova).err()).contains("each needs a bridge", "'DMZ=BRIDGE'");
    assertThat(hactl("vm import " + ova + " --bridge dmz=br1").err()).contains("does not have");

    Run run =
        hactl(
            "vm import " + ova + " --hypervisor kvm --bridge br0 --bridge DMZ=br1 --set memory=4G");

    assertThat(run.out()).contains("Not used", "the device 'Virtual TPM'", "no checksums");
    VolumeRequest.CreateVm vm = (VolumeRequest.CreateVm) started().getFirst();
    assertThat(vm.name().value()).isEqualTo("web-shop");
    assertThat(vm.memoryBytes()).isEqualTo(4L << 30);
    assertThat(vm.cloudInit()).isEmpty();
    assertThat(vm.image())
        .contains(
            new DiskImage(
                Samples.ALICE,
                ova.toString(),
                DiskImage.ImageFormat.VMDK,
                Optional.of("disk1.vmdk")));
    assertThat(vm.settings())
        .containsAllEntriesOf(
            Map.of(
                "firmware", "uefi",
                "disks.disk2.size", "200GiB",
                "networks.lan.bridge", "br0",
                "networks.lan.mac", "00:50:56:8a:12:34",
                "networks.lan2.bridge", "br1"));
  }

  @Test
  void aDiskGetsItsDeclaredCapacityUnlessItsImageIsLarger() throws Exception {
    String second = "ovf:diskId=\"vmdisk2\"";
    Path ova = ova(xml -> xml.replace(second, second + " ovf:fileRef=\"file1\""));

    for (long gib : List.of(10L, 100L, 300L)) {
      daemon().on(Endpoints.START_JOB, request -> answer(request, gib << 30));
      hactl("vm import " + ova + " --bridge br0");
    }

    assertThat(started())
        .map(VolumeRequest.CreateVm.class::cast)
        .extracting(VolumeRequest.CreateVm::diskBytes, vm -> vm.settings().get("disks.disk2.size"))
        .containsExactly(
            tuple(Optional.of(40L << 30), "200GiB"),
            tuple(Optional.empty(), "200GiB"),
            tuple(Optional.empty(), null));
  }

  /** A dry run plans to copy the boot image to a disk of this size. */
  private static JobMessages.JobAnswer answer(JobMessages.JobRequest request, long imageBytes) {
    ManagedVolume disk =
        new ManagedVolume(
            WEB,
            "id",
            imageBytes,
            imageBytes,
            100,
            7900,
            List.of(),
            Optional.empty(),
            false,
            VerifyState.NONE,
            Optional.empty());
    Optional<DiskImage> image = ((VolumeRequest.CreateVm) request.request()).image();
    JobStep copy =
        new JobStep(JobAction.COPY_IMAGE, WEB, List.of(Samples.ALICE), Optional.empty(), image);
    Job job = SampleJobs.running(1, JobPlan.JobKind.CREATE_VM, List.of(disk), copy);
    return new JobMessages.JobAnswer(Optional.of(job).filter(_ -> request.dryRun()), "", List.of());
  }

  @Test
  void tenInterfacesKeepTheirOrder() throws Exception {
    String nic =
        "<Item><ResourceType>10</ResourceType><Address>02:00:00:00:00:%02d</Address></Item>";
    String more =
        IntStream.rangeClosed(3, 10).mapToObj(nic::formatted).collect(Collectors.joining());
    Path ova = ova(xml -> xml.replace("</VirtualHardware", more + "</VirtualHardware"));

    hactl("vm import " + ova + " --bridge br0");

    // The leader adds the interfaces in the order of the keys.
    assertThat(((VolumeRequest.CreateVm) started().getFirst()).settings().values())
        .containsSubsequence("00:50:56:8a:12:34", "02:00:00:00:00:09", "02:00:00:00:00:10");
  }

  @Test
  void aDescriptorAloneGetsTheCommandThatPacksIt() throws Exception {
    Path descriptor = ova().resolveSibling("shop.ovf");

    assertThat(hactl("vm import " + descriptor).err())
        .containsIgnoringWhitespaces("tar -cf shop.ova -C " + directory());
  }

  @Test
  void aDamagedOvaStartsNoJob() throws Exception {
    Files.writeString(directory().resolve("shop.mf"), "SHA256(disk1.vmdk)= " + "0".repeat(64));
    Path ova = ova();
    assertThat(hactl("vm import " + ova + " --bridge br0").err()).contains("damaged");

    Files.write(ova, Arrays.copyOf(Files.readAllBytes(ova), 3000));
    Run run = hactl("vm import " + ova + " --bridge br0");

    assertThat(run.err()).contains("truncated");
    assertThat(run.code()).isEqualTo(1);
    assertThat(started()).isEmpty();
  }

  private Path ova() throws Exception {
    return ova(UnaryOperator.identity());
  }

  private Path ova(UnaryOperator<String> edit) throws Exception {
    String descriptor = Files.readString(Path.of("../ha-vm/src/test/resources/ova/vmware.ovf"));
    Files.writeString(directory().resolve("shop.ovf"), edit.apply(descriptor));
    Files.write(directory().resolve("disk1.vmdk"), new byte[700]);
    Files.write(directory().resolve("shop.nvram"), new byte[1]);
    Process tar =
        new ProcessBuilder("sh", "-c", "tar -cf vm.ova shop.* disk1.vmdk")
            .directory(directory().toFile())
            .start();
    assertThat(tar.waitFor()).isZero();
    return directory().resolve("vm.ova");
  }

  private List<VolumeRequest> started() {
    return daemon().received(JobMessages.JobRequest.class).stream()
        .filter(request -> !request.dryRun())
        .map(JobMessages.JobRequest::request)
        .toList();
  }

  private void has(ImageList.ListedImage... images) {
    daemon().on(Endpoints.IMAGES, _ -> new ImageList(List.of(images), ImageList.MAX_UPLOAD_BYTES));
  }

  private static ImageList.ListedImage image(
      String name, List<NodeName> missing, List<ResourceId> users) {
    return new ImageList.ListedImage(
        name,
        LibraryImage.format(name),
        700L << 20,
        Sha256.hex(name),
        Samples.NOW.minus(Duration.ofHours(5)),
        "root@alice",
        Stream.of(Samples.ALICE, Samples.BOB).filter(node -> !missing.contains(node)).toList(),
        missing,
        users);
  }

  private Run hactl(String arguments) {
    return run().hactl(arguments.split(" ", -1));
  }
}
