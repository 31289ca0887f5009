package ha.vm.plan;

import static ha.jobs.TestLeader.BOB;
import static ha.vm.plan.FileCluster.MIB;
import static ha.vm.plan.FileCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.job.VolumeRequest.CreateSnapshot;
import ha.api.job.VolumeRequest.RollBackSnapshot;
import ha.host.domain.RunningVm;
import ha.model.job.JobAction;
import ha.storage.host.StorageTools;
import ha.vm.simulated.SimulatedDomain;
import ha.vm.snapshot.FileSystemWatch;
import ha.vm.snapshot.SnapshotProblems;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An administrator deletes or replaces a disk file. */
final class ReplacedDiskFilesTest {
  private static final CreateSnapshot MONDAY = new CreateSnapshot(WEB, "monday");

  private final FileCluster cluster = new FileCluster("ocfs2", 100 * MIB);
  private String path = "";

  @BeforeEach
  void createVm() throws Exception {
    cluster.create("web", "disks: {root: {size: 10M}}");
    path = cluster.volume(WEB).device();
    SimulatedDomain guest = cluster.guestsOn(BOB).getFirst();
    guest.uuid = cluster.leader.record.vm(WEB).orElseThrow().uuid();
    guest.disks.put("xvda", path);
    cluster.leader.setAttribute(BOB, RunningVm.attribute(WEB), Optional.of("{}"));
  }

  @Test
  void aSnapshotOfTheCopyFails() throws Exception {
    cluster.host(BOB).shell.replacedFiles.add(path);
    cluster.submit(MONDAY);

    assertThat(cluster.runUntil(JobAction.MEASURE_DISK).cause()).contains(path + " was deleted");
    assertThat(cluster.files.paths()).containsExactly(path);
  }

  @Test
  void theStatusReportsTheFileUntilItIsBack() {
    cluster.host(BOB).shell.replacedFiles.add(path);
    assertThat(problems()).singleElement().asString().contains(path);

    cluster.host(BOB).shell.replacedFiles.clear();
    assertThat(problems()).isEmpty();
  }

  @Test
  void aRollbackRecreatesADeletedFile() throws Exception {
    cluster.write(path, 1);
    cluster.done(MONDAY);
    new StorageTools(cluster.host(BOB)).run("rm", "-f", path);

    cluster.done(new RollBackSnapshot(WEB, "monday", Optional.empty(), false));
    assertThat(cluster.read(path)).isEqualTo(1);
  }

  private List<String> problems() {
    FileSystemWatch watch =
        new FileSystemWatch(cluster.host(BOB), BOB, cluster.attributes(BOB), _ -> {});
    return FileCluster.withoutWaiting(() -> {
      try {
        watch.reportReplacedFiles(cluster.leader.record);
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
      return SnapshotProblems.of(cluster.leader.record, cluster.leader.now).stream()
          .map(problem -> problem.text())
          .toList();
    });
  }
}
