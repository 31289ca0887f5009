package ha.daemon.alert;

import ha.api.Alert;
import ha.api.Mailbox;
import ha.api.StatusProblem;
import ha.core.api.status.FailureProblems.ResourceDownAfterFailures;
import ha.model.MonoTime;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.message.Code;
import ha.model.message.Coded;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which problems of the status one recipient is notified of, and which are resolved. A
 * change counts only once it has lasted for {@link AlertDefinition#after}. Used by one thread.
 */
final class ProblemWatch {
  private static final Duration REMINDER = Duration.ofDays(1);

  /** The status hides a problem while the cluster retries, but it is not resolved then. */
  private static final Duration WHILE_AT_WORK = Duration.ofMinutes(2);

  /** By the identity of the problem. */
  private final Map<String, MonoTime> appeared = new HashMap<>();

  /** By the key of the open alert. */
  private final Map<String, MonoTime> vanished = new HashMap<>();

  /**
   * @param alerts to be delivered
   * @param adopted open alerts of an older version with the code of their problem; only stored
   */
  record Changes(List<Alert> alerts, List<Alert> adopted) {}

  /** Resets the timers when another node takes over. */
  void forget() {
    appeared.clear();
    vanished.clear();
  }

  /**
   * The changes that are due now.
   *
   * @param open the alerts of problems that were reported and are not resolved
   */
  Changes changes(
      AlertDefinition recipient, AlertView view, List<Alert> open, Supplier<Alert.Serial> ids) {
    Map<String, StatusProblem> present = new LinkedHashMap<>();
    view.problems().forEach(problem -> present.putIfAbsent(identity(problem), problem));
    appeared.keySet().retainAll(present.keySet());
    Map<String, Alert> reported = reported(present, open, view.leads());
    List<Alert> alerts = resolved(recipient, view, without(open, reported.values()), ids);
    List<Alert> adopted = new ArrayList<>();
    int room = Mailbox.MAX_ENTRIES - open.size();
    for (Map.Entry<String, StatusProblem> entry : present.entrySet()) {
      StatusProblem problem = entry.getValue();
      Duration lasts = view.now().since(appeared.computeIfAbsent(entry.getKey(), _ -> view.now()));
      if (lasts.compareTo(recipient.after()) < 0
          || !recipient.kinds().contains(Alert.kindOf(problem))) {
        continue;
      }
      Alert last = reported.get(entry.getKey());
      if (last == null) {
        if (room-- > 0) {
          Instant since = problem.since().orElse(view.at().minus(lasts));
          alerts.add(Alert.of(problem, ids.get(), entry.getKey(), view.at(), since));
        }
      } else if (isDueAgain(problem, last, view.at())) {
        alerts.add(Alert.of(problem, ids.get(), last.about(), view.at(), last.since()));
      } else if (last.code().isEmpty() && last.kind() == Alert.kindOf(problem)) {
        // The key stays, because recipients and older daemons know the alert by it.
        adopted.add(Alert.of(problem, last.id(), last.about(), last.at(), last.since()));
      }
    }
    return new Changes(alerts, adopted);
  }

  /** The open alert of each present problem that has one, by the identity of the problem. */
  private static Map<String, Alert> reported(
      Map<String, StatusProblem> present, List<Alert> open, boolean leads) {
    Map<String, Alert> reported = new HashMap<>();
    open.forEach(alert -> reported.putIfAbsent(identity(alert), alert));
    reported.keySet().retainAll(present.keySet());
    List<StatusProblem> unreported =
        present.values().stream()
            .filter(problem -> !reported.containsKey(identity(problem)))
            .toList();
    LegacyAlerts.match(unreported, without(open, reported.values()), leads)
        .forEach((problem, alert) -> reported.put(identity(problem), alert));
    return reported;
  }

  private static List<Alert> without(List<Alert> all, Collection<Alert> some) {
    Set<String> keys = some.stream().map(Alert::about).collect(Collectors.toSet());
    return all.stream().filter(alert -> !keys.contains(alert.about())).toList();
  }

  private List<Alert> resolved(
      AlertDefinition recipient, AlertView view, List<Alert> orphans, Supplier<Alert.Serial> ids) {
    // Only the leader knows enough to declare a problem resolved.
    List<Alert> candidates = view.leads() ? orphans : List.of();
    vanished.keySet().retainAll(candidates.stream().map(Alert::about).collect(Collectors.toSet()));
    List<Alert> resolved = new ArrayList<>();
    for (Alert alert : candidates) {
      Duration gone = view.now().since(vanished.computeIfAbsent(alert.about(), _ -> view.now()));
      if (gone.compareTo(recipient.after()) >= 0
          && (view.settled() || gone.compareTo(WHILE_AT_WORK) >= 0)) {
        resolved.add(alert.ended(ids.get(), view.at()));
      }
    }
    return resolved;
  }

  private static boolean isDueAgain(StatusProblem problem, Alert last, Instant at) {
    boolean worse = Alert.kindOf(problem) == AlertKind.ERROR && last.kind() == AlertKind.WARNING;
    boolean nowNeedsAction =
        problem.requiresAction() && last.needsAction().equals(Optional.of(false));
    return worse || nowNeedsAction || last.at().plus(REMINDER).isBefore(at);
  }

  private static String identity(StatusProblem problem) {
    return identity(problem.code(), problem.resource(), problem.node(), problem.subject());
  }

  /** An older daemon that passes an alert on removes its code, but keeps its key. */
  private static String identity(Alert alert) {
    return alert.code().isEmpty()
        ? alert.about()
        : identity(alert.code(), alert.resource(), alert.node(), alert.subject());
  }

  private static String identity(
      Optional<Code> code,
      Optional<ResourceId> resource,
      Optional<NodeName> node,
      Optional<String> subject) {
    // This problem names a node only while it is the only online node that the resource failed on.
    boolean anyNode = code.equals(Optional.of(Coded.of(ResourceDownAfterFailures.class)));
    return String.join(
        "/",
        code.map(Code::value).orElse(""),
        resource.map(ResourceId::base).orElse(""),
        node.filter(_ -> !anyNode).map(NodeName::value).orElse(""),
        subject.orElse(""));
  }
}
