package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.message.Fix;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Alert recipients that cannot be reached. Each node publishes its own failures as attributes with
 * the start time, a space and the cause.
 */
public final class AlertFailures {
  private static final String ATTRIBUTE = "#alert/";

  /** Delivery to a recipient fails from these nodes. */
  public record AlertRecipientFailing(String recipient, List<NodeName> nodes, String cause)
      implements ProblemKind {
    @Override
    public String text() {
      return "alerts to %s cannot be delivered: %s (delivery was attempted from %s)"
          .formatted(recipient, cause, Phrases.list(nodes));
    }

    @Override
    public String next() {
      return "delivery of the pending alerts is retried";
    }

    @Override
    public List<Fix> fixes() {
      return List.of(Fix.hactl("alerts", "test", recipient).after("fix the cause, then run"));
    }

    @Override
    public String subject() {
      return recipient;
    }
  }

  private AlertFailures() {}

  /** The attribute that is set while a recipient fails. */
  public static String attribute(String recipient) {
    return ATTRIBUTE + recipient;
  }

  /** The value of the attribute. */
  public static String write(Instant since, String why) {
    return since.getEpochSecond() + " " + why;
  }

  /** Whether the problem is that this recipient fails. */
  public static boolean isOf(String recipient, StatusProblem problem) {
    return problem.is(AlertRecipientFailing.class)
        && problem.subject().equals(Optional.of(recipient));
  }

  /** For each recipient, the nodes that cannot reach it. */
  static SortedMap<String, List<NodeName>> nodes(ApiView situation) {
    SortedMap<String, List<NodeName>> all = new TreeMap<>();
    recipients(situation)
        .forEach(name -> all.put(name, List.copyOf(said(situation, name).keySet())));
    return all;
  }

  static List<StatusProblem> problems(ApiView situation) {
    return recipients(situation).stream()
        .flatMap(name -> problem(name, said(situation, name)).stream())
        .toList();
  }

  private static Set<String> recipients(ApiView situation) {
    return situation.definitions().map(d -> d.alerts().keySet()).orElse(Set.of());
  }

  private static SortedMap<NodeName, String> said(ApiView situation, String recipient) {
    // Local attributes reach the cluster state only while there is a leader.
    var known = new TreeMap<>(situation.record().attributes());
    known.put(situation.self(), situation.own().attributes());
    SortedMap<NodeName, String> said = new TreeMap<>();
    known.forEach((node, attributes) ->
        Optional.ofNullable(attributes.get(attribute(recipient)))
            .filter(value -> value.matches("(?s)[0-9]{1,12} .*"))
            .ifPresent(value -> said.put(node, value)));
    return said;
  }

  private static Optional<StatusProblem> problem(String name, SortedMap<NodeName, String> said) {
    return said.values().stream()
        .min(Comparator.naturalOrder())
        .map(first -> first.split(" ", 2))
        .map(first ->
            StatusProblem.of(
                    Problem.Severity.WARNING,
                    new AlertRecipientFailing(name, List.copyOf(said.keySet()), first[1]))
                .withTimes(
                    Optional.of(Instant.ofEpochSecond(Long.parseLong(first[0]))),
                    Optional.empty()));
  }
}
