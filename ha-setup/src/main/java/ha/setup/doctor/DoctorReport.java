package ha.setup.doctor;

import com.fasterxml.jackson.annotation.JsonInclude;
import ha.agents.guest.ConfiguredVm;
import ha.agents.guest.OpenListeners;
import ha.api.ApiError;
import ha.api.BackupHealth;
import ha.api.ClusterProtection;
import ha.api.ClusterStatus;
import ha.api.DoctorFinding;
import ha.api.DoctorFinding.Grade;
import ha.api.VmVerdict;
import ha.host.domain.TypedVms;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.Definitions;
import ha.model.message.Code;
import ha.model.message.Fix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The output of {@code hactl doctor}.
 *
 * @param summary one line that starts with the state
 * @param checked the nodes that ran their host checks
 * @param findings the most serious first
 * @param ignored the findings that do not affect the state
 * @param whatIf the effects of single failures; they do not affect the state
 * @param backups for information; their problems are among the findings
 * @param advice recommendations, which do not affect the state
 * @param vms the leader's verdict, which does not affect the state
 */
public record DoctorReport(
    DoctorState state,
    String summary,
    List<NodeName> checked,
    List<DoctorFinding> findings,
    List<DoctorFinding> ignored,
    List<FailurePrediction> whatIf,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<BackupHealth> backups,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DurationEstimate> estimates,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DoctorFinding> advice,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<VmVerdict> vms) {
  private static final int MAX_CODES_IN_SUMMARY = 3;

  /** The states of a Nagios plugin. */
  public enum DoctorState {
    OK,
    WARNING,
    CRITICAL,
    UNKNOWN
  }

  public static DoctorReport of(
      DoctorFacts facts,
      List<FailurePrediction> whatIf,
      Optional<SizeDiagnosis> sizes,
      Duration maxBackupAge,
      List<Code> ignore) {
    List<DoctorFinding> all = new ArrayList<>(ClusterDiagnosis.of(facts));
    sizes.map(SizeDiagnosis::findings).ifPresent(all::addAll);
    sizes.map(DoctorReport::openVms).ifPresent(all::addAll);
    sizes
        .flatMap(known ->
            MachineTypes.aging(
                known.managed().vms().stream()
                    .filter(vm -> known.definitions().vms().containsKey(vm.name()))
                    .toList(),
                facts.checkups().values()))
        .ifPresent(all::add);
    HostDiagnosis.of(facts, maxBackupAge).stream()
        .filter(finding -> !isInStatus(finding, facts.status()))
        .forEach(all::add);
    all.sort(
        Comparator.comparing(DoctorFinding::severity)
            .thenComparing(finding -> finding.code().value()));
    List<DoctorFinding> ignored = all.stream().filter(f -> ignore.contains(f.code())).toList();
    all.removeAll(ignored);
    DoctorState state =
        all.isEmpty()
            ? DoctorState.OK
            : switch (all.getFirst().severity()) {
              case CRITICAL -> DoctorState.CRITICAL;
              case WARNING -> DoctorState.WARNING;
              case NOT_CHECKED -> DoctorState.UNKNOWN;
            };
    List<NodeName> checked = List.copyOf(facts.checkups().keySet());
    String summary =
        "%s: cluster %s: %s%s; %s of %s checked"
            .formatted(
                state,
                facts.status().cluster(),
                counts(
                    FindingGroup.of(all, checked).stream()
                        .map(group -> group.findings().getFirst())
                        .toList()),
                ignored.isEmpty() ? "" : "; " + ignored.size() + " ignored",
                checked.size(),
                Phrases.counted(facts.status().nodes().size(), "node"));
    return new DoctorReport(
        state,
        summary,
        checked,
        List.copyOf(all),
        ignored,
        whatIf,
        facts.status().backups(),
        sizes.map(SizeDiagnosis::estimates).orElse(List.of()),
        advice(facts, all, ignore),
        facts.status().protection().map(ClusterProtection::vms).orElse(List.of()));
  }

  /** The report if the local daemon did not provide the status. */
  public static DoctorReport withoutStatus(ApiError error) {
    DoctorFinding finding =
        ClusterDiagnosis.failed(DoctorCode.CLUSTER_NOT_CHECKED, "the cluster", error);
    return new DoctorReport(
        DoctorState.UNKNOWN,
        DoctorState.UNKNOWN + ": " + finding.text(),
        List.of(),
        List.of(finding),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /**
   * A host reports some problems to the leader too, but only if there is a leader and no older
   * daemon.
   */
  private static boolean isInStatus(DoctorFinding finding, ClusterStatus status) {
    return status.problems().stream()
        .anyMatch(
            p -> p.code().equals(Optional.of(finding.code())) && p.node().equals(finding.node()));
  }

  private static String counts(List<DoctorFinding> findings) {
    if (findings.isEmpty()) {
      return "no findings";
    }
    List<String> counts = new ArrayList<>();
    for (Grade grade : Grade.values()) {
      long count = findings.stream().filter(finding -> finding.severity() == grade).count();
      if (count > 0) {
        counts.add(
            switch (grade) {
              case CRITICAL -> count + " critical";
              case WARNING -> Phrases.counted(count, "warning");
              case NOT_CHECKED -> count + " not checked";
            });
      }
    }
    List<Code> codes = findings.stream().map(DoctorFinding::code).distinct().toList();
    return String.join(", ", counts) + " (" + Phrases.few(codes, MAX_CODES_IN_SUMMARY, ", ") + ")";
  }

  private static List<DoctorFinding> openVms(SizeDiagnosis known) {
    Definitions resolved =
        new TypedVms(known.managed().vms(), known.managed().volumes()).resolve(known.definitions());
    return OpenListeners.warnings(ConfiguredVm.all(resolved)).stream()
        .map(text ->
            DoctorFinding.warning(
                DoctorCode.VM_OPEN_TO_NETWORK, text, Fix.advice(OpenListeners.FIX)))
        .toList();
  }

  private static List<DoctorFinding> advice(
      DoctorFacts facts, List<DoctorFinding> findings, List<Code> ignore) {
    return ClusterDiagnosis.advice(facts)
        .filter(advice -> !ignore.contains(advice.code()))
        .filter(
            advice -> findings.stream().noneMatch(finding -> finding.code().equals(advice.code())))
        .toList();
  }
}
