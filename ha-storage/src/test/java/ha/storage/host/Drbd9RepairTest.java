package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.command.Command;
import ha.agents.command.CommandOutcome;
import ha.jobs.JobUpdate;
import ha.jobs.NodeServices;
import ha.jobs.NodeStep;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.volume.ManagedVolume;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The Secondary of DRBD 9.3.3 after a verification. The state has the form that it printed. */
final class Drbd9RepairTest implements StorageHost {
  private int markedKib = 12;
  private int differingKib = 12;

  @Test
  void aRepairCopiesTheMarkedBlocks() throws IOException, InterruptedException {
    ManagedVolume web = TestVolumes.WEB;
    NodeName bob = web.nodes().getLast();
    JobPlan plan =
        new PlanBuilder(web.name())
            .on(List.of(bob), JobAction.REPAIR)
            .plan(JobPlan.JobKind.REPAIR, List.of(web));
    Job job = JobUpdate.start(1, plan, "root", Instant.EPOCH);

    var _ = ReplicaSteps.HANDLERS.run(new NodeStep(bob, job, NodeServices.of(this), _ -> {}));

    assertThat(differingKib).isZero();
  }

  private String state() {
    return """
    exists resource name:web role:Secondary suspended:no force-io-failures:no write-ordering:flush may_promote:no promotion_score:10102
    exists connection name:web peer-node-id:0 conn-name:alice connection:Connected role:Primary congested:no ap-in-flight:0 rs-in-flight:0
    exists device name:web volume:0 minor:100 backing_dev:/dev/ha/web disk:UpToDate client:no quorum:yes size:20440 read:16 written:456 al-writes:1 bm-writes:1 upper-pending:0 lower-pending:0 al-suspended:no blocked:no
    exists peer-device name:web peer-node-id:0 conn-name:alice volume:0 replication:Established peer-disk:UpToDate peer-client:no resync-suspended:no received:0 sent:68 out-of-sync:%d pending:0 unacked:0
    exists -
    """
        .formatted(markedKib);
  }

  /** A reconnection clears the marks without a copy. */
  @Override
  public CommandOutcome run(Command command, Duration timeout) {
    List<String> words = command.arguments();
    if (words.containsAll(List.of("invalidate", "--reset-bitmap=no"))) {
      differingKib -= markedKib;
    }
    if (words.contains("invalidate") || words.contains("connect")) {
      markedKib = 0;
    }
    return new CommandOutcome.Exited(0, words.contains("events2") ? state() : "", Duration.ZERO);
  }

  @Override
  public Optional<String> read(String path) {
    return Optional.of("version: 9.3.3").filter(_ -> path.equals("/proc/drbd"));
  }

  @Override
  public List<String> list(String directory) {
    return List.of();
  }

  @Override
  public boolean hasProgram(String program) {
    return true;
  }

  @Override
  public String fenceHandler() {
    return "";
  }

  @Override
  public void write(String path, String text) {
    throw new AssertionError("wrote " + path);
  }

  @Override
  public void delete(String path) {
    throw new AssertionError("deleted " + path);
  }
}
