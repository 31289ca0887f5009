package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.ClusterStatus;
import ha.api.ConfigLoss;
import ha.api.ConfigLoss.LossKind;
import ha.api.Endpoints;
import ha.api.Order;
import ha.api.PlanSummary;
import ha.api.RequestError;
import ha.api.ResourceStatus;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.AdoptVm;
import ha.api.job.VolumeRequest.ApplyVm;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.api.job.VolumeRequest.RemoveVm;
import ha.model.ResourceId;
import ha.model.definition.SourcePosition;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobResult;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.ledger.Revision;
import ha.model.vm.DiskImage;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.model.yaml.syntax.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hactl vm}. In the sample cluster, vm1 runs on bob. */
class VmCommandsTest extends CommandTest {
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
        images: {agent: filesystem, with: {device: /dev/drbd1, directory: /srv/images, type: ext4}}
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
              new ManagedVolume.Backing(
                  Samples.ALICE, "192.168.9.1", "ha", "vm1-disk", Optional.empty()),
              new ManagedVolume.Backing(
                  Samples.BOB, "192.168.9.2", "ha", "vm1-disk", Optional.empty())),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());

  /** Without it, the commands work as they do before format 7. */
  private Optional<String> plannedYaml = Optional.empty();

  @BeforeEach
  void daemonAcceptsEverything() {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, YAML, "root", ""));
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(VOLUME), List.of()));
    daemon()
        .on(
            Endpoints.APPLY,
            request ->
                new ApplyAnswer(
                    12,
                    new YamlReader().read(request.file(), request.yaml()).findings(),
                    "+changed\n",
                    PlanSummary.EMPTY,
                    Optional.of(13L).filter(_ -> !request.dryRun()),
                    Optional.of("7.41"),
                    List.of(),
                    List.of()));
    JobPlan plan =
        new JobPlan(
            JobPlan.JobKind.REMOVE,
            List.of(VOLUME),
            List.of(new JobStep(JobAction.FORGET, DISK, List.of())),
            List.of(),
            0,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    Job done =
        new Job(
            4,
            plan,
            "root",
            Samples.NOW,
            Samples.NOW,
            JobState.DONE,
            0,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            JobResult.NONE);
    daemon()
        .on(
            Endpoints.START_JOB,
            _ ->
                new JobAnswer(
                    Optional.of(done), "", List.of(), plannedYaml, List.of(), Optional.empty()));
  }

  @Test
  void listsAndShows() throws IOException {
    Golden.check(
        "vm-list",
        vm("list").out() + vm("show vm1").out() + vm("show vm3").out() + vm("show images").err());
  }

  @Test
  void thePowerCommandsAreThoseOfAnyResource() {
    for (String line :
        List.of("start vm1", "stop vm1 --force", "restart vm1", "migrate vm1 --to alice")) {
      int before = orders().size();
      Run general = run().hactl((line + " --yes --no-wait").split(" ", -1));
      List<Order> expected = orders().subList(before, orders().size());
      Run run = run().hactl(("vm " + line + " --yes --no-wait").split(" ", -1));

      assertThat(List.of(run.code(), run.out())).isEqualTo(List.of(ExitCode.OK, general.out()));
      assertThat(orders().subList(before + expected.size(), orders().size()))
          .isNotEmpty()
          .isEqualTo(expected);
    }
  }

  @Test
  void createNamesThisNodeAndTheFormat() throws IOException {
    Path key =
        Files.writeString(
            directory().resolve("key.pub"),
            "# mine\r\n"
                + "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
                + " me\r\n");
    assertThat(
            vm("create web --image /var/tmp/d.QCOW2 --disk 40G --physical-disk bob=/dev/sdb"
                    + " --ssh-key "
                    + key)
                .code())
        .isZero();
    var request = (VolumeRequest.CreateVm) jobs().getFirst();
    assertThat(request.image())
        .contains(new DiskImage(Samples.ALICE, "/var/tmp/d.QCOW2", DiskImage.ImageFormat.QCOW2));
    assertThat(request.diskBytes()).contains(40L << 30);
    assertThat(request.target().disk(Samples.BOB)).contains("/dev/sdb");
    assertThat(request.cloudInit().orElseThrow().sshKeys())
        .containsExactly(
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA me");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "create web --image noble.img",
        "create web --image d.raw --format qed",
        "create web --image d.raw --memory 4096",
        "create web --image d.raw --disk 1G --disk 2G",
        "create web --image d.raw --user me --no-cloud-init",
        "resize vm1",
        "resize vm1 --disk 50G --memory 1G"
      })
  void rejectsUnclearOptions(String arguments) {
    assertThat(vm(arguments).code()).isEqualTo(ExitCode.USAGE);
    assertThat(jobs()).isEmpty();
    assertThat(commits()).isEmpty();
  }

  @Test
  void aPrivateKeyIsNeitherSentNorPrinted() throws IOException {
    Path key =
        Files.writeString(
            directory().resolve("key"), "-----BEGIN OPENSSH PRIVATE KEY-----\nc2VjcmV0\n");
    Run run = vm("create web --image d.raw --ssh-key " + key);
    assertThat(run.code()).isEqualTo(ExitCode.USAGE);
    assertThat(run.out() + run.err()).doesNotContain("c2VjcmV0");
    assertThat(jobs()).isEmpty();
  }

  @Test
  void resizeGrowsTheOnlyVolumeOfAResource() {
    vm("resize vm1 --disk +10G");
    assertThat(jobs()).containsExactly(new VolumeRequest.GrowVolume(DISK, 50L << 30));
  }

  @Test
  void disksAreDeletedOnlyByNameAndAfterTheStop() {
    assertThat(vm("remove vm1 --delete-disks --yes").code()).isNotZero();
    assertThat(vm("remove vm1 --delete-disks --confirm vm2").code()).isNotZero();
    assertThat(orders()).isEmpty();
    // The VM does not stop.
    assertThat(vm("remove vm1 --delete-disks --confirm vm1").code()).isNotZero();
    assertThat(commits()).isEmpty();

    ResourceStatus stopped =
        Samples.primitive(
            "vm1",
            "xen",
            new ResourceStatus.Instance(
                new ResourceId("vm1"),
                Optional.empty(),
                ResourceStatus.State.STOPPED,
                Optional.empty()));
    ClusterStatus healthy = Samples.healthy();
    clusterIs(
        Samples.cluster(
            healthy.quorum(),
            healthy.leader(),
            healthy.nodes(),
            List.of(stopped),
            List.of(),
            List.of()));
    assertThat(vm("remove vm1 --yes").out()).contains("hactl volume remove vm1-disk");
    assertThat(commits().getLast()).contains("vm1-disk:").doesNotContain("vm1:");
    assertThat(jobs()).isEmpty();
    assertThat(vm("remove vm1 --delete-disks --confirm vm1").code()).isZero();
    assertThat(jobs()).containsExactly(new VolumeRequest.RemoveVolume(DISK));
  }

  @Test
  void theConsoleOfAnotherNodeIsOpenedOverSsh() throws IOException {
    tool("ssh", "");
    assertThat(vm("console vm1").code()).isZero();
    assertThat(calls()).isEqualTo("ssh -t root@192.168.9.2 xl console '--' vm1\n");
    assertThat(vm("console vm2").err()).contains("vm2 is not running");
  }

  @Test
  void adoptsAGuestOnClusterStorage() throws IOException {
    configured(YAML.replace("drbd100", "drbd999"));
    libvirtRuns(
        "<disk><source dev='/dev/drbd100'/></disk><disk><source file='/d.iso'/><readonly/></disk>");
    vm("adopt db --yes");
    assertThat(commits().getLast().substring(YAML.length()))
        .contains(
            "depends-on: [vm1-disk]", "live-migration: true", "bob=192.168.9.2", "definition: |\n");
    assertThat(calls()).endsWith("undefine --keep-nvram --domain=db\n");

    libvirtRuns("<disk><source file='/srv/images/db.raw'/></disk>");
    vm("adopt db --yes");
    assertThat(commits().getLast().substring(YAML.length()))
        .contains("depends-on: [images]")
        .doesNotContain("live-migration");
  }

  @Test
  void adoptRefusesLocalDisksAndPasswords() throws IOException {
    libvirtRuns("<disk><source file='/srv/images2/db.raw'/></disk>");
    Finding local =
        new Finding(
            RequestError.VM_DISK_NOT_REPLICATED,
            Finding.Severity.ERROR,
            SourcePosition.NONE,
            "db writes to /srv/images2/db.raw",
            "",
            "");
    daemon()
        .on(
            Endpoints.APPLY,
            _ ->
                new ApplyAnswer(
                    12,
                    List.of(local),
                    "+changed\n",
                    PlanSummary.EMPTY,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of()));
    Run refused = vm("adopt db --yes");
    assertThat(refused.code()).isOne();
    assertThat(refused.out()).contains("/srv/images2/db.raw");
    libvirtRuns("<disk><source dev='/dev/drbd100'/></disk><graphics type='vnc' passwd='x'/>");
    assertThat(vm("adopt db --yes").err()).contains("password");
    assertThat(vm("adopt other --yes").err()).contains("no-such-vm");
    assertThat(commits()).isEmpty();
    assertThat(calls()).doesNotContain("undefine");
  }

  @Test
  void adoptRefusesAXenFileThatDiffersFromTheRunningGuest() throws IOException {
    configured(YAML.replace("drbd100", "drbd999"));
    tool("xl", "echo '{\"uuid\": \"1111\", \"disks\": [{\"pdev_path\": \"/dev/drbd100\"}]}'");
    Path file = directory().resolve("db.cfg");
    String config = "name = 'db'\nuuid = '%s'\ndisk = ['%s,raw,xvda,rw']\n";
    Files.writeString(file, config.formatted("2222", "/dev/drbd100"));
    assertThat(vm("adopt db --yes --config " + file).err()).contains("UUID 2222");
    Files.writeString(file, config.formatted("1111", "/srv/images/db.raw"));
    assertThat(vm("adopt db --yes --config " + file).err()).contains("/dev/drbd100");
    assertThat(commits()).isEmpty();
    Files.writeString(file, config.formatted("1111", "/dev/drbd100"));
    vm("adopt db --yes --config " + file);
    assertThat(commits()).hasSize(1);
  }

  @Test
  void aVolumeOfAnotherVmIsNotShownGrownOrDeleted() {
    String otherGuest =
        "uuid = 'abcdef01-0000-4000-8000-000000000000'; vif = ['mac=00:16:3e:ab:cd:ef']";
    for (String yaml :
        List.of(YAML.replace("vm1-disk", "old-disk"), YAML.replace("vcpus = 2", otherGuest))) {
      configured(yaml);
      assertThat(vm("remove vm1 --delete-disks --confirm vm1 --yes").err())
          .contains("wrong-volume");
      assertThat(vm("resize vm1 --disk +1G").err()).contains("wrong-volume");
      assertThat(vm("show vm1").out()).contains("/dev/drbd100").doesNotContain("vm1-disk");
    }
    assertThat(orders()).isEmpty();
    assertThat(jobs()).isEmpty();
  }

  @Test
  void aSharedDiskIsNeitherDeletedNorAdopted() throws IOException {
    Path file =
        Files.writeString(
            directory().resolve("vm3.cfg"), "disk = ['phy:/dev/drbd/by-res/vm1-disk/0,xvda,r']");
    configured(YAML.replace("/nowhere/vm3.cfg", file.toString()));
    assertThat(vm("remove vm1 --delete-disks --confirm vm1 --yes").err())
        .contains("also used by vm3");
    libvirtRuns("<disk><source dev='/dev/drbd100'/></disk>");
    assertThat(vm("adopt db --yes").err()).containsIgnoringWhitespaces("also used by vm1 and vm3");
    assertThat(orders()).isEmpty();
    assertThat(commits()).isEmpty();
  }

  @Test
  void createPrintsTheReplicationAddresses() {
    assertThat(vm("create web --image d.raw").out()).contains("192.168.9.2 (bob)");
  }

  @Test
  void removalAndAdoptionAreSingleRequests() throws IOException {
    plannedYaml = Optional.of(YAML);
    daemon()
        .on(
            Endpoints.ORDER,
            _ -> {
              throw new IllegalStateException("only the job may stop the VM");
            });
    assertThat(vm("remove vm1").code()).isNotZero();
    assertThat(vm("remove vm1 --delete-disks --yes").code()).isNotZero();
    assertThat(vm("remove vm1 --yes -o json").out()).contains("\"ok\"", "\"settled\"");
    assertThat(vm("remove vm1 --delete-disks --confirm vm1").code()).isZero();
    ResourceId name = new ResourceId("vm1");
    assertThat(jobs())
        .containsExactly(new RemoveVm(name, List.of()), new RemoveVm(name, List.of(VOLUME.id())));

    libvirtRuns("<disk><source file='/srv/images/db.raw'/></disk>");
    assertThat(vm("adopt db --yes").code()).isZero();
    assertThat(((AdoptVm) jobs().getLast()).yaml()).contains("depends-on: [images]");
    assertThat(calls()).doesNotContain("undefine");
    assertThat(commits()).isEmpty();
  }

  @Test
  void deviceCommandsBecomeChangesOfTheEntry() {
    configured(YAML + "vms: {web: {disks: {root: {size: 1G}, data: {size: 1G}}}}\n");
    assertThat(vm("list").out()).contains("not created");
    assertThat(vm("disk add web data --size 2G").err()).contains("already");
    assertThat(vm("disk add vm1 data --size 2G").err()).contains("hactl vm convert vm1");
    assertThat(vm("disk remove web data --delete --yes").code()).isNotZero();
    assertThat(vm("set web memory").code()).isEqualTo(ExitCode.USAGE);
    assertThat(vm("create web --image d.raw --if-missing").code()).isZero();
    assertThat(vm("remove gone --if-exists").code()).isZero();
    assertThat(vm("remove web --if-exists").code()).as("is not confirmed").isNotZero();
    assertThat(jobs()).isEmpty();

    vm("disk add web logs --size 2G");
    vm("network remove web lan");
    vm("disk remove web data --delete --confirm data");
    ResourceId web = new ResourceId("web");
    assertThat(jobs())
        .containsExactly(
            ChangeVm.of(web, Map.of("disks.logs.size", "2GiB"), List.of()),
            ChangeVm.of(web, Map.of(), List.of("networks.lan")),
            new ChangeVm(web, new TreeMap<>(), List.of("disks.data"), Optional.of("data"), false));
  }

  @Test
  void applyChecksTheVmsAndFollowsTheirJobs() throws IOException {
    String file = Files.writeString(directory().resolve("new.yaml"), YAML).toString();
    ResourceId web = new ResourceId("web");
    daemon()
        .on(
            Endpoints.APPLY,
            request ->
                new ApplyAnswer(
                    12,
                    List.of(),
                    "+changed\n",
                    PlanSummary.EMPTY,
                    Optional.of(13L).filter(_ -> !request.dryRun()),
                    Optional.of("7.41"),
                    List.of(new ApplyAnswer.VmPreview(web, List.of("create the VM"), true)),
                    request.removeVms().isEmpty()
                        ? List.of(new ConfigLoss(LossKind.VM, "old", "old is removed"))
                        : List.of()));
    assertThat(run().hactl("apply", file, "--yes").err())
        .contains("loss-not-allowed", "--remove-vm old");
    assertThat(commits()).isEmpty();

    assertThat(run().hactl("apply", file, "--remove-vm", "old").out())
        .contains("create the VM", "Job 4");
    assertThat(daemon().received(JobRequest.class))
        .containsExactly(
            new JobRequest(new ApplyVm(web, Optional.of(YAML), false), true, ""),
            new JobRequest(new ApplyVm(web, Optional.empty(), false), false, ""));
  }

  private void configured(String yaml) {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, yaml, "root", ""));
  }

  private void libvirtRuns(String devices) throws IOException {
    tool("xl", "exit 1");
    tool(
        "virsh",
        """
        case $3 in
          list) printf 'db\\n\\n' ;;
          dumpxml) echo "<domain><name>db</name><uuid>5d1c7a40-0000-4000-8000-0000000000aa</uuid>
          <devices>%s</devices></domain>" ;;
        esac
        """
            .formatted(devices));
  }

  private void tool(String name, String script) throws IOException {
    String text = "#!/bin/sh\necho " + name + " \"$@\" >>'" + directory() + "/calls'\n" + script;
    assertThat(Files.writeString(directory().resolve(name), text).toFile().setExecutable(true))
        .isTrue();
  }

  private String calls() throws IOException {
    return Files.readString(directory().resolve("calls"));
  }

  private Run vm(String arguments) {
    return run().env("PATH", directory().toString()).hactl(("vm " + arguments).split(" ", -1));
  }

  private List<VolumeRequest> jobs() {
    return daemon().received(JobRequest.class).stream()
        .filter(r -> !r.dryRun())
        .map(JobRequest::request)
        .toList();
  }

  private List<String> commits() {
    return daemon().received(ApplyRequest.class).stream()
        .filter(r -> !r.dryRun())
        .map(ApplyRequest::yaml)
        .toList();
  }
}
