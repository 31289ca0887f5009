package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApplyAnswer;
import ha.api.ApplyRequest;
import ha.api.BackupHealth;
import ha.api.BackupHealth.BackupState;
import ha.api.BackupHealth.LastRestoreTest;
import ha.api.BackupHealth.RestoreTestOutcome;
import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.Endpoints;
import ha.api.PlanSummary;
import ha.api.VmVerdict;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.VolumeRequest.ChangeVm;
import ha.host.domain.VmRenderer;
import ha.model.ResourceId;
import ha.model.backup.BackupSubject;
import ha.model.definition.Definitions;
import ha.model.ledger.Revision;
import ha.model.vm.VmPlatform;
import ha.model.vm.VmRecord;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.yaml.YamlReader;
import ha.vm.InlineVms;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hactl resource} for a VM that {@code hactl vm create} has written to {@code vms}. */
class TypedVmResourcesTest extends CommandTest {
  private static final ResourceId WEB = new ResourceId("web");
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes:
        alice: {links: [10.0.0.1]}
        bob: {links: [10.0.0.2]}
      vms:
        web:
          hypervisor: xen
          memory: 4GiB
          disks: {root: {size: 1GiB, image: /d.raw, format: raw, image-node: alice}}
          networks: {lan: {bridge: br0}}
          storage: {nodes: [alice, bob]}
          prefers: {bob: 5}
      constraints:
        - order: [web-disk, web]
      """;
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          new ResourceId("web-disk"),
          "0123456789abcdef",
          1 << 30,
          1 << 30,
          100,
          7900,
          Stream.of(Samples.ALICE, Samples.BOB)
              .map(
                  node -> new ManagedVolume.Backing(node, "10.0.9.1", "ha", "lv", Optional.empty()))
              .toList(),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());
  private static final VmRecord VM =
      InlineVms.record(
          WEB,
          read(YAML).vms().firstEntry().getValue(),
          new VmPlatform("pvh", "", List.of()),
          VOLUME);

  @BeforeEach
  void daemonAcceptsEverything() {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, YAML, "root", ""));
    daemon()
        .on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(VOLUME), List.of(VM)));
    daemon()
        .on(
            Endpoints.APPLY,
            request ->
                new ApplyAnswer(
                    12,
                    new YamlReader().read("f", request.yaml()).findings(),
                    "+changed\n",
                    PlanSummary.EMPTY,
                    Optional.of(13L).filter(_ -> !request.dryRun()),
                    Optional.of("7.41"),
                    List.of(),
                    List.of()));
  }

  @Test
  void theListHasBackupsOnlyIfTheyAreSetUp() {
    assertThat(run().hactl("vm", "list").out()).doesNotContain("backup");
    assertThat(run().hactl("vm", "list", "-o", "json").out()).doesNotContain("backup");

    ClusterStatus s = Samples.healthy();
    BackupHealth health =
        new BackupHealth(
            BackupSubject.of(VM),
            BackupState.MISSED,
            Optional.of(s.at().minus(Duration.ofHours(30))),
            Optional.of(
                new LastRestoreTest(s.at().minus(Duration.ofDays(4)), RestoreTestOutcome.BOOTED)));
    clusterIs(
        new ClusterStatus(
            s.at(),
            s.cluster(),
            s.answeredBy(),
            s.leader(),
            s.term(),
            s.quorum(),
            s.revision(),
            s.lastChange(),
            false,
            true,
            s.nodes(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            s.detection(),
            List.of(),
            s.failover(),
            List.of(health),
            Optional.empty()));
    assertThat(run().hactl("vm", "list").out())
        .containsPattern("last backup +restore test +disks")
        .contains("30 h ago (overdue)  4 d ago (booted)");
    assertThat(run().hactl("vm", "show", "web").out())
        .containsPattern("last backup +30 h ago .*\n +restore test +4 d ago");
    assertThat(run().hactl("vm", "list", "-o", "json").out())
        .contains(
            "\"lastBackup\"", health.lastBackup().orElseThrow().toString(), "MISSED", "BOOTED");
  }

  @Test
  void showHasAllAnswersOfItsVm() throws IOException {
    List<VmVerdict> vms =
        List.of(
            SampleVerdicts.vm("other", Samples.BOB),
            SampleVerdicts.vm(
                "web",
                Samples.ALICE,
                SampleVerdicts.NO_RECIPIENT,
                SampleVerdicts.UNTESTED_RESTORE));
    clusterIs(
        Samples.healthy().withVerdict(Optional.empty(), new ClusterProtection(vms, List.of())));

    String out = run().hactl("vm", "show", "web").out();
    Golden.check("vm-show-protection", out.substring(out.indexOf("Protection")));
    assertThat(run().hactl("vm", "show", "web", "-o", "json").out()).contains("NOT_VERIFIED");
  }

  @Test
  void parametersAndOptionsKeepTheVmTyped() {
    String yaml = applied("set", "web", "check-memory=false", "--option", "priority=3").yaml();
    assertThat(read(yaml).vms()).isEqualTo(read(YAML).vms());
    assertThat(applied("set", "web", "definition=" + VmRenderer.render(VM)).yaml()).isEqualTo(YAML);
  }

  @Test
  void anotherDefinitionMakesItAResource() {
    ApplyRequest request =
        applied("set", "web", "definition=" + VmRenderer.render(VM) + "tsc_mode = 1\n");
    assertThat(request.removeVms()).containsExactly(WEB);
    assertThat(read(request.yaml()).vms()).isEmpty();
    assertThat(request.yaml())
        .contains(
            "agent: xen",
            "tsc_mode",
            "bob=10.0.9.1",
            "depends-on: [web-disk]",
            "live-migration: true",
            "on-fail: stay",
            "prefers",
            "order:");
    assertThat(applied("set", "web", "config=/web.cfg", "--unset", "definition").yaml())
        .doesNotContain("definition");
  }

  @Test
  void theVolumeCanBeChanged() {
    assertThat(applied("set", "web-disk", "--option", "priority=3").yaml())
        .contains("volume: web-disk", "only-on: [alice, bob]", "priority: 3");
  }

  @Test
  void aRemovalKeepsTheVolume() {
    assertThat(run().hactl("resource", "remove", "web-disk", "--yes").err())
        .contains("hactl vm remove web");
    ApplyRequest request = applied("remove", "web");
    assertThat(request.removeVms()).containsExactly(WEB);
    assertThat(request.yaml()).contains("web-disk:").doesNotContain("web:", "order:");
  }

  @Test
  void aMisspelledDeviceIsNotCreated() {
    assertThat(run().hactl("vm", "set", "web", "disks.rot.size=2G").err())
        .contains("'rot' is not one of the disks");
    assertThat(run().hactl("vm", "set", "web", "networks.lna.bridge=br1").err())
        .contains("'lna' is not one of the networks");
    AtomicInteger requests = new AtomicInteger();
    daemon()
        .on(
            Endpoints.START_JOB,
            _ -> {
              requests.incrementAndGet();
              return new JobAnswer(Optional.empty(), "", List.of());
            });
    assertThat(
            run().hactl("vm", "set", "web", "disks.root.size=1G", "networks.lan.bridge=br0").code())
        .isZero();
    assertThat(requests).hasValue(1);
  }

  @Test
  void resizeGrowsTheNamedDiskOrTheOnlyOne() {
    daemon().on(Endpoints.START_JOB, _ -> new JobAnswer(Optional.empty(), "", List.of()));
    for (String size : List.of("+2G", "3G", "root=+2G", "root=3072M")) {
      assertThat(run().hactl("vm", "resize", "web", "--disk", size).code()).isZero();
      assertThat(daemon().received(JobRequest.class).getLast().request())
          .isEqualTo(ChangeVm.of(WEB, Map.of("disks.root.size", "3GiB"), List.of()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "+2G | where DISK is root or data",
        "dta=+2G | 'dta' is not one of the disks of web",
        "=+2G | '' is not one of the disks of web",
        "data=+2G | has not been created yet",
        "root=512M | cannot shrink",
        "root= | is not a size",
        "root=+20 | is not a size"
      })
  void resizeRefusesAnUnclearDiskOrSize(String size, String message) {
    String two = YAML.replace("alice}}", "alice}, data: {size: 5GiB}}");
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, Samples.NOW, two, "root", ""));
    Run run = run().hactl("vm", "resize", "web", "--disk", size);
    assertThat(run.code()).isNotZero();
    assertThat(run.err()).contains(message);
    assertThat(daemon().received(JobRequest.class)).isEmpty();
  }

  private ApplyRequest applied(String verb, String... arguments) {
    Run run =
        run()
            .hactl(
                Stream.concat(Stream.of("resource", verb, "--yes"), Stream.of(arguments))
                    .toArray(String[]::new));
    assertThat(run.code()).as(run.out() + run.err()).isZero();
    return daemon().received(ApplyRequest.class).getLast();
  }

  private static Definitions read(String yaml) {
    return YamlReader.definitionsIn("f", yaml).orElseThrow();
  }
}
