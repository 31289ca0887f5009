package ha.core.api.status;

import ha.api.StatusProblem;
import ha.core.api.view.ApiView;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.Sha256;
import ha.model.definition.AlertDefinition;
import ha.model.json.Json;
import ha.model.ledger.LastingAttributes;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import ha.model.plan.Problem;
import java.time.Duration;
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

  /** A delivery that lies further in the future was recorded with a wrong clock. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

  /** Delivery to a recipient fails from these nodes. */
  public record AlertRecipientFailing(String recipient, List<NodeName> nodes, String cause)
      implements ProblemKind {
    @Override
    public Message message() {
      return Message.of(
              "alerts to %s cannot be delivered: %s (delivery was attempted from %s)"
                  .formatted(recipient, cause, Phrases.list(nodes)))
          .next("delivery of the pending alerts is retried")
          .fixes(Fix.hactl("alerts", "test", recipient).after("fix the cause, then run"))
          .subject(recipient);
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

  /** The persistent attribute with a node's latest delivery to a recipient. */
  public static String deliveryAttribute(String recipient) {
    return LastingAttributes.named("#alert-delivered/" + recipient);
  }

  /** The value of the {@link #deliveryAttribute}. */
  public static String writeDelivery(Instant at, AlertDefinition recipient) {
    return write(at, digest(recipient));
  }

  /**
   * The latest delivery or test that a recipient of problems has accepted with its current
   * settings. A node records at most one delivery per hour and recipient.
   */
  public static Optional<Instant> lastDelivery(ApiView view) {
    return view.definitions().stream()
        .flatMap(definitions -> definitions.alerts().entrySet().stream())
        .filter(recipient -> recipient.getValue().receivesProblems())
        .flatMap(recipient ->
            reported(view, deliveryAttribute(recipient.getKey())).values().stream()
                .map(value -> value.split(" ", 2))
                .filter(parts -> parts[1].equals(digest(recipient.getValue()))))
        .map(parts -> Instant.ofEpochSecond(Long.parseLong(parts[0])))
        .filter(at -> at.isBefore(view.at().plus(MAX_CLOCK_SKEW)))
        .max(Comparator.naturalOrder());
  }

  private static String digest(AlertDefinition recipient) {
    return Sha256.hex(Json.text(recipient)).substring(0, 8);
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
        .forEach(name -> all.put(name, List.copyOf(reported(situation, attribute(name)).keySet())));
    return all;
  }

  static List<StatusProblem> problems(ApiView situation) {
    return recipients(situation).stream()
        .flatMap(name -> problem(name, reported(situation, attribute(name))).stream())
        .toList();
  }

  private static Set<String> recipients(ApiView situation) {
    return situation.definitions().map(d -> d.alerts().keySet()).orElse(Set.of());
  }

  private static SortedMap<NodeName, String> reported(ApiView situation, String attribute) {
    // Local attributes reach the cluster state only while there is a leader.
    var known = new TreeMap<>(situation.record().attributes());
    known.put(situation.self(), situation.own().attributes());
    SortedMap<NodeName, String> said = new TreeMap<>();
    known.forEach((node, attributes) ->
        Optional.ofNullable(attributes.get(attribute))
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
