package ha.vm.ssh;

import static ha.jobs.TestLeader.ALICE;
import static ha.jobs.TestLeader.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ha.agents.command.CommandOutcome;
import ha.api.Refusal;
import ha.api.job.VolumeRequest;
import ha.host.schedule.VirtualTasks;
import ha.jobs.TestLeader;
import ha.model.Incarnation;
import ha.model.Term;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.ToolEvidence;
import ha.model.vm.UplinkReport;
import ha.model.yaml.YamlReader;
import ha.storage.simulated.SimulatedHost;
import ha.vm.VmCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The logins of alice, where the VM runs. */
final class SshWatchTest {
  private static final String NEW_KEYS = "Host key verification failed.";

  private final VmCluster cluster =
      new VmCluster(TestLeader.YAML + "vms:\n  web: {disks: {root: {size: 1G}}}\n");
  private final TestLeader leader = cluster.leader;
  private final VirtualTasks daemon = new VirtualTasks();
  private final SimulatedHost host = new SimulatedHost();
  private final List<VolumeRequest> repairs = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> digests = new ArrayList<>();
  private final SshWatch watch =
      new SshWatch(ALICE, host, daemon.tasks, repairs::add, problems::addAll, this::set);
  private boolean hasEvidence;

  private void set(String name, String value) {
    if (name.equals(ToolEvidence.MIGRATION_LOGIN.attribute())) {
      hasEvidence = value.matches("[0-9]+");
    } else {
      digests.add(value);
    }
  }

  private Runnable breakLogin(String error) {
    return host.intercept((_, _) -> new CommandOutcome.Exited(255, error, Duration.ZERO));
  }

  @BeforeEach
  void logInOnce() throws Refusal {
    leader.commit(
        List.of(
            new LedgerEntry.TermBegan(
                leader.now,
                new Term(1),
                ALICE,
                new TreeMap<>(Map.of(ALICE, new Incarnation(1), BOB, new Incarnation(1))))));
    cluster.create(VmCluster.WEB);
    host.install(_ -> "", "ssh", "virsh");
    publish();
  }

  @Test
  void aHealthyPathCostsOneLoginEvery90Seconds() {
    assertThat(hasEvidence).isTrue();
    daemon.pass(Duration.ofMinutes(4));
    assertThat(hasEvidence).isTrue();
    assertThat(host.commands()).hasSize(3).allMatch(call -> call.line().contains("qemu+ssh://"));
    assertThat(digests).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/etc/ssh/ssh_host_ed25519_key.pub",
        "/etc/ssh/sshd_config.d/root.conf",
        "~known_hosts",
        "~authorized_keys"
      })
  void aChangedFileIsCheckedAndAnnounced(String file) {
    for (String text : List.of("old", "new")) {
      host.write(file.replace("~", MigrationKeys.SSH_DIRECTORY), text);
      daemon.pass(Duration.ofMinutes(1));
    }
    assertThat(host.commands()).hasSize(3);
    assertThat(digests).hasSize(3);
  }

  @Test
  void aRestartOfSshdIsNoFault() {
    Runnable fix = breakLogin("connect to host bob port 22: Connection refused");
    watch.requestCheck();
    daemon.pass(Duration.ofSeconds(2));
    assertThat(hasEvidence).isFalse();
    fix.run();
    daemon.pass(Duration.ofSeconds(10));
    assertThat(problems).isEmpty();
    assertThat(hasEvidence).isTrue();
  }

  @Test
  void newHostKeysOfThePeerAreRepaired() {
    breakLogin(NEW_KEYS);
    leader.setAttribute(BOB, SshFiles.ATTRIBUTE, Optional.of("changed"));
    publish();
    daemon.pass(Duration.ofMinutes(1));
    assertThat(repairs).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMigrationWaitsForOneRepair(boolean helps) throws Refusal {
    Runnable fix = breakLogin(NEW_KEYS);
    CountDownLatch done = watch.requestCheck();
    daemon.pass(Duration.ofSeconds(1));
    assertThat(repairs).hasSize(1);
    cluster.submit(repairs.getFirst());
    publish();
    daemon.pass(Duration.ofSeconds(10));
    assertThat(done.getCount()).isOne();

    if (helps) {
      fix.run();
    }
    cluster.finish();
    publish();
    daemon.pass(Duration.ofSeconds(3));
    assertThat(done.getCount()).isZero();
    assertThat(repairs).hasSize(1);
    assertThat(problems).hasSize(helps ? 0 : 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFaultThatChangesNoFileIsReported(boolean loginWorks) {
    daemon.pass(Duration.ofSeconds(5));
    watch.requestCheck();
    daemon.pass(Duration.ofSeconds(1));
    Runnable fix =
        loginWorks
            ? host.answer("virsh", 1, "nc: not found")
            : breakLogin("connect to host bob: Connection timed out");
    daemon.pass(Duration.ofSeconds(100));
    assertThat(problems)
        .singleElement()
        .asString()
        .contains(loginWorks ? "nc: not found" : "cannot log in");
    assertThat(repairs).isEmpty();
    assertThat(hasEvidence).isFalse();
    fix.run();
    daemon.pass(Duration.ofSeconds(30));
    assertThat(hasEvidence).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "hypervisor: xen, xl info",
    "with: {migration-uri: \"qemu+tls://%n/system\"}, qemu+tls://"
  })
  void theCheckFollowsTheSettingsOfTheVm(String setting, String command) {
    String yaml = TestLeader.YAML + "vms:\n  web: {disks: {root: {size: 1G}}, " + setting + "}\n";
    daemon.publish(YamlReader.definitionsIn("test", yaml).orElseThrow(), leader.record);
    daemon.pass(Duration.ofSeconds(30));
    assertThat(host.commands().getLast().line()).contains(command);
  }

  @Test
  void queuedMigrationsShareOneCheckEvenIfTheFirstIsInterrupted() {
    host.clearCommands();
    Thread.currentThread().interrupt();
    assertThatThrownBy(watch::prepare).isInstanceOf(InterruptedException.class);
    CountDownLatch second = watch.sharedCheck();
    assertThat(second.getCount()).isOne();
    for (int vm = 0; vm < 20; vm++) {
      daemon.pass(Duration.ofSeconds(4));
      assertThat(watch.sharedCheck().getCount()).isZero();
    }
    assertThat(host.commands()).hasSize(1);
    daemon.pass(Duration.ofMinutes(1));
    assertThat(watch.sharedCheck().getCount()).isOne();
  }

  @Test
  void theCheckForAnUnreachableVmRunsDuringTheUplinkDelay() {
    daemon.pass(Duration.ofSeconds(5));
    host.clearCommands();
    UplinkReport.EMPTY
        .withLost("br0", leader.now)
        .changesSince(UplinkReport.EMPTY)
        .forEach((name, value) -> leader.setAttribute(ALICE, name, value));
    publish();
    daemon.pass(Duration.ofSeconds(5));

    assertThat(host.commands()).hasSize(1);
    assertThat(watch.sharedCheck().getCount()).isZero();
  }

  @Test
  void aCheckThatHangsDelaysOnlyTheFirstMigration() throws InterruptedException {
    watch.prepare(Duration.ofMillis(1));
    assertThat(watch.sharedCheck().getCount()).isZero();
    daemon.pass(Duration.ofMinutes(5));
    assertThat(watch.sharedCheck().getCount()).isZero();
  }

  @Test
  @Timeout(60)
  void aCheckThatNeverEndsDelaysAShutdownOnlyOnce() throws InterruptedException {
    host.clearCommands();
    // The task does not run, because no virtual time passes.
    watch.prepareToLeave(() -> Duration.ofMillis(1));
    assertThat(host.commands()).isEmpty();
    assertThat(watch.requestCheck().getCount()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"Secondary, Connected", "Primary, Connecting"})
  void nobodyWaitsIfNoVmCouldUseTheLink(String role, String connection) {
    CountDownLatch earlier = watch.requestCheck();
    leader.setAttribute(
        ALICE,
        "drbd-web-disk",
        Optional.of(
            "resource=web-disk role=%s disk=UpToDate peer=peer,%s,Unknown,UpToDate"
                .formatted(role, connection)));
    daemon.tasks.publish(
        VirtualTasks.leader(leader.context().definitions(), leader.record, true, false));
    assertThat(earlier.getCount()).isZero();
    assertThat(watch.requestCheck().getCount()).isZero();
  }

  private void publish() {
    daemon.publish(leader.context().definitions(), leader.record);
  }
}
