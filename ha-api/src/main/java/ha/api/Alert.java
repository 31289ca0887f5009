package ha.api;

import ha.model.FixedMap;
import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.AlertKind;
import ha.model.message.Code;
import ha.model.message.Fix;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One notification. The components from {@code code} on are absent or empty if an older daemon
 * created, stored or relayed it.
 *
 * @param id the same on every node and in every delivery attempt
 * @param about an opaque key that is the same for the start and the end of a problem
 * @param over whether this reports the end of a problem
 * @param at when the alert was created (UTC)
 * @param since when the problem began (UTC)
 * @param text one sentence
 * @param next what the cluster does automatically, or empty
 * @param remedy the text of {@code fixes}
 * @param details variables for alert agents, named as Pacemaker's are after {@code CRM_alert_}
 * @param subject distinguishes problems with the same code, node and resource
 * @param needsAction whether an administrator must act
 */
public record Alert(
    Serial id,
    AlertKind kind,
    String about,
    boolean over,
    Instant at,
    Instant since,
    Optional<NodeName> node,
    Optional<ResourceId> resource,
    String text,
    String next,
    String remedy,
    SortedMap<String, String> details,
    Optional<Code> code,
    SortedMap<String, String> fields,
    List<Fix> fixes,
    Optional<String> subject,
    Optional<Boolean> needsAction) {
  public Alert {
    details = FixedMap.copyOf(details);
    fields = FixedMap.copyOf(fields);
    fixes = List.copyOf(fixes);
  }

  /** An alert without advice, which requires no action. */
  public Alert(
      Serial id,
      AlertKind kind,
      String about,
      boolean over,
      Instant at,
      Instant since,
      Optional<NodeName> node,
      Optional<ResourceId> resource,
      String text,
      SortedMap<String, String> details,
      Optional<Code> code,
      SortedMap<String, String> fields) {
    this(
        id,
        kind,
        about,
        over,
        at,
        since,
        node,
        resource,
        text,
        "",
        "",
        details,
        code,
        fields,
        List.of(),
        Optional.empty(),
        Optional.of(false));
  }

  /** The alert for a problem. */
  public static Alert of(
      StatusProblem problem, Serial id, String about, Instant at, Instant since) {
    return new Alert(
        id,
        kindOf(problem),
        about,
        false,
        at,
        since,
        problem.node(),
        problem.resource(),
        problem.text(),
        problem.next(),
        problem.remedy(),
        new TreeMap<>(),
        problem.code(),
        problem.fields(),
        problem.fixes(),
        problem.subject(),
        Optional.of(problem.requiresAction()));
  }

  public static AlertKind kindOf(StatusProblem problem) {
    return switch (problem.severity()) {
      case ERROR -> AlertKind.ERROR;
      case WARNING -> AlertKind.WARNING;
    };
  }

  /** Whether this reports a problem that lasts, and not an event. */
  public boolean ofProblem() {
    return kind == AlertKind.ERROR || kind == AlertKind.WARNING;
  }

  /** False also if that is unknown. */
  public boolean requiresAction() {
    return needsAction.orElse(false);
  }

  public Alert withAdvice(String automatic, List<Fix> manual, boolean mustAct) {
    return new Alert(
        id,
        kind,
        about,
        over,
        at,
        since,
        node,
        resource,
        text,
        automatic,
        Fix.text(manual),
        details,
        code,
        fields,
        manual,
        subject,
        Optional.of(mustAct));
  }

  /** The alert that reports the end of this problem. */
  public Alert ended(Serial other, Instant when) {
    return new Alert(
        other,
        kind,
        about,
        true,
        when,
        since,
        node,
        resource,
        text,
        "",
        "",
        details,
        code,
        fields,
        List.of(),
        subject,
        Optional.of(false));
  }

  /**
   * Identifies an alert.
   *
   * @param source a term of the replicated log, or an incarnation of a daemon
   * @param number increases with each alert of that source
   */
  public record Serial(String source, long number) {}
}
