package ha.daemon.api.status;
import ha.daemon.api.view.ApiView;

import ha.api.StatusProblem;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.plan.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Recipients of alerts that cannot be reached. Each node tells its own failures by attributes:
 * since when, a space, and why.
 */
public final class AlertFailures {
  private static final String ATTRIBUTE = "#alert/";

  private AlertFailures() {}

  /** The attribute that is set while a recipient fails. */
  public static String attribute(String recipient) {
    return ATTRIBUTE + recipient;
  }

  /** Its value. */
  public static String write(Instant since, String why) {
    return since.getEpochSecond() + " " + why;
  }

  /** Whether the problem is that this recipient fails. */
  public static boolean isOf(String recipient, StatusProblem problem) {
    return problem.text().startsWith(begin(recipient));
  }

  private static String begin(String recipient) {
    return "alert " + recipient + " cannot be delivered: ";
  }

  /** Of each recipient the nodes that fail to reach it. */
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
    // What is said here is on record only while somebody leads.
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
    String nodes = Phrases.list(said.keySet());
    return said.values().stream()
        .min(Comparator.naturalOrder())
        .map(first -> first.split(" ", 2))
        .map(first ->
            new StatusProblem(
                Problem.Severity.WARNING,
                Optional.empty(),
                Optional.empty(),
                begin(name) + first[1] + " (from " + nodes + ")",
                Optional.of(Instant.ofEpochSecond(Long.parseLong(first[0]))),
                "what waits is tried again and again",
                Optional.empty(),
                "mend the cause, then: hactl alerts test " + name));
  }
}
