package ha.daemon.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import ha.backup.restic.ResticRepositories;
import ha.core.controller.state.HostProblem;
import ha.host.domain.StartTestVm;
import ha.host.drbd.DrbdDriver;
import ha.host.schedule.VirtualTasks;
import ha.membership.links.KeyFile;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.Definitions;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.NodeConfigReader;
import ha.model.yaml.YamlReader;
import ha.storage.host.DrbdConfigFile;
import ha.storage.host.TestVolumes;
import ha.storage.simulated.SimulatedHost;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReadinessChecksTest {
  static final NodeName ALICE = new NodeName("alice");
  static final Definitions DEFINITIONS =
      YamlReader.definitionsIn(
              "cluster.yaml",
              """
              cluster: {name: test, fencing: false}
              nodes: {alice: {links: [127.0.0.1]}, bob: {links: [127.0.0.2]}}
              backup: {repository: /mnt/backups}
              """)
          .orElseThrow();
  private static final ManagedVolume WEB = TestVolumes.WEB;

  private final SimulatedHost host = new SimulatedHost();
  private final Path root;
  private ClusterRecord record = ClusterRecord.EMPTY;

  ReadinessChecksTest(@TempDir Path root) {
    this.root = root;
  }

  @BeforeEach
  void startReplica() {
    apply(new LedgerEntry.VolumeChanged(Instant.EPOCH, WEB.name(), Optional.of(WEB)));
    replica("UpToDate", "Connected");
  }

  private void apply(LedgerEntry entry) {
    record = record.apply(record.position(), entry);
  }

  private void replica(String disk, String connection) {
    apply(
        new LedgerEntry.AttributeChanged(
            Instant.EPOCH,
            ALICE,
            "drbd-web",
            Optional.of(
                "resource=web role=Secondary disk=%s peer=bob,%s,Primary,UpToDate"
                    .formatted(disk, connection)),
            "agent"));
  }

  private void addVm(String hypervisor) {
    var vm =
        new VmRecord(
            new ResourceId("guest"),
            "uuid",
            new VmPlatform("pc-q35-7.2", "qemu64", List.of()),
            WEB.name(),
            WEB.id(),
            List.of(),
            new VmSpec(
                List.of(), List.of(), false, new TreeMap<>(Map.of("hypervisor", hypervisor))),
            Optional.empty(),
            true);
    apply(new LedgerEntry.VmChanged(Instant.EPOCH, vm.name(), Optional.of(vm)));
  }

  private CheckedServer server() {
    return new CheckedServer(
        ALICE, host, root, VirtualTasks.leader(DEFINITIONS, record, true, false));
  }

  private String problem(ReadinessCheck check) throws Exception {
    return check.run(server()).map(HostProblem::text).orElse("");
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.resolveSibling(".").normalize());
    return Files.writeString(file, text);
  }

  @Test
  void inputsChangeWithPackagesHooksAndPermissionsButNotWithLogs() throws Exception {
    write("var/log/libvirt/qemu/a.log", "");
    Set<Optional<String>> seen = new HashSet<>();
    BooleanSupplier changed = () -> seen.add(new TestVmCheck().inputs(server()));
    assertThat(changed.getAsBoolean()).isTrue();
    write("var/log/libvirt/qemu/b.log", "");
    assertThat(changed.getAsBoolean()).isFalse();
    write("var/lib/dpkg/status", "");
    assertThat(changed.getAsBoolean()).isTrue();
    Path hook = write("etc/libvirt/hooks/qemu", "");
    assertThat(changed.getAsBoolean()).isTrue();
    Files.setAttribute(hook, "unix:mode", 0755);
    assertThat(changed.getAsBoolean()).isTrue();
  }

  @Test
  void aFailedTestVmIsReportedAndALeftoverIsDestroyed() throws Exception {
    addVm("kvm");
    host.answer("list", 0, StartTestVm.UUID);
    host.answer("destroy", 0, "");
    host.answer("--autodestroy", 0, "");
    assertThat(problem(new TestVmCheck())).isEmpty();
    assertThat(host.commands().get(1).line()).endsWith("destroy " + StartTestVm.UUID);
    host.answer("--autodestroy", 1, "could not load PC BIOS");
    assertThat(problem(new TestVmCheck())).contains("could not load PC BIOS");
  }

  @Test
  void onlyANewPolicyConfinesTheTestVm() throws Exception {
    addVm("kvm");
    host.install(_ -> "", "virsh");
    var check = new TestVmCheck();
    String file = "/run/had/checks/ha-start-test.xml";
    problem(check);
    assertThat(host.read(file).orElseThrow()).contains("<seclabel type='none'/>");
    write("etc/apparmor.d/abstractions/libvirt-qemu", "");
    problem(check);
    assertThat(host.read(file).orElseThrow()).doesNotContain("seclabel");
  }

  @Test
  void xenGetsNoTestVm() throws Exception {
    addVm("xen");
    assertThat(problem(new TestVmCheck())).isEmpty();
    assertThat(host.commands()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "80000,40000,^$",
    "/sbin/had,HAD_FENCE_PEER_TIMEOUT=1h /sbin/had,^$",
    "drbd100,drbd0,DRBD device",
    "protocol C,protocol A,protocol C",
    "fencing resource,# fencing resource,fencing policy",
    "had-fence,crm-fence,fence-peer handler",
    "/sbin/had,/opt/had,/opt/had-fence-peer is missing"
  })
  void editsOfTheDrbdFile(String old, String edited, String expected) throws Exception {
    host.install(_ -> "", DrbdDriver.META);
    for (boolean drbd9 : List.of(false, true)) {
      host.answer(
          "dump",
          0,
          new DrbdConfigFile(WEB, drbd9).withFencing(host.fenceHandler()).replace(old, edited));
      assertThat(problem(new DrbdSetupCheck(root))).containsPattern(expected);
    }
  }

  @Test
  void theKernelMustReachTheDaemon() throws Exception {
    host.install(_ -> "", DrbdDriver.META);
    host.answer("dump", 0, new DrbdConfigFile(WEB, false).withFencing(host.fenceHandler()));
    assertThat(problem(new DrbdSetupCheck(root.resolve("api.sock"))))
        .contains("api.sock was deleted");
    write("sys/module/drbd/parameters/usermode_helper", "disabled\n");
    assertThat(problem(new DrbdSetupCheck(root))).contains("usermode_helper is 'disabled'");
  }

  @Test
  void lvmMustListEachCurrentReplica() throws Exception {
    assertThat(problem(new LogicalVolumeCheck())).contains("ha/web");
    replica("Diskless", "Connected");
    assertThat(problem(new LogicalVolumeCheck())).isEmpty();
    replica("UpToDate", "Connected");
    host.lvm.addVolume(host.lvm.addGroup("ha", "/dev/sdb", 1 << 30), "web", 16 << 20);
    assertThat(problem(new LogicalVolumeCheck())).isEmpty();
  }

  @Test
  void onlyASilentPortOfAConnectedPeerIsBlocked() throws Exception {
    assertThat(
            problem(
                new PeerPortCheck((_, _, _) -> {
                  throw new ConnectException();
                })))
        .isEmpty();
    var silent =
        new PeerPortCheck((_, _, _) -> {
          throw new SocketTimeoutException();
        });
    assertThat(problem(silent)).contains("port 7900 of bob");
    replica("UpToDate", "Connecting");
    assertThat(problem(silent)).isEmpty();
  }

  @Test
  void aFullFileSystemIsReportedUnlessItIsTheStateDisk() throws Exception {
    write("var/log/syslog", "");
    Path otherDisk = Path.of("/proc");
    assertThat(problem(new FreeSpaceCheck(otherDisk, _ -> 1L << 30))).isEmpty();
    assertThat(problem(new FreeSpaceCheck(otherDisk, _ -> 0))).contains("/var/log is full");
    assertThat(problem(new FreeSpaceCheck(root, _ -> 0))).isEmpty();
  }

  private NextBootCheck bootableHost() throws Exception {
    KeyFile.create(root.resolve("key"));
    for (String kernel : List.of("6.12.9-amd64", "6.12.10-amd64")) {
      host.write("/boot/vmlinuz-" + kernel, "");
      host.write("/lib/modules/" + kernel + "/drbd.ko", "");
    }
    host.install(_ -> "insmod /lib/modules/6.12.10-amd64/drbd.ko minor_count=8\n", "modprobe");
    var check =
        new NextBootCheck(
            NodeConfigReader.read(
                write("had.yaml", "node: alice\nkey-file: " + root.resolve("key")), _ -> {}));
    assertThat(problem(check)).isEmpty();
    return check;
  }

  @ParameterizedTest
  @CsvSource({"1,Module drbd not found", "0,install /bin/false", "0,insmod /deleted.ko"})
  void theNewestKernelNeedsDrbd(int code, String output) throws Exception {
    NextBootCheck check = bootableHost();
    host.answer("--set-version=6.12.10-amd64", code, output);
    assertThat(problem(check)).contains("6.12.10-amd64 could not load DRBD");
  }

  @Test
  void theNextBootNeedsValidFiles() throws Exception {
    NextBootCheck check = bootableHost();
    write("etc/network/interfaces", "");
    host.install(_ -> "", "ifquery");
    host.answer("--list", 1, "unknown method");
    assertThat(problem(check)).contains("unknown method");
    Files.delete(root.resolve("key"));
    assertThat(problem(check)).contains(root.resolve("key").toString());
    write("had.yaml", "node: [");
    assertThat(problem(check)).contains("had.yaml");
    Files.createSymbolicLink(
        Files.createDirectories(root.resolve("etc/systemd/system")).resolve("had.service"),
        Path.of("/dev/null"));
    assertThat(problem(check)).contains("masked");
  }

  @ParameterizedTest
  @CsvSource({
    "'/data ext4 defaults ', true",
    "/data ext4 defaults /dev/sdb1, true",
    "/data ext4 defaults /dev/drbd100, true",
    "/data ext4 defaults /dev/sda1, false",
    "'/data ext4 rw,nofail ', false",
    "'none swap sw ', false",
    "/mnt/nas nfs defaults nas:/backups, false"
  })
  void theNextBootNeedsTheDevicesOfItsMounts(String entry, boolean stops) throws Exception {
    NextBootCheck check = bootableHost();
    write("etc/fstab", "");
    write("dev/sda1", "");
    host.install(_ -> "", "findmnt");
    host.answer("--fstab", 0, entry + "\n");

    assertThat(problem(check).contains("the device for /data is not available")).isEqualTo(stops);
  }

  @Test
  void theNextBootNeedsSshdAndTheBootLoader() throws Exception {
    NextBootCheck check = bootableHost();
    write("etc/ssh/sshd_config", "");
    write("boot/grub/grub.cfg", "");
    Files.createDirectories(root.resolve("run/sshd"));
    host.install(_ -> "", "sshd", "grub-script-check");
    assertThat(problem(check)).isEmpty();

    host.answer("-t", 255, "line 4: Bad configuration option: Prot");
    assertThat(problem(check)).contains("sshd would not start", "line 4");
    host.answer("/boot/grub/grub.cfg", 1, "Syntax error at line 9");
    assertThat(problem(check)).contains("the boot loader would fail", "line 9");
  }

  @Test
  void theNextStartOfLibvirtNeedsItsUser() throws Exception {
    NextBootCheck check = bootableHost();
    host.install(_ -> "", "getent");
    host.answer("qemmu", 2, "");
    write("etc/libvirt/qemu.conf", "#user = \"qemmu\"\nuser = \"+64055\"\ngroup = \"kvm\"\n");
    assertThat(problem(check)).isEmpty();
    write("etc/libvirt/qemu.conf", "group = \"kvm\"\nuser=\"qemmu\"\n");
    assertThat(problem(check)).contains("the user 'qemmu' does not exist");
  }

  @Test
  void missingBackupCredentialsAreReported() throws Exception {
    var repositories =
        new ResticRepositories((command, _) -> host.run(command, Duration.ZERO), root, root);
    assertThat(problem(new BackupAccessCheck(repositories))).contains("lacks the credentials");
  }
}
