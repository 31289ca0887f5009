package ha.vm.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import ha.api.ApiError;
import ha.api.Endpoints;
import ha.api.Refusal;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VmResizePlan;
import ha.api.job.VmResizeRequest;
import ha.api.job.VolumeRequest;
import ha.jobs.ScriptedApi;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.ledger.Revision;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** vm1 runs on alice, and bob has a replica of its disk. */
final class VmResizePlannerTest {
  private static final NodeName BOB = new NodeName("bob");
  private static final ResourceId DISK = new ResourceId("vm1-disk");
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [10.0.0.1]}
        bob: {links: [10.0.0.2]}
      resources:
        vm1-disk:
          agent: drbd
          with: {resource: vm1-disk}
          promotable: {clone-max: 2, notify: true, promote-for-migration: true}
        vm1:
          agent: xen
          depends-on: vm1-disk
          with:
            migration-hosts: bob=192.168.9.2
            definition: |
              name = "vm1"
              memory = 2048  # for the database
              vcpus = 2
              disk = ["format=raw,vdev=xvda,access=rw,target=/dev/drbd100", "/s.iso,raw,xvdb,ro"]
        vm2:
          agent: libvirt
          with:
            definition: |
              <domain><name>vm2</name><memory>1048576</memory><currentMemory>524288</currentMemory>
              <vcpu placement='static' current='1'>2</vcpu></domain>
        vm3: {agent: xen, with: {config: /nowhere/vm3.cfg}}
        site:
          group:
            vm4:
              agent: xen
              with:
                definition: |
                  name = "vm4"
                  memory = 512
      """;
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          DISK,
          "0123456789abcdef",
          40L << 30,
          41L << 30,
          100,
          7900,
          List.of(
              new ManagedVolume.Backing(BOB, "192.168.9.2", "ha", "vm1-disk", Optional.empty())),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());

  private final ScriptedApi api =
      new ScriptedApi()
          .answering(Endpoints.CONFIG, new Revision(12, Instant.EPOCH, YAML, "root", ""))
          .answering(Endpoints.STATUS, VmStatuses.running("alice", List.of("vm1")))
          .answering(Endpoints.MANAGED_VOLUMES, new ManagedVolumeList(List.of(VOLUME), List.of()))
          .answering(Endpoints.START_JOB, new JobAnswer(Optional.empty(), "", List.of()));
  private final VmResizePlanner planner = new VmResizePlanner(api);

  private List<VolumeRequest> checks() {
    return api.requests.stream().map(sent -> ((JobRequest) sent).request()).toList();
  }

  private VmResizePlan plan(String vm, long mib, int cpus) throws Refusal {
    return planner.plan(
        new VmResizeRequest(new ResourceId(vm), Optional.of(mib << 20), Optional.of(cpus)));
  }

  @Test
  void changesOnlyTheSizes() throws Refusal {
    assertThat(plan("vm1", 8192, 4).yaml())
        .isEqualTo(YAML.replace("2048", "8192").replace("vcpus = 2", "vcpus = 4"));
    assertThat(plan("vm2", 2048, 3).yaml())
        .isEqualTo(
            YAML.replace(">1048576", " unit='MiB'>2048")
                .replace(">524288", " unit='MiB'>2048")
                .replace(" current='1'>2", ">3"));
  }

  @Test
  void findsAMemberOfAGroup() throws Refusal {
    var request =
        new VmResizeRequest(new ResourceId("vm4"), Optional.of(1L << 30), Optional.empty());
    assertThat(planner.plan(request).yaml()).isEqualTo(YAML.replace("= 512", "= 1024"));
  }

  @Test
  void checksTheMemoryOfTheActiveNodeAndTheReplicas() throws Refusal {
    plan("vm1", 8192, 2);
    assertThat(checks())
        .containsExactly(
            new VolumeRequest.CheckVmMemory(
                List.of(new NodeName("alice"), BOB), HypervisorType.XEN, 8L << 30));
  }

  @Test
  void withoutSizesReportsTheCurrentOnes() throws Refusal {
    var request = new VmResizeRequest(new ResourceId("vm1"), Optional.empty(), Optional.empty());
    assertThat(planner.plan(request)).isEqualTo(new VmResizePlan(12, YAML, 2L << 30, 2));
    assertThat(checks()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "vm1, 2048, 0, USAGE, number of CPUs",
    "vm1, -1, 2, USAGE, at least 64 MiB",
    "vm3, 2048, 2, REFUSED, /nowhere/vm3.cfg",
    "vm1-disk, 2048, 2, NOT_FOUND, no VM named"
  })
  void refuses(String vm, long mib, int cpus, ApiError.Kind kind, String message) {
    assertThatExceptionOfType(Refusal.class)
        .isThrownBy(() -> plan(vm, mib, cpus))
        .withMessageContaining(message)
        .matches(refusal -> refusal.error().kind() == kind);
    assertThat(checks()).isEmpty();
  }
}
