package ha.agents.drbd;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.AgentSettings;
import ha.agents.Calls;
import ha.agents.Operation;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.model.MonoTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The agent removes what the host has put in the way of a start or a demotion. */
final class HostObstaclesTest {
  private final Path system;
  private final DrbdDouble drbd = new DrbdDouble();
  private final List<String> others = new ArrayList<>();
  private final Calls calls = new Calls("drbd", "disk:0").with(Map.of("resource", "r0"));
  private final DrbdAgent agent;
  private final List<Process> started = new ArrayList<>();
  private Duration elapsed = Duration.ZERO;

  HostObstaclesTest(@TempDir Path system) {
    this.system = system;
    drbd.on(system);
    agent =
        new DrbdAgent(
            AgentSettings.of(system.resolve("run"), system.resolve("log")).with(new DrbdCluster()),
            system);
    calls.clock = () -> new MonoTime(elapsed.toNanos());
    calls.running(this::run);
  }

  @AfterEach
  void stopProcesses() {
    started.forEach(Process::destroyForcibly);
  }

  private CommandOutcome run(Command command, MonoTime deadline) {
    String tool = command.arguments().getFirst();
    if (tool.startsWith("drbd")) {
      if (drbd.heldOpen) {
        elapsed = elapsed.plusSeconds(2);
      }
      return drbd.run(command, deadline);
    }
    others.add(String.join(" ", command.arguments()));
    drbd.heldOpen &= !tool.equals("dmsetup");
    return new CommandOutcome.Exited(0, "", Duration.ZERO);
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(system.resolve(name).resolveSibling(".").normalize());
    Files.writeString(system.resolve(name), text);
  }

  /** A real process, which the fake {@code /proc} shows with this program and open file. */
  private Process process(String program, String file) throws IOException {
    Process process = new ProcessBuilder("sleep", "600").start();
    started.add(process);
    Path descriptors = Files.createDirectories(system.resolve("proc/" + process.pid() + "/fd"));
    Files.createSymbolicLink(descriptors.resolve("7"), Path.of(file));
    Files.createSymbolicLink(descriptors.resolveSibling("exe"), Path.of("/usr/bin", program));
    return process;
  }

  private void promoteAndMap() throws Exception {
    agent.perform(calls.of(Operation.START));
    assertThat(agent.perform(calls.of(Operation.PROMOTE))).isEqualTo(AgentResult.OK);
    drbd.heldOpen = true;
    write("sys/block/drbd0/holders/dm-4", "");
    write("sys/block/dm-4/dm/name", "mail-p1\n");
  }

  @ParameterizedTest
  @EnumSource(names = {"DEMOTE", "STOP"})
  void theHoldersOfAVolumeEndInsteadOfTheServer(Operation operation) throws Exception {
    promoteAndMap();
    write("sys/block/loop2/loop/backing_file", "/dev/drbd0\n");
    write("sys/block/loop3/loop/backing_file", "/dev/drbd01.img\n");
    write("sys/block/drbd1/holders/md0", "");
    write("proc/self/mountinfo", "36 35 147:0 / /mnt/my\\040disk ro - ext4 /dev/drbd0 ro\n");
    Process nbd = process("qemu-nbd", "/dev/drbd0");
    Process guest = process("qemu-system-x86_64", "/dev/drbd0");
    Process elsewhere = process("dd", "/dev/drbd10");

    assertThat(agent.perform(calls.of(operation))).isEqualTo(AgentResult.OK);

    assertThat(others)
        .containsExactlyInAnyOrder(
            "umount /mnt/my disk",
            "losetup --detach /dev/loop2",
            "dmsetup remove --force -- mail-p1");
    assertThat(nbd.waitFor(Duration.ofSeconds(30))).isTrue();
    assertThat(List.of(guest, elsewhere)).allMatch(Process::isAlive);
  }

  @Test
  void aSecondQemuIsReportedButNeverEnded() throws Exception {
    promoteAndMap();
    process("qemu-system-x86_64", "/dev/drbd0");
    process("virtlockd", "/dev/drbd0");
    assertThat(new DeviceHolders(system).foreignProcesses()).isEmpty();

    process("qemu-kvm", "/dev/drbd0");

    assertThat(new DeviceHolders(system).foreignProcesses()).hasSize(2);
    agent.perform(calls.of(Operation.DEMOTE));
    for (Process process : started) {
      assertThat(process.waitFor(Duration.ofMillis(100))).isFalse();
    }
  }

  @Test
  void aStartActivatesOnlyThisNodesInactiveLogicalVolumes() throws Exception {
    write(
        "etc/drbd.d/r0.res",
        ManagedDrbdFile.mark("1")
            + """

            resource r0 {
              disk { c-fill-target 0s; }
              on alice {
                volume 0 {
                  device /dev/drbd0;
                  disk /dev/ha/r0;
                  disk { size 4096k; }
                }
                volume 1 {
                  device /dev/drbd1;
                  disk /dev/ha/r0-data;
                }
              }
              on bob {
                device /dev/drbd0;
                disk /dev/other/r0;
              }
            }
            """);
    write("dev/ha/r0", "");

    assertThat(agent.perform(calls.of(Operation.START))).isInstanceOf(AgentResult.Ok.class);

    assertThat(others)
        .singleElement()
        .asString()
        .contains("lvchange", "volume_list=[\"ha\"]")
        .endsWith("--activate y --ignoreactivationskip ha/r0-data");
  }
}
