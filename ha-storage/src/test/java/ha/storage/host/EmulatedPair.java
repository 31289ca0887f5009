package ha.storage.host;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import ha.agents.AgentResult;
import ha.agents.Operation;
import ha.api.ResourceStatus.State;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.jobs.JobTypes;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.volume.ManagedVolume;
import ha.testing.Needs;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs and the DRBD agent on two emulated hosts, and plays the rest of the cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class EmulatedPair {
  public final TestLeader leader;
  public final Map<NodeName, EmulatedHost> hosts = new TreeMap<>();

  /** The results of the monitors that ran while disks joined. */
  public final List<AgentResult> monitors = new ArrayList<>();

  private Path directory = Path.of("");

  protected EmulatedPair(JobTypes types) {
    leader = new TestLeader(types);
  }

  @BeforeAll
  public void boot(@TempDir Path temporary) throws IOException {
    String missing = "run lab/drbd/build-host, which needs the packages in .ci/packages";
    boolean built = Files.exists(EmulatedHost.IMAGE.resolve("initrd"));
    Needs.that(
        built
            && System.getProperty("user.name").equals(Files.getOwner(EmulatedHost.IMAGE).getName()),
        missing);
    directory = temporary;
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (DatagramSocket one = new DatagramSocket(0, loopback);
        DatagramSocket two = new DatagramSocket(0, loopback)) {
      hosts.put(
          ALICE, new EmulatedHost("alice", 1, directory, one.getLocalPort(), two.getLocalPort()));
      hosts.put(BOB, new EmulatedHost("bob", 2, directory, two.getLocalPort(), one.getLocalPort()));
    }
    for (EmulatedHost host : hosts.values()) {
      host.powerOn();
    }
    hosts.values().forEach(EmulatedHost::awaitBoot);
  }

  @AfterAll
  public void powerOff() {
    hosts.values().forEach(EmulatedHost::close);
  }

  public EmulatedHost host(NodeName node) {
    return Objects.requireNonNull(hosts.get(node));
  }

  public void submit(VolumeRequest request) throws Exception {
    leader.submit(request, false, inventories(request.target()));
  }

  /** A planner for changes to the disks of a volume, with the hosts' current state. */
  public TestDiskJobs diskJobs() throws Exception {
    List<HostInventory> inventories = inventories(TestDiskJobs.DEFAULT_TARGET);
    return new TestDiskJobs(leader.context(), inventories, leader::commit);
  }

  private List<HostInventory> inventories(StorageTarget target) throws Exception {
    List<ManagedVolume> volumes = leader.record.volumes();
    return onHosts(
        hosts.keySet(),
        host -> {
          for (ManagedVolume volume : volumes) {
            agent(host.name, volume.name(), Operation.MONITOR, false);
          }
          return new HostInspector(host)
              .inventory(
                  host.name,
                  List.of(host.address()),
                  new HostInventory.InventoryQuery(
                      target.disk(host.name), Optional.empty(), Optional.empty()),
                  Optional.empty());
        });
  }

  public interface HostTask<T> {
    T on(EmulatedHost host) throws Exception;
  }

  public <T> List<T> onHosts(Collection<NodeName> nodes, HostTask<T> task) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<T> results = new ArrayList<>();
      for (Future<T> result :
          nodes.stream().map(node -> threads.submit(() -> task.on(host(node)))).toList()) {
        results.add(result.get());
      }
      return results;
    }
  }

  public Job assertDone() throws Exception {
    Job job = finish();
    assertThat(job.state()).as(job.cause()).isEqualTo(JobState.DONE);
    return job;
  }

  public Job finish() throws Exception {
    while (leader.job().state().isActive()) {
      runStep();
    }
    return leader.job();
  }

  public void runUntil(JobAction action) throws Exception {
    while (leader.job().step().orElseThrow(() -> new AssertionError(leader.job().cause())).action()
        != action) {
      runStep();
    }
  }

  public void runStep() throws Exception {
    Job job = leader.job();
    JobStep step = job.step().orElseThrow();
    if (step.nodes().isEmpty()) {
      if (job.plan().uses(step.volume())) {
        playCluster(step.action(), job.plan().volume(step));
      }
      leader.report(job.stepId(), ALICE, new StepOutcome.StepReady());
      return;
    }
    List<NodeName> nodes =
        job.waitingFor().stream()
            .filter(node ->
                !step.action().needsOneNode()
                    || leader.states.get(List.of(step.volume(), node)) == State.PROMOTED)
            .toList();
    HostTask<StepOutcome> task = host -> leader.runStep(host.name, job, host);
    List<StepOutcome> outcomes =
        step.action() == JobAction.JOIN_DISKS
            ? whileMonitored(step.volume(), task)
            : onHosts(nodes, task);
    if (outcomes.stream().allMatch(new StepOutcome.StepDone(JobResult.NONE)::equals)) {
      outcomes = onHosts(nodes, task);
    }
    for (int i = 0; i < nodes.size(); i++) {
      leader.report(job.stepId(), nodes.get(i), outcomes.get(i));
    }
  }

  private <T> List<T> whileMonitored(ResourceId volume, HostTask<T> task) throws Exception {
    FutureTask<List<T>> results = new FutureTask<>(() -> onHosts(hosts.keySet(), task));
    Thread worker = Thread.ofPlatform().daemon().start(results);
    while (!worker.join(Duration.ofMillis(500))) {
      monitors.addAll(
          onHosts(hosts.keySet(), host -> agent(host.name, volume, Operation.MONITOR, false)));
    }
    return results.get();
  }

  private void playCluster(JobAction action, ManagedVolume volume) throws Exception {
    if (action == JobAction.WAIT_UNTIL_STARTED) {
      onHosts(hosts.keySet(), host -> agent(host.name, volume.name(), Operation.START, false));
      assertThat(agent(ALICE, volume.name(), Operation.PROMOTE, false)).isEqualTo(AgentResult.OK);
      if (volume.fileSystem().isPresent()) {
        host(ALICE).must("mkdir -p /srv/data; mount " + volume.device() + " /srv/data");
        leader.states.put(List.of(volume.mountResource(), ALICE), State.STARTED);
      }
    } else if (action == JobAction.REMOVE_RESOURCES) {
      for (NodeName node : hosts.keySet()) {
        assertThat(agent(node, volume.name(), Operation.STOP, false)).isEqualTo(AgentResult.OK);
      }
    }
  }

  public AgentResult agent(
      NodeName node, ResourceId volume, Operation operation, boolean forMigration)
      throws InterruptedException {
    return new HostedDrbdAgent(leader, host(node), directory).run(volume, operation, forMigration);
  }

  public static StorageTarget disk(String path) {
    return new StorageTarget(
        List.of(),
        Optional.empty(),
        new TreeMap<>(Map.of(StorageTarget.ALL_NODES, path)),
        Optional.empty());
  }
}
