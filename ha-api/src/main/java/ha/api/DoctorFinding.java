package ha.api;

import ha.model.NodeName;
import ha.model.message.Code;
import ha.model.message.Coded;
import ha.model.message.Fix;
import java.util.List;
import java.util.Optional;

/**
 * One result of {@code hactl doctor}: a problem, or a check that could not be run.
 *
 * @param node absent if the finding is about the cluster or its configuration
 * @param fixes alternatives, the best one first; never empty
 */
public record DoctorFinding(
    Grade severity, Code code, Optional<NodeName> node, String text, List<Fix> fixes) {
  public DoctorFinding {
    fixes = fixes.stream().filter(fix -> !fix.text().isEmpty()).toList();
    if (fixes.isEmpty()) {
      fixes = List.of(Fix.hactl("explain", "--code", code));
    }
  }

  /** The most serious first. */
  public enum Grade {
    CRITICAL,
    WARNING,
    NOT_CHECKED
  }

  public static DoctorFinding of(Grade severity, Coded code, String text, Fix... fixes) {
    return new DoctorFinding(severity, code.code(), Optional.empty(), text, List.of(fixes));
  }

  public static DoctorFinding warning(Coded code, String text, Fix... fixes) {
    return of(Grade.WARNING, code, text, fixes);
  }

  public static DoctorFinding notChecked(Coded code, String text, Fix... fixes) {
    return of(Grade.NOT_CHECKED, code, text, fixes);
  }

  public static DoctorFinding advice(VerdictReason reason) {
    return new DoctorFinding(
        Grade.WARNING, reason.code(), reason.node(), reason.text(), reason.fixes());
  }

  /** The same finding for one node. */
  public DoctorFinding on(NodeName name) {
    return new DoctorFinding(severity, code, Optional.of(name), text, fixes);
  }
}
