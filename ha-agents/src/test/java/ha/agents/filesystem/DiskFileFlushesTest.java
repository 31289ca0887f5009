package ha.agents.filesystem;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentCall;
import ha.agents.AgentDescription;
import ha.agents.AgentResult;
import ha.agents.AgentResult.Ok;
import ha.agents.Calls;
import ha.agents.ClusterView;
import ha.agents.Operation;
import ha.agents.ResourceAgent;
import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.agents.filesystem.DiskFileFlushes.GuestDisk;
import ha.agents.guest.OcfVm;
import ha.model.MonoTime;
import ha.model.ResourceId;
import ha.model.definition.AgentRef;
import ha.model.ownership.LostFlushes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskFileFlushesTest {
  @TempDir Path directory;
  private final MountDouble host = new MountDouble();
  private final List<String> commands = new ArrayList<>();
  private final Calls calls =
      new Calls("xen", "web").every(Duration.ofSeconds(10)).running(this::run);
  private String failing = "none";
  private boolean maintenance;
  private Path file;
  private DiskFileFlushes files;
  private ClusterView cluster;

  @BeforeEach
  void prepare() throws IOException {
    Path point = Files.createDirectory(directory.resolve("images")).toRealPath();
    file = Files.createFile(point.resolve("web.raw"));
    host.others = "50 21 147:0 / " + point + " rw - gfs2 /dev/drbd0 rw\n";
    host.on(directory);
    host.reset();
    host.write("sys/fs/gfs2/lab:images/id", "147:0\n");
    cluster =
        new ClusterView() {
          @Override
          public Facts facts() {
            return Facts.UNKNOWN;
          }

          @Override
          public Optional<String> recordedAttribute(String name) {
            return Optional.ofNullable(calls.attributes.get(name));
          }

          @Override
          public boolean isUnmanaged(ResourceId resource) {
            return maintenance;
          }
        };
    files = new DiskFileFlushes(cluster, directory);
  }

  private CommandOutcome run(Command command, MonoTime deadline) {
    List<String> words = command.arguments();
    commands.add(String.join(" ", words));
    if (words.getFirst().equals(failing)) {
      return new CommandOutcome.Exited(1, failing + ": Invalid argument\n", Duration.ZERO);
    }
    if (words.getFirst().equals("losetup")) {
      host.write("sys/block/loop3/loop/dio", "1\n");
    }
    return new CommandOutcome.Exited(0, "", Duration.ZERO);
  }

  private void attachLoopDevice() {
    host.write("sys/block/loop3/loop/backing_file", file + "\n");
    host.write("sys/block/loop3/loop/dio", "0\n");
  }

  private AgentResult after(Operation operation, Path disk, boolean direct)
      throws InterruptedException {
    List<GuestDisk> disks = List.of(new GuestDisk(disk.toString(), direct));
    return files.after(calls.of(operation), AgentResult.OK, disks, () -> disks);
  }

  private void assertDegraded(boolean direct, String reason) throws InterruptedException {
    assertThat(after(Operation.MONITOR, file, direct))
        .isInstanceOfSatisfying(Ok.class, ok -> assertThat(ok.degraded()).isTrue())
        .satisfies(result -> assertThat(result.reason()).contains(file.toString(), reason));
  }

  @Test
  void aRunningVmGetsTheAttributeOnceAndAgainAtEachStart() throws Exception {
    Path link = Files.createSymbolicLink(directory.resolve("link"), file);
    for (Operation operation : List.of(Operation.MONITOR, Operation.MONITOR, Operation.START)) {
      assertThat(after(operation, link, true)).isEqualTo(AgentResult.OK);
    }
    assertThat(commands).containsExactly("chattr +S " + file, "chattr +S " + file);
  }

  @Test
  void eachNewLoopDeviceGetsDirectIo() throws Exception {
    attachLoopDevice();
    assertThat(after(Operation.MIGRATE_FROM, file, false)).isEqualTo(AgentResult.OK);
    after(Operation.MONITOR, file, false);
    attachLoopDevice();
    after(Operation.MONITOR, file, false);
    String losetup = "losetup --direct-io=on /dev/loop3";
    assertThat(commands).containsExactly(losetup, "chattr +S " + file, losetup);
  }

  @Test
  void bufferedWritesAreReportedAndNotSlowedDown() throws Exception {
    assertDegraded(false, "direct I/O");
    attachLoopDevice();
    failing = "losetup";
    assertDegraded(false, "Invalid argument");
    assertThat(commands).noneMatch(command -> command.startsWith("chattr"));
  }

  /**
   * In the lab, 20 flushed writes to such a device caused no flush, with the attribute or without.
   */
  @Test
  void aWriteCacheWithoutFuaIsReportedAndTheLoopDeviceStaysBuffered() throws Exception {
    attachLoopDevice();
    host.write("sys/dev/block/147:0/queue/fua", "0\n");
    host.write("sys/dev/block/147:0/queue/write_cache", "write back\n");
    assertDegraded(false, "FUA");

    host.write("sys/dev/block/147:0/queue/write_cache", "write through\n");
    assertThat(after(Operation.MONITOR, file, false)).isEqualTo(AgentResult.OK);
    assertThat(commands).isEmpty();
  }

  @Test
  void onOcfs2OnlyDirectWritesAreReported() throws Exception {
    host.others = host.others.replace(" gfs2 ", " ocfs2 ");
    host.reset();
    assertDegraded(true, "hactl migrate web");
    assertThat(calls.attributes).containsOnlyKeys(LostFlushes.attribute(new ResourceId("web")));
    assertThat(after(Operation.MONITOR, file, false)).isEqualTo(AgentResult.OK);
    assertThat(calls.attributes).isEmpty();
    assertThat(commands).isEmpty();
  }

  @Test
  void aFailureIsReportedAndRetried() throws Exception {
    failing = "chattr";
    assertDegraded(true, "Invalid argument");
    failing = "none";
    assertThat(after(Operation.MONITOR, file, true)).isEqualTo(AgentResult.OK);
    assertThat(commands).hasSize(2);
  }

  @Test
  void maintenanceModeAndOtherFileSystemsAreLeftAlone() throws Exception {
    Path other = Files.createFile(directory.resolve("other.raw"));
    assertThat(after(Operation.START, other, true)).isEqualTo(AgentResult.OK);
    maintenance = true;
    assertDegraded(true, "maintenance mode");
    assertThat(commands).isEmpty();
  }

  @Test
  void theOcfAgentsOfVmsAreProtectedToo() throws Exception {
    String domain =
        "<domain><name>web</name><devices><disk type='file'><driver cache='none'/>"
            + "<source file='%s'/></disk></devices></domain>".formatted(file);
    Path config = Files.writeString(directory.resolve("web.xml"), domain);
    calls.with(Map.of("config", config.toString()));
    ResourceAgent script =
        new ResourceAgent() {
          @Override
          public AgentDescription describe() {
            throw new UnsupportedOperationException();
          }

          @Override
          public AgentResult start(AgentCall call) {
            return AgentResult.OK;
          }

          @Override
          public AgentResult stop(AgentCall call) {
            return AgentResult.OK;
          }

          @Override
          public AgentResult monitor(AgentCall call) {
            return AgentResult.OK;
          }
        };
    var agent =
        new OcfVm(AgentRef.parse("ocf:heartbeat:VirtualDomain"), script, cluster, directory);

    assertThat(agent.perform(calls.of(Operation.START))).isEqualTo(AgentResult.OK);
    assertThat(commands).containsExactly("chattr +S " + file);

    host.others = host.others.replace(" gfs2 ", " ocfs2 ");
    host.reset();
    assertThat(agent.perform(calls.of(Operation.START)).reason()).contains("cache='writeback'");
    assertThat(calls.attributes).hasSize(1);
    agent.perform(calls.of(Operation.STOP));
    assertThat(calls.attributes).isEmpty();
  }
}
