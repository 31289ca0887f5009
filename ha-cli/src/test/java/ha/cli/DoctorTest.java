package ha.cli;

import static ha.cli.Samples.ALICE;
import static ha.cli.Samples.BOB;
import static ha.cli.Samples.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import ha.api.ApiError;
import ha.api.BackupHealth;
import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.DoctorFinding;
import ha.api.Endpoints;
import ha.api.FailoverReadiness;
import ha.api.FailoverReadiness.PredictedLoss;
import ha.api.FailoverReadiness.Survival;
import ha.api.FenceIdentity;
import ha.api.FenceIdentity.Proof;
import ha.api.LastBackup;
import ha.api.NodeCheckup;
import ha.api.NodeCheckup.CertificateExpiry;
import ha.api.NodeCheckup.LinkInterface;
import ha.api.NodeStatus;
import ha.api.NodeStatus.CheckState;
import ha.api.NodeStatus.FenceDeviceStatus;
import ha.api.Queries;
import ha.api.RequestError;
import ha.api.StatusProblem;
import ha.api.VerdictCode;
import ha.api.VerdictQuestion;
import ha.api.VerdictReason;
import ha.api.VerdictResult;
import ha.api.VmVerdict;
import ha.model.DeviceId;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.Term;
import ha.model.backup.BackupSubject;
import ha.model.json.Json;
import ha.model.ledger.Revision;
import ha.model.message.Code;
import ha.model.plan.Problem;
import ha.setup.doctor.DoctorReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code hactl doctor}. Each test changes a healthy pair; alice stays healthy. */
class DoctorTest extends CommandTest {
  private static final String CONFIGURATION =
      """
      cluster: {name: shop}
      nodes:
        alice: {links: [10.0.0.1, 10.0.1.1], fence: [alice-bmc, pdu]}
        bob: {links: [10.0.0.2, 10.0.1.2], fence: [bob-bmc, pdu]}
      fence-devices:
        alice-bmc: {agent: ipmi, address: 10.0.2.1, user: ha, password-file: secrets/a}
        bob-bmc: {agent: ipmi, address: 10.0.2.2, user: ha, password-file: secrets/b}
        pdu: {agent: fence_apc_snmp, ip: 10.0.2.3, host-map: "alice:1;bob:2"}
      """;

  private static final class SampleHost {
    Instant clock = NOW;
    int mtu = 1500;
    String qemu = "9.2";
    List<DoctorFinding> findings = List.of();
    List<CertificateExpiry> certificates = List.of();
    Optional<LastBackup> backup = Optional.of(new LastBackup(day(-1), 12));

    NodeCheckup checkup(String address) {
      return new NodeCheckup(
          clock,
          findings,
          List.of(new LinkInterface(0, "eth0", address, mtu)),
          new TreeMap<>(Map.of("QEMU", qemu)),
          certificates,
          backup);
    }
  }

  private final SampleHost host = new SampleHost();
  private String yaml = CONFIGURATION;
  private NodeStatus bob = SampleNodes.member(BOB, 2);
  private List<NodeName> witnesses = List.of();
  private List<StatusProblem> problems = List.of();
  private List<ClusterStatus.DownService> down = List.of();
  private Optional<FailoverReadiness> failover = prediction(Survival.READY, "");
  private List<BackupHealth> backups = List.of();
  private Optional<ClusterProtection> protection = Optional.empty();
  private Instant changed = day(-2);

  private static Instant day(int fromNow) {
    return NOW.plus(Duration.ofDays(fromNow));
  }

  private static Optional<FailoverReadiness> prediction(Survival verdict, String reason) {
    return Optional.of(
        FailoverReadiness.of(
            List.of(
                new PredictedLoss(
                    ALICE, verdict, List.of(new ResourceId("vm1")), List.of(), reason))));
  }

  private void bobHas(
      CheckState state, Optional<Proof> proof, String version, Optional<String> installed) {
    var device =
        new FenceDeviceStatus(
            new DeviceId("bob-bmc"),
            "ipmi",
            state,
            Optional.of(NOW),
            "",
            proof.map(p -> new FenceIdentity(p, Optional.empty(), Optional.empty())));
    bob =
        new NodeStatus(
            BOB,
            bob.standing(),
            bob.since(),
            bob.incarnation(),
            "",
            false,
            false,
            bob.links(),
            List.of(device),
            Optional.empty(),
            List.of(),
            Optional.of(version),
            installed,
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty());
  }

  @BeforeEach
  void answer() {
    daemon().on(Endpoints.CONFIG, _ -> new Revision(12, changed, yaml, "ann", ""));
    daemon()
        .on(
            Endpoints.NODE_CHECKUP,
            query ->
                query.node().equals(BOB)
                    ? host.checkup("10.0.0.2")
                    : new SampleHost().checkup("10.0.0.1"));
    daemon()
        .on(
            Endpoints.STATUS,
            _ ->
                new ClusterStatus(
                    NOW,
                    "shop",
                    ALICE,
                    Optional.of(ALICE),
                    new Term(7),
                    Samples.quorum(2),
                    12,
                    Optional.of(new ClusterStatus.LastChange(changed, "ann", "")),
                    false,
                    true,
                    List.of(SampleNodes.member(ALICE, 1), bob),
                    witnesses,
                    List.of(),
                    List.of(),
                    problems,
                    Optional.empty(),
                    down,
                    failover,
                    backups,
                    protection));
  }

  private Run doctor(String... options) {
    return run()
        .hactl(Stream.concat(Stream.of("doctor"), Stream.of(options)).toArray(String[]::new));
  }

  private List<String> codes() {
    return Json.read(doctor("-o", "json").out(), DoctorReport.class).findings().stream()
        .map(f -> f.code().value())
        .toList();
  }

  private void exitsWith(int usual, int nagios) {
    assertThat(doctor().code()).isEqualTo(usual);
    assertThat(doctor("--nagios").code()).isEqualTo(nagios);
  }

  @Test
  void healthyClusterIsOneLine() {
    assertThat(doctor().out()).isEqualTo("OK: cluster shop: no findings; 2 of 2 nodes checked\n");
    exitsWith(0, 0);
  }

  @Test
  void theVerdictAndItsAdviceChangeNoExitCode() {
    VmVerdict web =
        SampleVerdicts.vm(
            "web", ALICE, SampleVerdicts.NO_RECIPIENT, SampleVerdicts.UNTESTED_RESTORE);
    protection =
        Optional.of(
            new ClusterProtection(
                List.of(web), List.of(VerdictCode.REHEARSAL_SKIPPED.reason("no room"))));
    String[] codes = {"alert-recipient-missing", "restore-not-tested", "rehearsal-skipped"};

    assertThat(doctor().out()).startsWith("OK:").contains(codes);
    assertThat(Json.read(doctor("-o", "json").out(), DoctorReport.class).vms())
        .containsExactly(web);
    exitsWith(0, 0);
    assertThat(doctor("--ignore", String.join(",", codes)).out()).hasLineCount(1);
  }

  @Test
  void untestedFencingStaysAFindingAndIsListedOnce() {
    bobHas(CheckState.OK, Optional.of(Proof.GUID), "1.0", Optional.empty());
    protection =
        Optional.of(new ClusterProtection(List.of(), List.of(SampleVerdicts.untestedFencing(BOB))));

    assertThat(doctor().out()).containsOnlyOnce("[fencing-not-tested]");
    exitsWith(3, 1);
  }

  @Test
  void theBackupScheduleOfAnUnknownVmIsOnlyAdvice() {
    yaml += "backup: {repository: /mnt/backup, schedules: {gone: '04:00'}}\n";

    assertThat(doctor().out()).startsWith("OK:").contains("Advice", "[config-unused-schedule]");
    exitsWith(0, 0);
  }

  @Test
  void neglectedCluster() throws IOException {
    yaml = CONFIGURATION.replace("[bob-bmc, pdu]", "[bob-bmc]");
    bobHas(CheckState.OK, Optional.of(Proof.GUID), "0.9", Optional.of("1.0"));
    failover = prediction(Survival.AT_RISK, "bob has too little memory");
    down =
        List.of(
            new ClusterStatus.DownService(
                new ResourceId("mail"), Optional.empty(), Optional.of(BOB), true));
    host.clock = NOW.plusSeconds(40);
    host.mtu = 9000;
    host.qemu = "7.2";
    host.backup = Optional.of(new LastBackup(day(-45), 3));
    host.certificates =
        List.of(
            new CertificateExpiry(Optional.empty(), day(9)),
            new CertificateExpiry(Optional.of(new DeviceId("pdu")), day(-1)));
    Golden.check("doctor-neglected", doctor().out());
    Golden.check("doctor-narrow", run().terminal().width(50).hactl("doctor").out());
    exitsWith(3, 2);
  }

  @Test
  void ignoredFindingIsCountedButDoesNotAffectTheResult() throws IOException {
    host.backup = Optional.empty();
    exitsWith(3, 1);
    Golden.check("doctor-json", doctor("-o", "json").out());
    assertThat(doctor("--ignore", "link-down,backup-missing"))
        .isEqualTo(
            new Run(0, "OK: cluster shop: no findings; 1 ignored; 2 of 2 nodes checked\n", ""));
    assertThat(doctor("--ignore", "backup-missing", "-o", "wide").out())
        .contains("Ignored", "[backup-missing]");
  }

  @Test
  void refusesToIgnoreUnknownAndEssentialCodes() {
    assertThat(doctor("--ignore", "backup-mising").err())
        .contains("there is no code", "backup-missing");
    assertThat(doctor("--ignore", "cluster-not-checked").code()).isEqualTo(ExitCode.USAGE);
    assertThat(doctor("--ignore", "cluster-without-quorum").code()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void backupMustBeRecentAndContainOlderChanges() {
    assertThat(doctor("--max-backup-age", "23h").out()).contains("24 hours old");
    host.backup = Optional.of(new LastBackup(day(-30), 11));
    assertThat(doctor().out()).contains("contains revision 11");
    changed = NOW.minusSeconds(3600);
    assertThat(codes()).isEmpty();
  }

  @Test
  void backupAdviceDependsOnTheRepository() {
    host.backup = Optional.empty();
    assertThat(doctor().out()).contains("hactl node backup FILE", "hactl vm backup setup");

    backups =
        List.of(
            new BackupHealth(
                BackupSubject.of("shop", BOB),
                BackupHealth.BackupState.ON_SCHEDULE,
                Optional.empty(),
                Optional.empty()));
    assertThat(doctor().out())
        .contains("hactl vm backup run --cluster-files")
        .doesNotContain("hactl node backup FILE");
  }

  @Test
  void certificateWarningStarts30DaysBeforeTheExpiry() {
    host.certificates =
        Stream.of(31, 30, 0)
            .map(days -> new CertificateExpiry(Optional.empty(), day(days)))
            .toList();
    assertThat(codes()).containsExactly("certificate-expired", "certificate-expiring");
    exitsWith(3, 1);
  }

  @Test
  void witnessNeedsNoBackupAndIsNoFailoverTarget() {
    witnesses = List.of(BOB);
    host.backup = Optional.empty();
    failover = Optional.empty();
    assertThat(codes()).isEmpty();
  }

  @Test
  void problemOfBothTheStatusAndTheHostIsListedOnce() {
    Code code = new Code("not-enabled-at-boot");
    host.findings =
        List.of(
            new DoctorFinding(
                DoctorFinding.Grade.WARNING, code, Optional.empty(), "from the host", List.of()));
    assertThat(doctor().out())
        .contains("bob: from the host", "hactl explain --code not-enabled-at-boot");
    problems =
        List.of(
            new StatusProblem(
                Problem.Severity.WARNING,
                Optional.empty(),
                Optional.of(BOB),
                "from the status",
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.of(code),
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                Optional.empty()));
    assertThat(codes()).containsExactly(code.value());

    var reason = new VerdictReason(code, Optional.of(BOB), "from the status", List.of());
    VmVerdict web =
        SampleVerdicts.vm(
            "web",
            ALICE,
            SampleVerdicts.answer(VerdictQuestion.FAILOVER, VerdictResult.NO, reason),
            SampleVerdicts.answer(VerdictQuestion.MIGRATION, VerdictResult.NO, reason));
    protection = Optional.of(new ClusterProtection(List.of(web), List.of()));
    assertThat(doctor().out())
        .containsOnlyOnce("from the status")
        .contains("failover, migration not working for web: see above");
  }

  @Test
  void offlineNodeIsNotQueried() {
    bob = SampleNodes.gone(BOB);
    assertThat(codes()).containsExactly("node-not-checked");
    assertThat(daemon().received(Queries.OfNode.class)).containsExactly(new Queries.OfNode(ALICE));
    exitsWith(3, 3);
  }

  @Test
  void unknownMemoryIsNotSpareCapacity() {
    failover = prediction(Survival.UNKNOWN, "vm1 has no memory setting");
    assertThat(codes()).containsExactly("failover-not-checked");
  }

  @Test
  void viewerNeverGetsOk() {
    ApiError denied =
        ApiError.of(
            ApiError.Kind.DENIED, RequestError.PERMISSION_DENIED, "requires the operator role");
    daemon().fail(Endpoints.NODE_CHECKUP, denied).fail(Endpoints.CONFIG, denied);
    assertThat(codes()).containsExactly("check-skipped", "node-not-checked", "node-not-checked");
    exitsWith(3, 3);
  }

  @Test
  void missingQuorumIsCritical() {
    daemon().on(Endpoints.STATUS, _ -> Samples.noQuorum());
    assertThat(codes()).startsWith("cluster-without-quorum", "other-cluster-problem");
    exitsWith(4, 2);
  }

  @Test
  void daemonExitsDuringTheCommand() {
    daemon()
        .on(
            Endpoints.STATUS,
            _ -> {
              assertThat(daemon().socket().toFile().delete()).isTrue();
              return Samples.healthy();
            });
    assertThat(doctor().out()).startsWith("UNKNOWN: ").contains("0 of 3 nodes checked");
    assertThat(codes()).containsExactly("cluster-not-checked");
    exitsWith(4, 3);
  }
}
