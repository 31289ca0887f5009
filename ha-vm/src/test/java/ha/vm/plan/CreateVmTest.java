package ha.vm.plan;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.api.Refusal;
import ha.api.ResourceStatus.State;
import ha.api.job.CloudInitSettings;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.StepOutcome;
import ha.api.job.VmHost;
import ha.api.job.VmHost.HypervisorFacts;
import ha.api.job.VmHost.InspectedImage;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.StorageTarget;
import ha.host.domain.VmRenderer;
import ha.jobs.TestLeader;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.json.Json;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ownership.VolumeConflict;
import ha.model.ownership.VolumeOwnership;
import ha.model.vm.CloudInitSeed;
import ha.model.vm.DiskImage;
import ha.model.vm.HypervisorType;
import ha.model.volume.ManagedVolume;
import ha.vm.InlineVmFixture;
import ha.vm.VmCluster;
import ha.vm.feature.VmFeature;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The plans and refusals of {@code hactl vm create}. */
final class CreateVmTest {
  private static final long GIB = 1L << 30;
  private static final ResourceId DISK = new ResourceId("web-disk");
  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA \"quoted\":"
          + " me@home";

  private final TestLeader leader = new TestLeader(VmFeature.JOBS);

  private String name = "web";
  private long memory = 4 * GIB;
  private Optional<DiskImage> image =
      Optional.of(new DiskImage(BOB, "/var/tmp/debian.qcow2", DiskImage.ImageFormat.QCOW2));
  private Optional<String> iso = Optional.empty();
  private Optional<ResourceId> volume = Optional.empty();
  private Optional<Long> diskBytes = Optional.of(40 * GIB);
  private Optional<CloudInitSettings> cloudInit = guest("10.0.0.50/24");
  private boolean start = true;
  private final TreeMap<String, String> settings = new TreeMap<>();

  private HypervisorType hypervisor = HypervisorType.KVM;
  private Optional<String> imageObstacle = Optional.empty();
  private List<String> missingOnBob = List.of();
  private Optional<String> problemOfBob = Optional.empty();
  private List<String> bridgesOfBob = List.of("br0", "virbr0");
  private List<String> domainsOfBob = List.of();
  private Optional<Long> isoOnBob = Optional.of(GIB);

  @Test
  void theNodesCheckAnIsoAndACpuModelThatAreGivenAsSettings() {
    settings.put("iso", "/srv/drivers.iso");
    settings.put("cpu-model", "Opteron_G5");

    assertThat(request().vmQuery().orElseThrow())
        .returns(Optional.of("/srv/drivers.iso"), VmHost.VmQuery::iso)
        .returns(Optional.of("Opteron_G5"), VmHost.VmQuery::cpuModel);
  }

  @Test
  void copiesTheImageOnItsNodeAndStartsTheVm() throws Refusal {

    submit(false);
    assertThat(leader.job().plan().steps())
        .anyMatch(
            step -> step.action() == JobAction.COPY_IMAGE && step.nodes().equals(List.of(BOB)))
        .extracting(JobStep::action)
        .containsSubsequence(
            JobAction.CHECK_SSH,
            JobAction.INITIALIZE,
            JobAction.COPY_IMAGE,
            JobAction.PROTECT,
            JobAction.RECORD_VM);
    assertThat(finish().step().orElseThrow().action()).isEqualTo(JobAction.WAIT_UNTIL_VM_STARTED);
    leader.states.put(List.of(new ResourceId("web"), ALICE), State.STARTED);
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.yaml()).contains("vms:\n  web:", "# Must survive every edit.");
    assertThat(VmRenderer.render(leader.record.vms().getFirst()))
        .contains("<source dev='/dev/drbd100'/>");
  }

  @Test
  void choosesHardwareThatBothNodesSupport() throws Refusal {
    assertThat(definition())
        .contains("machine='pc-q35-7.2'", ">Haswell-noTSX-IBRS</model>", "bridge='br0'");
  }

  @Test
  void writesAnXlConfigurationForXen() throws Refusal {
    hypervisor = HypervisorType.XEN;
    assertThat(definition())
        .contains("type = \"pvh\"", "memory = 4096", "target=/dev/drbd100", "mac=00:16:3e:")
        .contains("access=ro,target=/var/lib/xen/images/web-seed-");
    useIso();
    assertThat(definition()).contains("type = \"hvm\"", "devtype=cdrom,target=/srv/d.iso");
  }

  @Test
  void theSeedMatchesTheVm() throws Refusal {
    JobPlan plan = submit(true).job().orElseThrow().plan();
    CloudInitSeed seed = plan.volumes().getFirst().seed().orElseThrow();
    String definition = plan.vm().orElseThrow().definition();
    String mac = definition.replaceFirst("(?s).*mac address='([^']+)'.*", "$1");
    assertThat(definition).contains(seed.path());
    assertThat(seed.files().get("network-config")).contains(mac, "10.0.0.50/24", "10.0.0.254");
    assertThat(seed.files().get("user-data"))
        .startsWith("#cloud-config\n")
        .contains(Json.text(KEY));
  }

  @Test
  void aKeyCommentCannotMakeTheSeedInvalidYaml() throws Refusal {
    Optional<String> none = Optional.empty();
    cloudInit =
        Optional.of(
            new CloudInitSettings(none, List.of(KEY + (char) 0xffff), none, none, List.of()));
    JobPlan plan = submit(true).job().orElseThrow().plan();
    assertThat(plan.volumes().getFirst().seed().orElseThrow().files().get("user-data"))
        .contains(Json.text(KEY));
  }

  @Test
  void aFailedCopyRollsBack() throws Refusal {
    submit(false);
    for (int i = 0;
        i < 50 && leader.job().step().orElseThrow().action() != JobAction.COPY_IMAGE;
        i++) {
      reportDone();
    }
    leader.report(leader.job().stepId(), BOB, new StepOutcome.StepFailed("I/O error"));
    assertThat(finish().state()).isEqualTo(JobState.ROLLED_BACK);
    assertThat(leader.record.volumes()).isEmpty();
    assertThat(leader.yaml()).isEqualTo(TestLeader.YAML);
  }

  @Test
  void aVolumeGetsOnlyOneVm() throws Refusal {

    start = false;
    submit(false);
    assertThat(finish().state()).isEqualTo(JobState.DONE);
    assertThat(leader.record.override("target-role/web")).isPresent();
    String mac =
        VmRenderer.render(leader.record.vms().getFirst())
            .replaceFirst("(?s).*(mac address='[^']+').*", "$1");
    assertRefused("already has a resource named 'web'");

    name = "second";
    image = Optional.empty();
    cloudInit = Optional.empty();
    diskBytes = Optional.empty();
    volume = Optional.of(DISK);
    assertRefused("'web-disk' is still used by web");
    leader.configure(leader.yaml().substring(0, leader.yaml().indexOf("\n  web:") + 1));
    assertThat(submit(true).job().orElseThrow().plan().steps())
        .extracting(JobStep::action)
        .containsExactly(JobAction.VALIDATE_VM, JobAction.RECORD_VM);
    assertThat(definition()).contains(mac);
  }

  @Test
  void refusesUnsuitableNodes() {
    bridgesOfBob = List.of("br1", "virbr0");
    assertRefused("no network bridge in common: alice has br0 and virbr0; bob has br1 and virbr0");
    assertThatThrownBy(() -> submit(false))
        .isInstanceOfSatisfying(
            Refusal.class,
            refusal -> assertThat(refusal.error().fixes()).asString().contains("Open vSwitch"));
    memory = 64 * GIB;
    assertRefused("alice has only 16 GiB of memory");
    memory = GIB;
    domainsOfBob = List.of("web");
    assertRefused("bob already has a VM named 'web'");
    missingOnBob = List.of("qemu-utils");
    assertRefused("bob lacks qemu-utils");
  }

  @Test
  void suggestsEmulationWithoutKvm() {
    problemOfBob = Optional.of("/dev/kvm does not exist");
    assertThatThrownBy(() -> submit(false))
        .isInstanceOfSatisfying(
            Refusal.class, e -> assertThat(e.error().remedy()).contains("--hypervisor qemu"));
  }

  @Test
  void refusesUnusableSources() {
    diskBytes = Optional.of(GIB);
    assertRefused("the disk in the image has 3 GiB");
    imageObstacle = Optional.of("it depends on the backing file /etc/shadow");
    assertRefused("because it depends on the backing file");
    iso = Optional.of("/srv/d.iso");
    assertRefused("exactly one source");
    useIso();
    isoOnBob = Optional.empty();
    assertRefused("bob has no such file");
    iso = Optional.of("/srv/it's.iso");
    assertRefused("may have only letters");
  }

  @Test
  void refusesInvalidAddresses() {
    for (String address :
        List.of("10.0.0.50", "10.50/24", "10.0.0.256/24", "10.0.0.5/33", "web/24")) {
      cloudInit = guest(address);
      assertRefused("is not an IP address with a prefix length");
    }
  }

  @Test
  void refusesMoreKeysThanTheLogWouldStore() {
    List<String> keys = Collections.nCopies(12, KEY + "A".repeat(716));
    cloudInit =
        Optional.of(
            new CloudInitSettings(
                Optional.empty(), keys, Optional.empty(), Optional.empty(), List.of()));
    assertRefused("exceed 8 KiB");
  }

  @Test
  void anOldVmDoesNotOwnANewVolumeOfTheSameName() throws Refusal {
    createInlineVm();
    String old = leader.yaml();
    leader.configure(TestLeader.YAML);
    leader.commit(List.of(new LedgerEntry.VolumeChanged(leader.now, DISK, Optional.empty())));
    createInlineVm();
    assertThat(ownVolumes()).extracting(ManagedVolume::minor).containsExactly(101);
    assertThat(conflicts()).isEmpty();

    leader.configure(old);
    assertThat(ownVolumes()).isEmpty();
    assertThat(conflicts())
        .containsExactly("web uses /dev/drbd100, which is not the device of its volume web-disk");

    // Older versions also reused the minor.
    String reused =
        Json.text(leader.record.volumes().getFirst()).replace("\"minor\":101", "\"minor\":100");
    leader.commit(
        List.of(
            new LedgerEntry.VolumeChanged(
                leader.now, DISK, Optional.of(Json.read(reused, ManagedVolume.class)))));
    assertThat(ownVolumes()).isEmpty();
    assertThat(conflicts())
        .singleElement()
        .asString()
        .contains("a deleted volume of the same name");
  }

  private List<ManagedVolume> ownVolumes() {
    return new VolumeOwnership(
            leader.context().definitions(), leader.record.volumes(), _ -> Optional.empty())
        .volumesOf(new ResourceId(name));
  }

  private List<String> conflicts() {
    return VolumeOwnership.conflicts(leader.context().definitions(), leader.record).stream()
        .map(VolumeConflict::text)
        .toList();
  }

  private void createInlineVm() throws Refusal {
    ResourceId vm = new ResourceId(name);
    submit(InlineVmFixture.volumeOf(vm), false);
    finish();
    InlineVmFixture.define(leader, vm);
  }

  private void useIso() {
    image = Optional.empty();
    cloudInit = Optional.empty();
    iso = Optional.of("/srv/d.iso");
  }

  private static Optional<CloudInitSettings> guest(String address) {
    return Optional.of(
        new CloudInitSettings(
            Optional.of("admin"),
            List.of(KEY),
            Optional.of(address),
            Optional.of("10.0.0.254"),
            List.of()));
  }

  private String definition() throws Refusal {
    return submit(true).job().orElseThrow().plan().vm().orElseThrow().definition();
  }

  private void assertRefused(String message) {
    ClusterRecord before = leader.record;
    assertThatThrownBy(() -> submit(false))
        .isInstanceOf(Refusal.class)
        .hasMessageContaining(message);
    assertThat(leader.record).isEqualTo(before);
  }

  private Job finish() {
    leader.states.put(List.of(DISK, ALICE), State.PROMOTED);
    for (int i = 0; i < 50 && leader.job().state().isActive(); i++) {
      reportDone();
    }
    return leader.job();
  }

  private void reportDone() {
    NodeName node = leader.job().waitingFor().stream().findFirst().orElse(ALICE);
    leader.report(leader.job().stepId(), node, new StepOutcome.StepDone(JobResult.NONE));
  }

  private VolumeRequest request() {
    return new VolumeRequest.CreateVm(
        new ResourceId(name),
        memory,
        2,
        image,
        iso,
        volume,
        diskBytes,
        StorageTarget.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        cloudInit,
        start,
        start,
        settings);
  }

  private JobAnswer submit(boolean dryRun) throws Refusal {
    return submit(request(), dryRun);
  }

  private JobAnswer submit(VolumeRequest request, boolean dryRun) throws Refusal {
    var alice =
        new HypervisorFacts(
            List.of("mail"),
            "pc-q35-10.0",
            List.of("qemu64", "Haswell-noTSX-IBRS", "Icelake-Server-noTSX"),
            16 * GIB,
            12 * GIB,
            2 * GIB,
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    var bob =
        new HypervisorFacts(
            domainsOfBob,
            "pc-q35-7.2",
            List.of("qemu64", "Haswell-noTSX-IBRS"),
            16 * GIB,
            8 * GIB,
            0,
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty());
    return leader.submit(
        request,
        dryRun,
        List.of(
            VmCluster.host(
                ALICE,
                "192.168.9.1",
                new VmHost(
                    hypervisor,
                    List.of(),
                    Optional.empty(),
                    Optional.of(alice),
                    List.of("br0", "virbr0"),
                    Optional.empty(),
                    Optional.of(GIB))),
            VmCluster.host(
                BOB,
                "192.168.9.2",
                new VmHost(
                    hypervisor,
                    missingOnBob,
                    problemOfBob,
                    Optional.of(bob).filter(_ -> problemOfBob.isEmpty()),
                    bridgesOfBob,
                    Optional.of(new InspectedImage(3 * GIB, imageObstacle)),
                    isoOnBob))));
  }
}
