package ha.daemon.runtime.check;

import static org.assertj.core.api.Assertions.assertThat;

import ha.host.schedule.VirtualTasks;
import ha.model.NodeName;
import ha.model.ledger.ClusterRecord;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.SelinuxMode;
import ha.model.ledger.ToolEvidence;
import ha.model.volume.DrbdToolFault;
import ha.model.volume.ManagedVolume;
import ha.model.yaml.YamlReader;
import ha.storage.host.DrbdConfigFile;
import ha.storage.host.TestVolumes;
import ha.storage.simulated.SimulatedHost;
import ha.storage.simulated.ToolCall;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DrbdToolCheckTest {
  private static final NodeName ALICE = ReadinessChecksTest.ALICE;
  private static final String YAML =
      """
      cluster: {name: test, fencing: false}
      nodes: {alice: {links: [10.0.0.1]}, bob: {links: [10.0.0.2]}}
      resources:
        web: {agent: drbd, with: {resource: web}, promotable: {clone-max: 2, notify: true}}
        db: {agent: drbd, with: {resource: db}, promotable: {clone-max: 2, notify: true}}
      """;

  private final SimulatedHost host = new SimulatedHost();
  private final VirtualTasks daemon = new VirtualTasks();
  private ClusterRecord record = ClusterRecord.EMPTY;

  @BeforeEach
  void startTwoReplicas() {
    for (ManagedVolume volume : List.of(TestVolumes.WEB, TestVolumes.volume("db", 101))) {
      host.write(
          "/etc/drbd.d/" + volume.name() + ".res",
          new DrbdConfigFile(volume, false).withFencing(host.fenceHandler()));
      set("drbd-" + volume.name(), Optional.of("resource=" + volume.name() + " role=Secondary"));
    }
    DrbdToolCheck.schedule(ALICE, host, daemon.tasks, this::set);
  }

  private void set(String name, Optional<String> value) {
    record =
        record.apply(
            record.position(),
            new LedgerEntry.AttributeChanged(Instant.EPOCH, ALICE, name, value, "agent"));
  }

  private List<DrbdToolFault> after(int seconds) {
    daemon.publish(YamlReader.definitionsIn("cluster.yaml", YAML).orElseThrow(), record);
    daemon.pass(Duration.ofSeconds(seconds));
    return DrbdToolFault.on(ALICE, record.attributes());
  }

  private Runnable syntaxError() {
    return host.answer(
        "dump", 10, "drbd.d/web.res:3: Parse error: ';' expected,\n\tbut got 'secret' (TK 281)\n");
  }

  @Test
  void aHealthyNodeStartsOneProcess() {
    assertThat(after(10)).isEmpty();
    assertThat(host.commands()).extracting(ToolCall::line).containsExactly("drbdadm dump db web");
  }

  @Test
  void aSyntaxErrorIsReportedWithoutTheInputUntilItIsCorrected() {
    after(1);
    Runnable correct = syntaxError();
    assertThat(after(40))
        .hasSize(2)
        .extracting(DrbdToolFault::cause)
        .containsOnly("drbdadm exited with code 10: drbd.d/web.res:3: Parse error: ';' expected");
    correct.run();
    assertThat(after(30)).isEmpty();
  }

  @Test
  void oneFailureIsNotReported() {
    Runnable correct = syntaxError();
    assertThat(after(2)).isEmpty();
    correct.run();
    assertThat(after(10)).isEmpty();
  }

  @Test
  void aMissingFileAffectsOneReplicaUntilThatStops() {
    host.delete("/etc/drbd.d/db.res");
    assertThat(after(10)).extracting(DrbdToolFault::resource).containsExactly("db");
    set("drbd-db", Optional.empty());
    set("drbd-web", Optional.empty());
    assertThat(after(30)).isEmpty();
  }

  @Test
  void theBeginningOfSelinuxEnforcementIsRecordedOnce() {
    host.write("/sys/fs/selinux/enforce", "1");
    after(1);
    assertThat(SelinuxMode.enforcingSince(ALICE, record)).isPresent();
    set(SelinuxMode.ATTRIBUTE, Optional.of("7"));
    after(100);
    assertThat(SelinuxMode.enforcingSince(ALICE, record)).contains(Instant.ofEpochSecond(7));
    host.write("/sys/fs/selinux/enforce", "0");
    after(30);
    assertThat(SelinuxMode.enforcingSince(ALICE, record)).isEmpty();
  }

  private boolean hasEvidence() {
    return ToolEvidence.DRBD_TOOLS.checkedAt(ALICE, record).isPresent();
  }

  @Test
  void repeatedTimeoutsAreAFaultAndEndTheEvidence() {
    after(0);
    assertThat(hasEvidence()).isTrue();
    Runnable recover = host.timeOut("dump");
    assertThat(after(125)).hasSize(2);
    assertThat(hasEvidence()).isFalse();
    recover.run();
    assertThat(after(30)).isEmpty();
    assertThat(hasEvidence()).isTrue();
  }

  @Test
  void theEvidenceWaitsForTheConfirmationOfAFault() {
    syntaxError();
    after(2);
    assertThat(hasEvidence()).isFalse();
    assertThat(after(5)).hasSize(2);
    assertThat(hasEvidence()).isTrue();
  }

  @Test
  void aNewReplicaIsCheckedEarly() {
    set("drbd-db", Optional.empty());
    after(1);
    host.delete("/etc/drbd.d/db.res");
    set("drbd-db", Optional.of("resource=db role=Secondary"));
    assertThat(after(12)).hasSize(1);
  }

  @Test
  void aTimeoutNeitherBeginsNorEndsAReport() {
    Runnable recover = host.timeOut("dump");
    assertThat(after(60)).isEmpty();
    recover.run();
    syntaxError();
    after(40);
    host.timeOut("dump");
    assertThat(after(60)).hasSize(2);
  }
}
