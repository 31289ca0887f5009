package ha.vm.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Endpoint;
import ha.api.Refusal;
import ha.api.job.HostInventory;
import ha.api.job.HostInventory.InventoryQuery;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.jobs.ClusterApi;
import ha.model.NodeName;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.ownership.DiskLocation;
import ha.model.ownership.DiskLocation.StorageClass;
import ha.model.vm.HypervisorType;
import ha.model.vm.VmSpec;
import ha.model.yaml.YamlReader;
import ha.vm.VmCluster;
import ha.vm.feature.VmFeature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** {@code hactl vm set} adds a block device, and sends no dry run of its own. */
final class RawDiskTest implements ClusterApi {
  private static final String DISK = "/dev/sdb";
  private static final String YAML =
      """
      cluster: {name: c, fencing: false}
      nodes: {alice: {links: [192.168.9.1]}, bob: {links: [192.168.9.2]}}
      vms: {web: {disks: {root: {size: 1G}}}}
      """;

  private final VmCluster cluster = new VmCluster(YAML);
  private final List<JobRequest> submitted = new ArrayList<>();
  private Function<NodeName, String> wwids = _ -> "naa.1";

  @Test
  void aDiskThatDiffersBetweenTheServersIsRefusedBeforeTheJobStarts() throws Refusal {
    cluster.create(VmCluster.WEB);
    String raw = "<devices><disk><source dev='" + DISK + "'/></disk></devices>";
    var request =
        new JobRequest(ChangeVm.of(VmCluster.WEB, Map.of(VmSpec.RAW, raw), List.of()), false, "");

    wwids = node -> "naa." + node;
    assertThatThrownBy(() -> VmFeature.JOBS.start(request, this))
        .hasMessageContaining("web writes to /dev/sdb");
    assertThat(submitted).isNotEmpty().allMatch(JobRequest::dryRun);

    wwids = _ -> "naa.1";
    assertThat(VmFeature.JOBS.start(request, this).job()).isPresent();
    assertThat(submitted.getLast()).isEqualTo(request);
  }

  @Override
  public JobAnswer submit(JobRequest request, Inventories inventories) throws Refusal {
    submitted.add(request);
    return cluster.submit(request.request(), request.dryRun());
  }

  @Override
  public Inventories inventories(Map<NodeName, InventoryQuery> queries) {
    return new Inventories(
        queries.keySet().stream().map(this::inventory).toList(), new TreeMap<>());
  }

  private HostInventory inventory(NodeName node) {
    var disk = new DiskLocation(DISK, DISK, StorageClass.DEVICE, wwids.apply(node));
    return VmCluster.host(
        node,
        "192.168.9.1",
        new VmHost(
            HypervisorType.KVM,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            new TreeMap<>(),
            Optional.empty(),
            List.of(disk)));
  }

  @Override
  public Optional<Definitions> configuration() {
    return parse(cluster.leader.record.revision().orElseThrow());
  }

  @Override
  public Optional<Definitions> parse(Revision revision) {
    return YamlReader.definitionsIn("cluster.yaml", revision.yaml());
  }

  /** The prepared cluster supplies the inventories for the plan. */
  @Override
  public List<NodeName> onlineServers() {
    return List.of();
  }

  @Override
  public <Q extends Record, A> A ask(Endpoint<Q, A> endpoint, Q request) {
    throw new AssertionError(endpoint.path());
  }

  @Override
  public <A> A ask(Endpoint<?, A> endpoint) {
    throw new AssertionError(endpoint.path());
  }

  @Override
  public <Q extends Record, A> SortedMap<NodeName, A> askEach(
      List<NodeName> nodes,
      Endpoint<Q, A> endpoint,
      Function<NodeName, Q> query,
      Duration timeout) {
    throw new AssertionError(endpoint.path());
  }
}
