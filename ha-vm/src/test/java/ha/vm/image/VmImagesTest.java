package ha.vm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.ResourceStatus;
import ha.api.job.HostInventory;
import ha.api.job.JobMessages;
import ha.api.job.VmHost;
import ha.api.job.VolumeRequest;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.LedgerEntry;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.vm.LibraryImage;
import ha.model.vm.PlannedVm;
import ha.vm.VmCluster;
import ha.vm.feature.VmFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The jobs of VMs that use images from the library or from an OVA. */
final class VmImagesTest {

  private static final NodeName ALICE = TestLeader.ALICE;
  private static final NodeName BOB = TestLeader.BOB;
  private static final ResourceId WEB = new ResourceId("web");
  private static final long GIB = 1L << 30;

  private final TestLeader leader = new TestLeader(VmFeature.JOBS);

  @BeforeEach
  void fillTheLibrary() {
    has("debian.iso", ALICE, BOB);
    has("debian.qcow2", ALICE, BOB);
    has("new.iso", ALICE);
  }

  @Test
  void aDiskNeedsItsImageOnlyUntilItIsCreated() throws Refusal {
    Job job =
        submit(create(new DiskImage(BOB, "debian.qcow2", DiskImage.ImageFormat.QCOW2), Map.of()));

    assertThat(copiedImages(job))
        .extracting(DiskImage::path)
        .containsExactly("/var/lib/ha-images/debian.qcow2");
    assertThat(users("debian.qcow2")).containsExactly(WEB);
    finish();
    assertThat(leader.yaml()).contains("image: debian.qcow2").doesNotContain("image-node");
    assertThat(users("debian.qcow2")).isEmpty();
  }

  @Test
  void everyDiskOfAnOvaIsCopiedFromItsMember() throws Refusal {
    DiskImage first =
        new DiskImage(BOB, "/shop.ova", DiskImage.ImageFormat.VMDK, Optional.of("1.vmdk"));
    DiskImage second =
        new DiskImage(BOB, "/shop.ova", DiskImage.ImageFormat.VMDK, Optional.of("2.vmdk"));
    VolumeRequest.CreateVm request =
        create(
            first,
            Map.of(
                "disks.disk2.image",
                "/shop.ova",
                "disks.disk2.image-member",
                "2.vmdk",
                "disks.disk2.image-node",
                "bob"));

    assertThat(request.vmQuery().orElseThrow().images())
        .containsExactly(Map.entry("disk2", second));
    assertThat(copiedImages(submit(request))).containsExactly(first, second);
  }

  /** {@code hactl vm import} reads these sizes from a dry run. */
  @Test
  void theStepThatCopiesAnImageNamesADiskOfItsSize() throws Refusal {
    DiskImage first =
        new DiskImage(BOB, "/shop.ova", DiskImage.ImageFormat.VMDK, Optional.of("1.vmdk"));
    Map<String, String> second =
        Map.of(
            "disks.disk2.image", "/shop.ova",
            "disks.disk2.image-member", "2.vmdk",
            "disks.disk2.image-node", "bob",
            "disks.disk2.size", "3GiB");

    JobPlan plan = submit(create(first, second)).plan();

    assertThat(plan.steps())
        .filteredOn(step -> step.image().isPresent())
        .extracting(step -> plan.volume(step).bytes())
        .containsExactly(GIB, 3 * GIB);
  }

  @Test
  void aCdIsChangedInTheRunningGuest() throws Refusal {
    submit(create(new DiskImage(BOB, "debian.qcow2", DiskImage.ImageFormat.QCOW2), Map.of()));
    finish();
    assertThatThrownBy(() -> submit(insert("none.iso"))).hasMessageContaining("no image named");
    assertThatThrownBy(() -> submit(insert("debian.qcow2"))).hasMessageContaining("not an ISO");
    assertThatThrownBy(() -> submit(insert("new.iso")))
        .hasMessageContaining("not been copied to bob");

    for (VolumeRequest change :
        List.of(insert("debian.iso"), VolumeRequest.ChangeVm.of(WEB, Map.of(), List.of("iso")))) {
      assertThat(submit(change).plan().steps())
          .extracting(JobStep::action)
          .containsExactly(JobAction.VALIDATE_VM, JobAction.RECORD_VM, JobAction.UPDATE_GUEST);
      assertThat(users("debian.iso")).containsExactly(WEB);
      finish();
    }
    assertThat(users("debian.iso")).isEmpty();
  }

  private void has(String name, NodeName... copies) {
    LibraryImage image =
        new LibraryImage(
            name, GIB, "0".repeat(64), leader.now, "root", List.of(copies), true, false);
    leader.commit(List.of(LedgerEntry.ImageChanged.to(leader.now, image)));
  }

  private List<ResourceId> users(String name) {
    return new ImageLibrary(leader.context().definitions(), leader.record).users(name);
  }

  private static List<DiskImage> copiedImages(Job job) {
    return job.plan().steps().stream()
        .filter(step -> step.action() == JobAction.COPY_IMAGE)
        .map(step -> step.image().or(() -> job.plan().vm().flatMap(PlannedVm::image)).orElseThrow())
        .toList();
  }

  private static VolumeRequest insert(String iso) {
    return VolumeRequest.ChangeVm.of(WEB, Map.of("iso", iso), List.of());
  }

  private static VolumeRequest.CreateVm create(DiskImage image, Map<String, String> settings) {
    return new VolumeRequest.CreateVm(
        WEB,
        GIB,
        1,
        Optional.of(image),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        VolumeRequest.StorageTarget.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        new TreeMap<>(settings));
  }

  private Job submit(VolumeRequest request) throws Refusal {
    VmHost host =
        new VmHost(
            HypervisorType.KVM,
            List.of(),
            Optional.empty(),
            Optional.of(
                new VmHost.HypervisorFacts(
                    List.of(),
                    "pc-q35-7.2",
                    List.of("qemu64"),
                    16 * GIB,
                    12 * GIB,
                    0,
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty())),
            List.of("br0"),
            Optional.of(new VmHost.InspectedImage(GIB, Optional.empty())),
            Optional.of(GIB));
    List<HostInventory> hosts =
        List.of(
            VmCluster.host(ALICE, "192.168.9.1", host), VmCluster.host(BOB, "192.168.9.2", host));
    return leader.submit(request, false, hosts).job().orElseThrow();
  }

  private void finish() {
    leader.states.put(List.of(new ResourceId("web-disk"), ALICE), ResourceStatus.State.PROMOTED);
    for (int i = 0; i < 200 && leader.job().state().isActive(); i++) {
      leader.report(
          leader.job().stepId(),
          leader.job().waitingFor().stream().findFirst().orElse(ALICE),
          new JobMessages.StepOutcome.StepDone(JobResult.NONE));
    }
    assertThat(leader.job().state()).isEqualTo(JobState.DONE);
  }
}
