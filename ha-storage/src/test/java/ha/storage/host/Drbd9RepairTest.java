package ha.storage.host;

import static org.assertj.core.api.Assertions.assertThat;

import ha.jobs.JobUpdate;
import ha.jobs.NodeServices;
import ha.jobs.NodeStep;
import ha.jobs.PlanBuilder;
import ha.model.NodeName;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.volume.ManagedVolume;
import ha.storage.simulated.SimulatedDrbd;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.SimulatedHost.PathUse;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The Secondary of DRBD 9.3.3 after a verification. */
final class Drbd9RepairTest {
  private final SimulatedHost host = new SimulatedHost();

  @Test
  void aRepairCopiesTheMarkedBlocks() throws IOException, InterruptedException {
    ManagedVolume web = TestVolumes.WEB;
    host.drbd.load("9.3.3");
    var backing =
        host.lvm.addVolume(host.lvm.addGroup("ha", "/dev/sda", 1 << 30), "web", web.backingBytes());
    SimulatedDrbd.Resource replica = host.drbd.up("web");
    replica.peerPrimary = true;
    replica.attach(web.minor(), backing, web.bytes()).outOfSyncKib = 12;
    byte[] damage = new byte[12 << 10];
    Arrays.fill(damage, (byte) 1);
    backing.data.write(0, damage);
    NodeName bob = web.nodes().getLast();
    JobPlan plan =
        new PlanBuilder(web.name())
            .on(List.of(bob), JobAction.REPAIR)
            .plan(JobPlan.JobKind.REPAIR, List.of(web));
    Job job = JobUpdate.start(1, plan, "root", Instant.EPOCH);

    var _ = ReplicaSteps.HANDLERS.run(new NodeStep(bob, job, NodeServices.of(host), _ -> {}));

    assertThat(backing.data.read(0, damage.length)).containsOnly(0);
  }

  @AfterEach
  void noFileWasChanged() {
    assertThat(host.paths(PathUse.WRITE, PathUse.DELETE)).isEmpty();
  }
}
