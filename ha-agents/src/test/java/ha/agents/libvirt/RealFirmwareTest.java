package ha.agents.libvirt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.Tools;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.command.MonoClock;
import ha.host.domain.FirmwareXml;
import ha.host.domain.VmRenderer;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.ledger.LedgerEntry;
import ha.model.system.PrivateFiles;
import ha.model.vm.FirmwarePackage;
import ha.model.vm.VmDevice;
import ha.model.vm.VmDevice.DeviceType;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.vm.VmSpec;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.testing.Needs;
import ha.testing.NeedsRoot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** The agent with real libvirt, QEMU and swtpm. A file stands for the TPM's volume. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@NeedsRoot
final class RealFirmwareTest {
  private static final Duration LONG = Duration.ofMinutes(2);
  private static final ResourceId WEB = new ResourceId("web");
  private static final ResourceId VOLUME = new ResourceId("web-disk");

  private final String uuid = UUID.randomUUID().toString();
  private final Path socket = Path.of(FirmwareXml.tpmSocket(uuid));
  private Path directory;
  private LibvirtHost host;
  private Path device;
  private byte[] blankTpm;
  private Calls calls;
  private CancelingCluster cluster;
  private LibvirtAgent agent;

  /** The path of the guest agent's socket is limited to 107 bytes. */
  static final class ShortDirectory implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context)
        throws IOException {
      return Files.createTempDirectory(Path.of("/tmp"), "");
    }
  }

  @BeforeAll
  void startLibvirt(@TempDir(factory = ShortDirectory.class) Path temporary) throws Exception {
    Needs.root();
    Needs.file("/usr/sbin/libvirtd", "libvirt-daemon");
    Needs.file("/usr/bin/qemu-system-x86_64", "qemu-system-x86");
    Needs.file(FirmwarePackage.SWTPM_TOOLS.file(), "swtpm-tools");
    Needs.file(FirmwarePackage.OVMF.file(), "ovmf");
    directory = temporary;
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    device = directory.resolve("tpm");
    host = new LibvirtHost(directory.resolve("h"), 1);
    Calls.runner()
        .run(
            Tools.command("swtpm_setup", "--tpm2", "--tpmstate", "file://" + device),
            MonoClock.SYSTEM.now().plus(LONG));
    blankTpm = Arrays.copyOf(Files.readAllBytes(device), 4 << 20);
    host.awaitReady();
  }

  @AfterAll
  void stopLibvirt() {
    if (host != null) {
      host.close();
    }
  }

  @BeforeEach
  void createVm() throws IOException {
    Files.write(device, blankTpm);
    calls =
        new Calls("libvirt", "web")
            .with(Map.of("vm", "web", "connection", host.uri(), "migration-hosts", "bob=bob"))
            .running(this::runCommand);
    cluster = new CancelingCluster(() -> calls);
    cluster.commit(
        new LedgerEntry.VolumeChanged(
            Instant.EPOCH,
            VOLUME,
            Optional.of(
                new ManagedVolume(
                    VOLUME,
                    "id",
                    1,
                    1,
                    100,
                    7900,
                    List.of(),
                    Optional.empty(),
                    true,
                    VerifyState.NONE,
                    Optional.empty()))));
    record(Map.of());
    cluster.requestPowerOff("web");
    Path run = directory.resolve("run");
    agent = new LibvirtAgent(AgentSettings.of(run, run).with(cluster), host.system());
  }

  @AfterEach
  void stopLeavesNothing() throws InterruptedException {
    assertThat(run(Operation.STOP)).isInstanceOf(Ok.class);
    assertThat(swtpm()).isEmpty();
    assertThat(socket).doesNotExist();
    assertThat(Thread.getAllStackTraces().keySet())
        .noneMatch(thread -> thread.getName().equals("firmware-web"));
  }

  /** SeaBIOS starts the TPM, which changes its state. */
  @Test
  void keepsACopyOfTheStateThatTheGuestWrites() throws Exception {
    Path abstraction = host.system().resolve("etc/apparmor.d/abstractions/libvirt-qemu");
    PrivateFiles.replace(abstraction, "");
    TpmState state = new TpmState(device);
    byte[] initial = state.current().orElseThrow();
    assertThat(run(Operation.START)).isEqualTo(AgentResult.OK);
    await()
        .atMost(LONG)
        .until(() ->
            !Arrays.equals(permanent(state.lastGoodCopy().orElse(initial)), permanent(initial)));
    assertThat(offset(state.current().orElseThrow()) % 4096)
        .as("swtpm flushes all of a state that starts at a page boundary")
        .isZero();
    assertThat(run(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(swtpm().orElseThrow().info().user()).contains("tss");
    assertThat(host.system().resolve("etc/apparmor.d/local/abstractions/libvirt-qemu"))
        .content()
        .containsOnlyOnce("/run/had-tpm/@{profile_name}.sock rw,");
  }

  private static int offset(byte[] state) {
    return ByteBuffer.wrap(state).order(ByteOrder.LITTLE_ENDIAN).getInt(12);
  }

  private static byte[] permanent(byte[] state) {
    return Arrays.copyOfRange(state, offset(state), state.length);
  }

  @Test
  void aGuestWithoutItsSwtpmContinuesButDoesNotMigrate() throws Exception {
    assertThat(run(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(run(Operation.MIGRATE_TO).reason())
        .contains("swtpm cannot be started on bob", "no route");
    swtpm().orElseThrow().destroyForcibly();
    await().atMost(LONG).until(() -> swtpm().isEmpty());
    TwoLibvirtHosts.assertDegraded(run(Operation.MONITOR), "swtpm has exited");
    TwoLibvirtHosts.assertFailed(run(Operation.MIGRATE_TO), "swtpm has exited");
    assertThat(host.virsh("domstate", "web")).isEqualTo("running");
  }

  /** The migration target's swtpm must not touch the device while the source still writes. */
  @Test
  void swtpmWaitsForQemuWithoutOpeningTheDevice() throws Exception {
    Swtpm waiting = new Swtpm(calls.of(Operation.START, LONG), uuid);
    assertThat(waiting.start(device, host.system())).isEqualTo(AgentResult.OK);
    ProcessHandle process = swtpm().orElseThrow();
    assertThat(waiting.start(device, host.system())).isEqualTo(AgentResult.OK);
    assertThat(swtpm()).contains(process);
    assertThat(Path.of("/proc/" + process.pid() + "/maps"))
        .content()
        .doesNotContain(device.toString());
  }

  @Test
  void aBlankDeviceIsNeverFormatted() throws Exception {
    Files.write(device, new byte[4 << 20]);
    record(Map.of(VmSpec.REPAIR_TPM, "true"));
    TwoLibvirtHosts.assertFailed(run(Operation.START), "no usable copy exists");
    assertThat(device).hasBinaryContent(new byte[4 << 20]);
  }

  @Test
  void aTornStateIsRepairedOnlyOnRequest() throws Exception {
    TpmState state = new TpmState(device);
    state.flush();
    byte[] torn = Files.readAllBytes(device);
    Arrays.fill(torn, 1024, state.current().orElseThrow().length, (byte) 0);
    Files.write(device, torn);
    TwoLibvirtHosts.assertFailed(run(Operation.START), "hactl vm set web repair-tpm=true");
    assertThat(device).hasBinaryContent(torn);
    record(Map.of(VmSpec.REPAIR_TPM, "true"));
    assertThat(run(Operation.START)).isEqualTo(AgentResult.OK);
  }

  @Test
  void libvirtAcceptsAWindowsGuest() throws Exception {
    VmRecord plain = vm(Map.of("os", "windows", "firmware", "uefi", "secure-boot", "true"));
    List<VmDevice> devices = new ArrayList<>(plain.devices());
    devices.add(
        new VmDevice(DeviceType.DISK, "root", "vda", 11, "/dev/drbd100", Optional.of(0), false));
    devices.add(
        new VmDevice(
            DeviceType.NVRAM, "secure-boot.vars", "", 0, "/dev/drbd101", Optional.of(1), false));
    String xml = VmRenderer.render(plain.with(plain.spec(), devices));
    assertThat(new LibvirtDefinition(xml).problems("web")).isEmpty();
    assertThat(new LibvirtDefinition(xml.replace(uuid + ".sock", "other.sock")).problems("web"))
        .singleElement()
        .asString()
        .contains("the domain has a TPM");
    Path file = Files.writeString(directory.resolve("windows.xml"), xml);
    assertThat(host.virsh("domxml-to-native", "qemu-argv", "--xml", file.toString()))
        .contains("smm=on", "/dev/drbd101", "tpm-crb", "ide-hd", "hv-stimer", "base=localtime");
  }

  private AgentResult run(Operation operation) throws InterruptedException {
    return agent.perform(calls.of(operation, LONG));
  }

  /** An unprivileged libvirt does not report QEMU's user. There is no second host for ssh. */
  private CommandOutcome runCommand(Command command, MonoTime deadline)
      throws InterruptedException {
    if (command.arguments().getFirst().equals("ssh")) {
      return new CommandOutcome.Exited(255, "no route", Duration.ZERO);
    }
    if (command.arguments().contains("create")) {
      try {
        LibvirtHost.giveToDaemon(socket);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return host.commands().run(command, deadline);
  }

  private Optional<ProcessHandle> swtpm() {
    return ProcessHandle.allProcesses()
        .filter(process ->
            process.info().commandLine().orElse("").matches("\\S*swtpm socket .*" + uuid + ".*"))
        .findFirst();
  }

  private void record(Map<String, String> settings) {
    cluster.commit(new LedgerEntry.VmChanged(Instant.EPOCH, WEB, Optional.of(vm(settings))));
  }

  private VmRecord vm(Map<String, String> settings) {
    TreeMap<String, String> values = new TreeMap<>(settings);
    values.putAll(Map.of("hypervisor", "qemu", "memory", "64MiB", "cpus", "1", "tpm", "true"));
    return new VmRecord(
        WEB,
        uuid,
        new VmPlatform("q35", "qemu64", List.of()),
        VOLUME,
        "id",
        List.of(
            new VmDevice(
                DeviceType.TPM, "tpm.state", "", 0, device.toString(), Optional.of(2), false)),
        new VmSpec(List.of(), List.of(), false, values),
        Optional.empty(),
        true);
  }
}
