package ha.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ha.api.Endpoints;
import ha.api.job.BackupMessages.BackupDescription;
import ha.api.job.BackupMessages.BackupList;
import ha.api.job.JobMessages.JobAnswer;
import ha.api.job.JobMessages.JobList;
import ha.api.job.JobMessages.JobRequest;
import ha.api.job.JobMessages.ManagedVolumeList;
import ha.api.job.JobMessages.QueuedJob;
import ha.api.job.VolumeRequest;
import ha.api.job.VolumeRequest.RestoreAsNew;
import ha.api.job.VolumeRequest.RestoreInPlace;
import ha.api.job.VolumeRequest.RestoreRequest;
import ha.api.job.VolumeRequest.TestRestore;
import ha.model.ResourceId;
import ha.model.backup.BackupManifest;
import ha.model.backup.BackupSettings;
import ha.model.backup.BackupSubject;
import ha.model.backup.RepositoryAddress;
import ha.model.backup.StoredBackup;
import ha.model.definition.Definitions;
import ha.model.job.Job;
import ha.model.job.JobAction;
import ha.model.job.JobPlan;
import ha.model.job.JobPlan.JobKind;
import ha.model.job.JobState;
import ha.model.job.JobStep;
import ha.model.job.PruneDetail;
import ha.model.job.RestoreDetail;
import ha.model.job.RestoreTestDetail;
import ha.model.ledger.Revision;
import ha.model.volume.ManagedVolume;
import ha.model.volume.VerifyState;
import ha.model.volume.VolumeFiles;
import ha.model.yaml.YamlReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl vm restore} and {@code hactl vm backup test}. */
class RestoreCommandsTest extends CommandTest {
  private static final ResourceId FILES = new ResourceId("files");
  private static final RepositoryAddress NAS = new RepositoryAddress("/mnt/nas");
  private static final ManagedVolume VOLUME =
      new ManagedVolume(
          FILES,
          "own",
          1,
          1,
          100,
          7900,
          List.of(),
          Optional.empty(),
          true,
          VerifyState.NONE,
          Optional.empty());
  private static final List<StoredBackup> BACKUPS =
      List.of(backup("a", "ha", "own"), backup("b", "ha", "own"), backup("c", "other", "foreign"));

  @BeforeEach
  void daemonAcceptsEverything() {
    String yaml = "cluster: {name: ha}\nnodes: {alice: {links: [10.0.0.1]}}\n";
    daemon().on(Endpoints.CONFIG, _ -> new Revision(1, Samples.NOW, yaml, "root", ""));
    daemon().on(Endpoints.BACKUPS, _ -> new BackupList(NAS.text(), BACKUPS, false));
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(VOLUME), List.of()));
    daemon()
        .on(
            Endpoints.BACKUP_MANIFEST,
            _ -> new BackupDescription(BACKUPS.getFirst(), manifest("ha", "own")));
    daemon()
        .on(
            Endpoints.START_JOB,
            job -> new JobAnswer(Optional.of(done((RestoreRequest) job.request())), "", List.of()));
  }

  @Test
  void aRemovalThatLeavesFilesDoesNotClaimToHaveDeletedThem() {
    ResourceId name = new ResourceId("web-disk");
    VolumeFiles place =
        new VolumeFiles(
            new ResourceId("images"), "/srv/xen", "ocfs2", new TreeMap<>(), new TreeMap<>());
    JobPlan plan =
        SampleJobs.plan(
            JobPlan.JobKind.REMOVE,
            List.of(ManagedVolume.ofFile(name, "id", 1 << 20, place)),
            new JobStep(JobAction.FORGET, name, List.of()));
    daemon().on(Endpoints.JOBS, _ -> new JobList(List.of(SampleJobs.job(7, plan, JobState.DONE))));

    assertThat(run().width(200).hactl("jobs", "wait", "7").out()).contains("its files remain");
  }

  @Test
  void showsResultsAndErrors() throws IOException {
    String text =
        vm("restore files --in-place --confirm files").out()
            + vm("backup test files").out()
            + vm("restore files --in-place --backup cccccccc").err()
            + vm("restore files --in-place --as gone").err()
            + vm("restore files --in-place --vg other").err()
            + vm("restore files --confirm files").err()
            + vm("restore files --backup dddddddd").err();
    daemon().on(Endpoints.MANAGED_VOLUMES, _ -> new ManagedVolumeList(List.of(), List.of()));
    Golden.check("vm-restore", text + vm("restore files").err());
  }

  @Test
  void onlyTheNameConfirmsARestoreInPlace() {
    assertThat(vm("restore files --in-place --yes").code()).isNotZero();
    assertThat(vm("restore files --in-place --confirm web").code()).isNotZero();
    assertThat(started()).isEmpty();
    assertThat(vm("restore files --in-place --confirm files").code()).isZero();
    assertThat(started())
        .containsExactly(
            new RestoreInPlace(FILES, "b".repeat(64), manifest("ha", "own"), "own", false));
  }

  @Test
  void aRestoreToNewDisksNamesItsBackup() {
    assertThat(vm("restore files --backup aaaaaaaa --as old").out())
        .contains("files was restored from the backup aaaaaaaa");
  }

  @Test
  void passesTheOptionsForNewDisks() {
    vm("restore files --backup aaaaaaaa --as old --mount /srv/old --disk /dev/sdb");
    RestoreAsNew request = (RestoreAsNew) started().getFirst();
    assertThat(request.name().value() + request.backup()).isEqualTo("old" + "a".repeat(64));
    assertThat(request.mount()).contains("/srv/old");
    assertThat(request.target().disk(Samples.BOB)).contains("/dev/sdb");
    assertThat(request.start()).isEmpty();
  }

  @Test
  void aWaitingRestoreNamesThePruneJobAndHowToCancelIt() {
    BackupSettings settings =
        YamlReader.definitionsIn(
                "cluster.yaml",
                """
                cluster: {name: ha}
                nodes: {alice: {links: [10.0.0.1]}}
                backup: {repository: /nas}
                """)
            .flatMap(Definitions::backup)
            .orElseThrow();
    JobStep pruning = new JobStep(JobAction.PRUNE_REPOSITORY, FILES, List.of(Samples.BOB));
    JobPlan prune =
        SampleJobs.plan(JobKind.PRUNE_BACKUPS, List.of(), pruning)
            .with(
                new PruneDetail(
                    settings,
                    List.of(),
                    Optional.empty(),
                    true,
                    Optional.empty(),
                    List.of(),
                    Optional.empty()));
    Job done = done(new RestoreInPlace(FILES, "b".repeat(64), manifest("ha", "own"), "own", false));
    JobList queue =
        new JobList(
            List.of(
                SampleJobs.job(6, prune, JobState.RUNNING),
                SampleJobs.job(7, done.plan(), JobState.RUNNING)),
            List.of(new QueuedJob(7, 6)));
    AtomicInteger queries = new AtomicInteger();
    daemon()
        .on(
            Endpoints.JOBS,
            _ -> queries.incrementAndGet() <= 5 ? queue : new JobList(List.of(done)));

    for (String command : List.of("jobs", "jobs show 7", "jobs wait 7")) {
      assertThat(run().width(200).hactl(command.split(" ", -1)).out())
          .as(command)
          .containsOnlyOnce("job 7 waits for job 6 (vm backup prune)")
          .contains("hactl jobs cancel 6");
    }
  }

  private List<VolumeRequest> started() {
    return daemon().received(JobRequest.class).stream()
        .filter(request -> !request.dryRun())
        .map(JobRequest::request)
        .toList();
  }

  private Run vm(String arguments) {
    return run().hactl(("vm " + arguments).split(" ", -1));
  }

  private static StoredBackup backup(String digit, String cluster, String source) {
    return StoredBackup.of(digit.repeat(64), manifest(cluster, source));
  }

  private static BackupManifest manifest(String cluster, String source) {
    return new BackupManifest(
        BackupManifest.FORMAT,
        cluster,
        new BackupSubject(BackupSubject.SubjectKind.VOLUME, "files", source),
        Samples.NOW,
        Samples.BOB,
        true,
        Optional.empty(),
        Optional.of(VOLUME),
        List.of(),
        List.of(),
        Optional.empty());
  }

  private static Job done(RestoreRequest request) {
    JobPlan plan =
        new JobPlan(
                switch (request) {
                  case TestRestore _ -> JobKind.TEST_RESTORE;
                  case RestoreAsNew _ -> JobKind.CREATE;
                  default -> JobKind.RESTORE;
                },
                request instanceof TestRestore ? List.of() : List.of(VOLUME),
                List.of(new JobStep(JobAction.WAIT_FOR_REPOSITORY, FILES, List.of())),
                List.of(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())
            .with(
                request instanceof TestRestore test
                    ? new RestoreTestDetail(
                        NAS, test.subject(), test.backup(), Duration.ZERO, Optional.empty())
                    : new RestoreDetail(
                        "vm restore files", NAS, request.backup(), Samples.NOW, List.of()));
    return SampleJobs.job(7, plan, JobState.DONE);
  }
}
