package ha.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.model.vm.DiskImage;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** OVA files that the real {@code tar} has packed. */
final class OvaVmTest {

  private static final OvaVm.OvaDisk BOOT = vmdk("disk1.vmdk", 40);

  @TempDir private Path directory;

  @BeforeEach
  void writeTheFiles() throws IOException {
    Files.write(directory.resolve("disk1.vmdk"), new byte[700]);
    Files.write(directory.resolve("shop.nvram"), new byte[1]);
    describe(sample("vmware"));
  }

  @Test
  void readsAnExportOfVmware() throws Exception {
    OvaVm vm = read(pack());

    assertThat(vm.name()).isEqualTo("Web Shop");
    assertThat(vm.cpus()).isEqualTo(4);
    assertThat(vm.memoryBytes()).isEqualTo(8L << 30);
    assertThat(vm.disks()).containsExactly(BOOT, new OvaVm.OvaEmptyDisk(200L << 30));
    assertThat(vm.networks())
        .containsExactly(
            new OvaVm.OvaNetwork("VM Network", Optional.of("00:50:56:8a:12:34"), false),
            new OvaVm.OvaNetwork("DMZ", Optional.empty(), false));
    assertThat(vm.hardware(false))
        .hasToString(
            "{disk-bus=sata, firmware=uefi, network-model=e1000e, os=windows, secure-boot=true,"
                + " tpm=false}");
    assertThat(vm.hardware(true)).hasToString("{firmware=uefi, xen-type=hvm}");
    assertThat(vm.unused())
        .containsExactly(
            "the device 'SCSI controller 0' (lsilogicsas)",
            "the device 'Virtual TPM' (vmware.vtpm)",
            "the file shop.nvram",
            "the VMware settings cpuHotAddEnabled",
            "the section ProductSection");
  }

  @Test
  void readsAnExportOfVirtualBoxInUtf16() throws Exception {
    Files.writeString(directory.resolve("shop.ovf"), sample("virtualbox"), StandardCharsets.UTF_16);
    OvaVm vm = read(pack());

    assertThat(vm.name()).isEqualTo("mail");
    assertThat(vm.memoryBytes()).isEqualTo(2L << 30);
    assertThat(vm.disks()).containsExactly(vmdk("disk1.vmdk", 1));
    assertThat(vm.networks())
        .containsExactly(new OvaVm.OvaNetwork("NAT", Optional.of("08:00:27:ab:12:cd"), true));
    assertThat(vm.hardware(false))
        .hasToString("{disk-bus=sata, firmware=uefi, network-model=virtio}");
  }

  @Test
  void readsADescriptorInItsDeclaredEncoding() throws Exception {
    String xml =
        sample("virtualbox")
            .replaceFirst("^(<\\?xml.*?\\?>)?", "<?xml version='1.0' encoding='ISO-8859-1'?>")
            .replace("\"mail\"", "\"b\u00fcro\"");
    Files.writeString(directory.resolve("shop.ovf"), xml, StandardCharsets.ISO_8859_1);

    assertThat(read(pack()).name()).isEqualTo("b\u00fcro");
  }

  @Test
  void readsAFolderThatWasPackedOnMacOs() throws Exception {
    shell("sha256sum --tag disk1.vmdk >shop.mf; echo attributes | tee ._shop.ovf >._shop.mf");
    Path ova = pack("--transform=s,^,./export/,", "._shop.ovf", "._shop.mf", "shop.mf");

    assertThat(read(ova).disks()).startsWith(vmdk("export/disk1.vmdk", 40));
    assertThat(read(ova).unused()).noneMatch(part -> part.contains("disk1") || part.contains("._"));
    assertThat(verify(ova)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "ovf:/disk/, ovf:disk/",
    "Type>17<, Type>19<",
    "rasd:Address>, rasd:MACAddress>",
    "(?s)<VirtualSystem .*</VirtualSystem>, <VirtualSystemCollection>$0</VirtualSystemCollection>"
  })
  void readsTheSpellingsOfOtherProducers(String pattern, String replacement) throws Exception {
    OvaVm expected = read(pack());
    assertThat(sample("vmware")).containsPattern(pattern);
    describe(sample("vmware").replaceAll(pattern, replacement));

    assertThat(read(pack())).isEqualTo(expected);
  }

  @Test
  void followsTheBootFlagOfOvirt() throws Exception {
    describe(
        sample("vmware")
            .replace("shop.nvram", "disk2.vmdk")
            .replace(
                "ovf:diskId=\"vmdisk2\"",
                "ovf:diskId='vmdisk2' ovf:fileRef='file2' ovf:boot='true'"));

    assertThat(read(pack("--transform=s,shop.nvram,disk2.vmdk,")).disks())
        .startsWith(vmdk("disk2.vmdk", 200));
  }

  @Test
  void doesNotNeedTheUefiVariables() throws Exception {
    shell("sha256sum --tag disk1.vmdk shop.nvram >shop.mf");
    Path ova = pack("--exclude=*.nvram", "shop.mf");

    assertThat(read(ova).disks()).startsWith(BOOT);
    assertThat(verify(ova)).isTrue();
  }

  @Test
  void followsTheBootOrderOfVmware() throws Exception {
    String disk2 = "<rasd:HostResource>ovf:/disk/vmdisk2";
    describe(
        sample("vmware")
            .replace("shop.nvram", "disk2.vmdk")
            .replace("ovf:diskId=\"vmdisk2\"", "ovf:diskId=\"vmdisk2\" ovf:fileRef=\"file2\"")
            .replace(disk2, "<rasd:InstanceID>8</rasd:InstanceID>" + disk2)
            .replace(
                "<ProductSection/>",
                "<vmw:BootOrderSection vmw:type='cdrom'/>"
                    + "<vmw:BootOrderSection vmw:instanceId='8' vmw:type='disk'/>"));

    assertThat(read(pack("--transform=s,shop.nvram,disk2.vmdk,")).disks())
        .containsExactly(vmdk("disk2.vmdk", 200), BOOT);
  }

  @Test
  void reportsThatADisconnectedInterfaceWillBeConnected() throws Exception {
    String dmz = "<rasd:Connection>DMZ";
    String off = "<rasd:AutomaticAllocation>false</rasd:AutomaticAllocation>";
    describe(sample("vmware").replace(dmz, off + dmz));

    assertThat(read(pack()).unused())
        .containsOnlyOnce("the setting that disconnects the network interface on 'DMZ'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ustar", "gnu", "pax"})
  void readsLongNames(String format) throws Exception {
    String name = "d".repeat(90) + "/" + "n".repeat(60) + ".vmdk";
    describe(sample("vmware").replace("disk1.vmdk", name));

    assertThat(read(pack("--format=" + format, "--transform=s,disk1.vmdk," + name + ",")).disks())
        .startsWith(vmdk(name, 40));
  }

  /** Only the header is packed, and the rest of the archive is a hole. */
  @ParameterizedTest
  @ValueSource(strings = {"gnu", "pax"})
  void readsTheSizeOfADiskAbove8Gib(String format) throws Exception {
    shell(
        "truncate -s 9G big && tar --format="
            + format
            + " -c big | head -c 2048 >big.ova && truncate -s 10G big.ova");
    try (FileChannel file = FileChannel.open(directory.resolve("big.ova"))) {
      assertThat(OvaArchive.open(file).member("big").bytes()).isEqualTo(9L << 30);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          disk1.vmdk      | ../disk1.vmdk                       | outside the archive: ../disk1.vmdk
          disk1.vmdk      | /srv/disk1.vmdk                     | outside the archive
          shop.nvram      | file:///srv/shop.nvram              | outside the archive
          disk1.vmdk      | other.vmdk                          | does not contain other.vmdk
          ovf:/disk/vmdisk2 | /dev/sdb                          | not in the archive
          "700"           | "701"                               | has only 700 of 701 bytes
          ovf:size="700"  | ovf:compression="zstd"              | compressed with zstd
          ovf:size="700"  | ovf:chunkSize="100"                 | several chunks
          ovf:capacity="40" | ovf:parentRef="vmdisk2"           | since a snapshot
          ovf:fileRef     | ovf:other                           | no disk image
          >8192<          | >999999999999999999<                | as the memory
          >8192<          | >-1<                                | has '-1' as the memory
          >4</rasd:Virt   | >256</rasd:Virt                     | 256 CPUs, but a VM can have 1 to 255
          Type>4<         | Type>1<                             | no memory size
          VirtualSystem   | VirtualSystemCollection             | exactly one VM
          </Envelope>     | ''                                  | invalid XML in shop.ovf
          <Envelope       | <!DOCTYPE a [<!ENTITY b "c">]><Envelope | DOCTYPE
          """)
  void refusesABadDescriptor(String old, String replacement, String message) throws Exception {
    describe(sample("vmware").replace(old, replacement));

    assertRefused(pack(), message);
  }

  @Test
  void refusesABadArchive() throws Exception {
    assertRefused(pack("--gzip"), "not an uncompressed tar archive");
    assertRefused(pack("-P", "--transform=s,^disk,../disk,"), "outside the archive");
    assertRefused(pack("--transform=s,shop.nvram,disk1.vmdk,"), "disk1.vmdk twice");
    assertRefused(pack("--exclude=*.ovf"), "no .ovf file");
    shell("ln -sf disk1.vmdk shop.nvram");
    assertRefused(pack(), "shop.nvram as a link");
  }

  @Test
  void refusesAnArchiveThatEndsAnywhereBeforeItsLastFile() throws Exception {
    Path ova = pack("--format=ustar");
    try (FileChannel file =
        FileChannel.open(ova, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      for (long size = OvaArchive.open(file).member("shop.nvram").offset();
          size >= 0;
          size -= 128) {
        file.truncate(size);
        assertRefused(ova, "truncated");
      }
    }
  }

  @Test
  void verifiesTheManifest() throws Exception {
    assertThat(verify(pack())).isFalse();
    shell(
        "sha256sum --tag disk1.vmdk | sed 's/ (/(/; s/) =/)=/' >shop.mf; sha1sum --tag shop.ovf"
            + " >>shop.mf");
    assertThat(verify(pack("shop.mf"))).isTrue();

    shell("echo x >>disk1.vmdk");
    assertThatThrownBy(() -> verify(pack("shop.mf")))
        .hasMessageContaining("checksum of disk1.vmdk differs");
  }

  @ParameterizedTest
  @CsvSource({"SHA2-256, shop.mf", "sha256, SHOP.MF"})
  void verifiesOtherSpellings(String algorithm, String manifest) throws Exception {
    shell(
        "sha256sum --tag disk1.vmdk | sed 's/SHA256 /%s/; s/$/\\r\\n/' >%s"
            .formatted(algorithm, manifest));
    assertThat(verify(pack(manifest))).isTrue();

    shell("echo x >>disk1.vmdk");
    assertThatThrownBy(() -> verify(pack(manifest))).hasMessageContaining("disk1.vmdk differs");
  }

  @ParameterizedTest
  @CsvSource({"true", "md5sum --tag disk1.vmdk", "sha1sum --tag shop.ovf disk1.vmdk | head -c 80"})
  void refusesAManifestThatCannotBeRead(String command) throws Exception {
    shell(command + " >shop.mf");

    assertThatThrownBy(() -> verify(pack("shop.mf"))).hasMessageContaining("cannot be read");
  }

  @Test
  void aDescriptorCannotFillTheHeap() throws Exception {
    describe(sample("vmware").replace("<ProductSection/>", "<a/>".repeat(1_000_000)));

    assertRefused(pack(), "too many elements");
  }

  @Test
  void anImageDoesNotNeedAValidCapacity() throws Exception {
    describe(sample("vmware").replace("ovf:capacity=\"40\"", "ovf:capacity=\"${size}\""));

    OvaVm vm = read(pack());

    assertThat(vm.disks()).startsWith(vmdk("disk1.vmdk", 0));
    assertThat(vm.unused()).contains("the capacity '${size}' of the disk 'vmdisk1'");
  }

  private static OvaVm.OvaDisk vmdk(String member, long gib) {
    return new OvaVm.OvaImage(member, DiskImage.ImageFormat.VMDK, gib << 30, false);
  }

  private static void assertRefused(Path ova, String message) {
    assertThatThrownBy(() -> read(ova))
        .isInstanceOf(InvalidVmException.class)
        .hasMessageContaining(message);
  }

  private static OvaVm read(Path ova) throws Exception {
    try (FileChannel file = FileChannel.open(ova)) {
      return OvaVm.in(OvaArchive.open(file));
    }
  }

  private static boolean verify(Path ova) throws Exception {
    try (FileChannel file = FileChannel.open(ova)) {
      return OvaArchive.open(file).verify();
    }
  }

  private Path pack(String... options) throws Exception {
    shell(
        "tar -cf shop.ova "
            + Stream.of(options).map(option -> "'" + option + "' ").collect(Collectors.joining())
            + "shop.ovf disk1.vmdk shop.nvram");
    return directory.resolve("shop.ova");
  }

  private void shell(String command) throws Exception {
    assertThat(
            new ProcessBuilder("sh", "-c", command).directory(directory.toFile()).start().waitFor())
        .as(command)
        .isZero();
  }

  private void describe(String xml) throws IOException {
    Files.writeString(directory.resolve("shop.ovf"), xml);
  }

  private static String sample(String name) throws IOException {
    return Files.readString(Path.of("src/test/resources/ova", name + ".ovf"));
  }
}
