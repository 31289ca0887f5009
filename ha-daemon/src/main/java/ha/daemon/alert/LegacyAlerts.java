package ha.daemon.alert;

import ha.api.Alert;
import ha.api.Mailbox;
import ha.api.StatusProblem;
import ha.model.ResourceId;
import ha.model.definition.AlertKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the problems that belong to open alerts of older versions. Those alerts have no code, and
 * their key is an excerpt of the old message text.
 */
final class LegacyAlerts {
  private LegacyAlerts() {}

  /**
   * Pairs each problem with at most one alert that has the same severity, node and resource.
   *
   * @param problems the problems that have no open alert yet
   * @param alerts the open alerts that belong to no problem yet
   */
  static Map<StatusProblem, Alert> match(
      List<StatusProblem> problems, Collection<Alert> alerts, boolean leads) {
    List<Alert> free = new ArrayList<>(alerts);
    free.removeIf(alert -> alert.code().isPresent());
    // A duplicate alert is better than mistaking the loss of quorum for an older error.
    free.removeIf(alert -> !leads && alert.kind() == AlertKind.ERROR && alert.resource().isEmpty());
    Map<StatusProblem, Alert> pairs = new LinkedHashMap<>();
    for (StatusProblem problem : problems) {
      free.stream()
          .filter(alert -> fits(alert, problem))
          .findFirst()
          .ifPresent(alert -> {
            free.remove(alert);
            pairs.put(problem, alert);
          });
    }
    return pairs;
  }

  /** Replaces an open alert without queuing it for delivery. */
  static Mailbox stored(Mailbox box, Alert adopted) {
    return new Mailbox(box.pending(), box.done(), box.saying(adopted).told(), box.dropped());
  }

  private static boolean fits(Alert alert, StatusProblem problem) {
    return alert.kind() == Alert.kindOf(problem)
        && alert.node().equals(problem.node())
        && alert.resource().map(ResourceId::base).equals(problem.resource().map(ResourceId::base));
  }
}
