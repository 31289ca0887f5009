package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ha.agents.AgentContract;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Failed;
import ha.agents.AgentResult.NotRunning;
import ha.agents.AgentResult.TimedOut;
import ha.agents.AgentResult.Unknown;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.Scripts;
import ha.agents.ip.Namespace;
import ha.testing.NeedsRoot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the agent with a real file system on a loop device. These tests must not run in parallel,
 * because a new mount namespace would keep copies of the other test's mounts.
 */
@Tag(Namespace.TAG)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@NeedsRoot
abstract class FilesystemContract extends AgentContract {
  /** Long enough for a failing stop to find the cause, even on a busy host. */
  private static final Duration A_FEW_LOOKS = Duration.ofSeconds(3);

  @TempDir Path disks;
  private final String type;
  private final List<Process> started = new ArrayList<>();
  private Optional<LoopDevice> device = Optional.empty();

  FilesystemContract(String type) {
    this.type = type;
  }

  @Override
  protected Calls prepare() throws Exception {
    if (device.isEmpty()) {
      device = Optional.of(LoopDevice.make(disks, type));
    }
    share();
    return new Calls("filesystem", "images").with(parameters());
  }

  /** Makes the mount shared, as systemd does, so that unmounts propagate to other namespaces. */
  private void share() throws Exception {
    LoopDevice.run("mount", "--bind", directory.toString(), directory.toString());
    LoopDevice.run("mount", "--make-shared", directory.toString());
  }

  private String path() {
    return device.orElseThrow().path();
  }

  private Path point() {
    return directory.resolve("mount point, ä");
  }

  private Map<String, String> parameters() {
    return Map.of("device", path(), "directory", point().toString(), "type", type);
  }

  private void given(String... namesAndValues) {
    Map<String, String> given = new HashMap<>(parameters());
    for (int i = 0; i < namesAndValues.length; i += 2) {
      given.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    calls.with(given);
  }

  @Override
  protected Map<String, String> withoutConfiguration() {
    return Map.of("directory", point().toString());
  }

  @AfterEach
  void endPrograms() throws Exception {
    if (device.isEmpty()) {
      return;
    }
    for (Process process : started) {
      process.destroyForcibly();
      assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
    }
    given();
    perform(Operation.STOP);
    LoopDevice.run("umount", directory.toString());
  }

  @AfterAll
  void removeDevice() throws Exception {
    if (device.isPresent()) {
      device.get().remove();
    }
  }

  private Process program(Map<String, String> environment, String... words) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(words).directory(point().toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    started.add(process);
    Path cwd = Path.of("/proc/" + process.pid() + "/exe");
    await().until(() -> !Files.readSymbolicLink(cwd).toString().contains("java"));
    return process;
  }

  @Test
  void stopTerminatesOnlyProcessesThatUseTheFileSystem() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Process inside = program(Map.of(), "sleep", "3600");
    Process stubborn =
        program(
            Map.of(), "sh", "-c", "trap '' TERM; echo x > f; exec 3<f; cd /; sleep 3600 & wait");
    await().until(() -> Files.exists(point().resolve("f")));
    Process outside = new ProcessBuilder("sleep", "3600").directory(directory.toFile()).start();
    started.add(outside);
    assertThat(agent.perform(calls.of(Operation.STOP, Duration.ofSeconds(60))))
        .isEqualTo(AgentResult.OK);
    assertThat(inside.waitFor(5, TimeUnit.SECONDS)).isTrue();
    assertThat(stubborn.waitFor(5, TimeUnit.SECONDS)).isTrue();
    assertThat(outside.isAlive()).isTrue();
  }

  /** The kernel lists the mount under the link's target. */
  @Test
  void directoryMayBeALink() throws Exception {
    Files.createDirectories(point());
    Path link = Files.createSymbolicLink(directory.resolve("link"), point().getFileName());
    given("directory", link.toString());
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);

    given();
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }

  @Test
  void processesOfAnotherResourceAreSparedAndNamed() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Process other = program(Map.of("HA_RESOURCE", "db"), "sleep", "3600");
    assertThat(agent.perform(calls.of(Operation.STOP, Duration.ofSeconds(4))))
        .isInstanceOfSatisfying(
            TimedOut.class,
            t ->
                assertThat(t.reason())
                    .contains(other.pid() + " sleep")
                    .contains("of resource 'db'"));
    assertThat(other.isAlive()).isTrue();
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  /** Such as the logger of a web server that an OCF script of another resource has started. */
  @Test
  void aForcedStopKillsTheLeftoverProcessesOfOtherResources() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Process other = program(Map.of("OCF_RESOURCE_INSTANCE", "web"), "sleep", "3600");
    assertThat(agent.perform(calls.of(Operation.STOP, Duration.ofSeconds(1))))
        .isInstanceOf(TimedOut.class);
    assertThat(perform(Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
    assertThat(other.waitFor(5, TimeUnit.SECONDS)).isTrue();
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  @Test
  void aForcedStopRemovesSubmounts() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Path below = Files.createDirectories(point().resolve("by hand"));
    LoopDevice.run("mount", "-t", "tmpfs", "first", below.toString());
    Path deeper = Files.createDirectories(below.resolve("deeper"));
    LoopDevice.run("mount", "-t", "tmpfs", "second", deeper.toString());
    Process inside = program(Map.of(), "sh", "-c", "cd 'by hand/deeper'; exec sleep 3600");
    assertThat(agent.perform(calls.of(Operation.STOP, A_FEW_LOOKS)).reason())
        .contains("mounted below the mount point", "first", "second");
    assertThat(perform(Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
    assertThat(inside.waitFor(5, TimeUnit.SECONDS)).isTrue();
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  /** For example, a mounted CD image, which no process has open. */
  @Test
  void aForcedStopRemovesLoopMountsOfItsFiles() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Path image = point().resolve("image");
    LoopDevice.run("truncate", "--size=8M", image.toString());
    LoopDevice.run("mkfs.ext4", "-q", image.toString());
    Path elsewhere = Files.createDirectories(directory.resolve("elsewhere"));
    LoopDevice.run("mount", "-o", "loop", image.toString(), elsewhere.toString());
    assertThat(agent.perform(calls.of(Operation.STOP, A_FEW_LOOKS)).reason())
        .contains("a loop device");
    assertThat(perform(Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  /** After umount --lazy, the mount is not listed but can still be written to. */
  @Test
  void lazilyUnmountedFileSystemIsStillActive() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Process writer =
        program(Map.of("HA_RESOURCE", "db"), "sh", "-c", "exec 5>>log; cd /; exec sleep 3600");
    await().until(() -> Files.exists(point().resolve("log")));
    await()
        .until(() ->
            Files.readSymbolicLink(Path.of("/proc/" + writer.pid() + "/cwd")).getNameCount() == 0);
    LoopDevice.run("umount", "--lazy", point().toString());
    String held = "the kernel is still using a file system on " + path();
    assertThat(perform(Operation.MONITOR).reason()).contains(held);
    assertThat(agent.perform(calls.of(Operation.STOP, Duration.ZERO)).reason())
        .contains(held, writer.pid() + " sleep", "of resource 'db'");
    assertThat(perform(Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
    assertThat(writer.waitFor(5, TimeUnit.SECONDS)).isTrue();
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.NOT_RUNNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill-processes", "end-users"})
  void processesAreNotKilledIfThatIsDisabled(String parameter) throws Exception {
    given(parameter, "false");
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Process inside = program(Map.of(), "sleep", "3600");
    assertThat(agent.perform(calls.of(Operation.STOP, Duration.ofSeconds(1))))
        .isInstanceOf(TimedOut.class);
    assertThat(inside.isAlive()).isTrue();
  }

  @Test
  void deviceThatIsMountedElsewhereIsRefused() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    given("directory", directory.resolve("other").toString());
    assertThat(perform(Operation.START))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.reason()).contains("already mounted"));
    assertThat(perform(Operation.MONITOR)).isInstanceOf(NotRunning.class);
  }

  @Test
  void aDifferentFileSystemAtTheDirectoryIsReportedAsAFailure() throws Exception {
    Files.createDirectories(point());
    LoopDevice.run("mount", "-t", "tmpfs", "tmpfs", point().toString());
    assertThat(perform(Operation.MONITOR).reason()).contains("something else").contains("tmpfs");
    assertThat(perform(Operation.START)).isInstanceOf(Failed.class);
  }

  @Test
  void anUnexpectedReadOnlyRemountFailsTheMonitor() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    LoopDevice.run("mount", "-o", "remount,ro", point().toString());
    assertThat(perform(Operation.MONITOR).reason()).contains("is read-only");
    given("options", "ro");
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
  }

  @Test
  void probeWritesAndLeavesNothingBehind() throws Exception {
    given("probe", "write");
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.MONITOR)).isEqualTo(AgentResult.OK);
    assertThat(point().resolve(".had-probe-alice")).exists();
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
    given("probe", "none");
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    assertThat(point().resolve(".had-probe-alice")).doesNotExist();
  }

  @Test
  void stackedAndCopiedMountsAreNoticed() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Path copy = Files.createDirectories(directory.resolve("copy"));
    LoopDevice.run("mount", "--bind", point().toString(), copy.toString());
    assertThat(agent.perform(calls.of(Operation.STOP, A_FEW_LOOKS)))
        .isInstanceOfSatisfying(
            Failed.class, f -> assertThat(f.reason()).contains("still mounted").contains("copy"));
    assertThat(perform(Operation.FORCE_STOP)).isEqualTo(AgentResult.OK);
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    Process container =
        new ProcessBuilder("unshare", "--mount", "--propagation", "private", "sleep", "3600")
            .start();
    started.add(container);
    await()
        .until(() ->
            Scripts.running("sleep 3600") > 0
                && Files.readString(Path.of("/proc/" + container.pid() + "/comm"))
                    .startsWith("sleep"));
    assertThat(agent.perform(calls.of(Operation.STOP, A_FEW_LOOKS)).reason())
        .contains("mount namespaces of processes")
        .contains(Long.toString(container.pid()));
    assertThat(agent.perform(calls.of(Operation.FORCE_STOP, A_FEW_LOOKS)).reason())
        .contains("mount namespaces of processes");
    assertThat(perform(Operation.MONITOR)).isInstanceOf(Failed.class);
    container.destroyForcibly();
    assertThat(perform(Operation.STOP)).isEqualTo(AgentResult.OK);
  }

  @Test
  void resultIsUnknownWhenTheMountTableCannotBeRead() throws Exception {
    assertThat(perform(Operation.START)).isEqualTo(AgentResult.OK);
    FilesystemAgent blind = new FilesystemAgent(agents().settings(), directory.resolve("nowhere"));
    assertThat(blind.monitor(calls.of(Operation.MONITOR))).isInstanceOf(Unknown.class);
    assertThat(blind.stop(calls.of(Operation.STOP))).isInstanceOf(Unknown.class);
  }

  @Test
  void missingDeviceAndWrongParametersAreNamed() throws Exception {
    given("device", "/dev/nonesuch");
    assertThat(perform(Operation.START).reason()).contains("/dev/nonesuch");
    given("device", "--bind");
    assertThat(perform(Operation.START).reason()).contains("'device'");
    given("directory", "/");
    assertThat(perform(Operation.START).reason()).contains("'directory'");
    given("probe", "guess");
    assertThat(perform(Operation.START).reason()).contains("'probe'");
    given("type", "nonesuchfs");
    assertThat(perform(Operation.START)).isInstanceOf(Failed.class);
  }
}
