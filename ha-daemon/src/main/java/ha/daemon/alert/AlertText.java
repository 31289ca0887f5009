package ha.daemon.alert;

import ha.api.Alert;
import ha.api.AlertMessage;
import ha.api.ClusterStatus.DownService;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.AlertKind;
import ha.model.message.Described;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Produces the messages that people read. */
record AlertText(String cluster, NodeName sender, ZoneId zone) {
  private static final int LONGEST_SUBJECT = 150;
  private static final int LONGEST_SENTENCE = 600;
  private static final int MAX_NAMES = 3;
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ROOT);

  /** One message with several alerts. It starts with the services that are down now. */
  AlertMessage message(List<Alert> alerts, AlertView view) {
    Alert worst =
        alerts.stream()
            .min(Comparator.comparing(Alert::over).thenComparing(Alert::kind))
            .orElseThrow();
    String subject =
        subject(worst, view) + (alerts.size() > 1 ? " (and " + (alerts.size() - 1) + " more)" : "");
    String lead = view.down().isEmpty() ? "" : cluster + ": " + outage(view.down()) + "\n\n";
    String text = alerts.stream().map(this::paragraph).collect(Collectors.joining("\n"));
    return new AlertMessage(
        lead + text + "\n" + footer(view), subject, cluster, sender, false, alerts, view.down());
  }

  /** The shortest useful message for an alert, for a recipient that rejected the full one. */
  AlertMessage brief(Alert alert, AlertView view) {
    String subject = subject(alert, view);
    Alert shortened =
        new Alert(
                alert.id(),
                alert.kind(),
                alert.about(),
                alert.over(),
                alert.at(),
                alert.since(),
                alert.node(),
                alert.resource(),
                cut(alert.text(), LONGEST_SUBJECT),
                new TreeMap<>(),
                alert.code(),
                new TreeMap<>())
            .withAdvice("", List.of(), alert.requiresAction());
    return new AlertMessage(
        subject + "\n(shortened; see hactl status)",
        subject,
        cluster,
        sender,
        false,
        List.of(shortened),
        List.of());
  }

  /** To an agent, a test looks like a node alert, because every agent forwards those. */
  AlertMessage test(Alert.Serial id, Instant at, String author) {
    Described test = new AlertEvents.AlertTestRequested(sender, author);
    Alert alert =
        new Alert(
            id,
            AlertKind.NODE,
            "test",
            true,
            at,
            at,
            Optional.of(sender),
            Optional.empty(),
            test.text(),
            new TreeMap<>(Map.of("desc", "member", "nodeid", "0", "test", "true")),
            Optional.of(test.code()),
            test.fields());
    String text = cluster + ": " + test.text();
    return new AlertMessage(text, text, cluster, sender, true, List.of(alert), List.of());
  }

  private String subject(Alert alert, AlertView view) {
    String lead = view.down().isEmpty() ? "" : outage(view.down()) + " ";
    return cut(cluster + ": " + lead + headline(alert), LONGEST_SUBJECT);
  }

  /** One sentence about the services that are down. Those that need an administrator come first. */
  private static String outage(List<DownService> down) {
    return Stream.of(
            areDown(down, true, "and needs an administrator", "and need an administrator"),
            areDown(
                down, false, "and is recovering automatically", "and are recovering automatically"))
        .flatMap(Optional::stream)
        .collect(Collectors.joining("; ", "", "."));
  }

  private static Optional<String> areDown(
      List<DownService> down, boolean needsAction, String one, String several) {
    List<String> names =
        down.stream()
            .filter(d -> d.needsAction() == needsAction)
            .map(d -> d.service().value())
            .toList();
    if (names.size() <= 1) {
      return names.stream().findFirst().map(name -> name + " is down " + one);
    }
    String who =
        names.size() <= MAX_NAMES ? Phrases.all(names) : Phrases.few(names, MAX_NAMES, ", ");
    return Optional.of(who + " are down " + several);
  }

  /** For programs: the names of the services, separated by commas. */
  static String names(List<DownService> down) {
    return down.stream().map(d -> d.service().value()).collect(Collectors.joining(","));
  }

  private String paragraph(Alert alert) {
    StringBuilder text = new StringBuilder(cluster + ": " + headline(alert) + "\n");
    if (alert.over() && alert.since().isBefore(alert.at())) {
      text.append("  from " + moment(alert.since()) + " until " + moment(alert.at()) + "\n");
    } else {
      text.append((alert.ofProblem() ? "  since " : "  at ") + moment(alert.since()) + "\n");
    }
    String remedy = cut(alert.remedy(), LONGEST_SENTENCE);
    if (alert.requiresAction()) {
      text.append("  action required: " + (remedy.isEmpty() ? "see hactl status" : remedy) + "\n");
    }
    if (!alert.next().isEmpty()) {
      text.append("  next: " + cut(alert.next(), LONGEST_SENTENCE) + "\n");
    }
    if (!alert.requiresAction() && !remedy.isEmpty()) {
      text.append("  suggestion: " + remedy + "\n");
    }
    alert
        .code()
        .ifPresent(code -> text.append("  code: " + cut(code.value(), LONGEST_SUBJECT) + "\n"));
    return text.toString();
  }

  /** The text of the alert; for a problem, with its severity or with RESOLVED. */
  static String headline(Alert alert) {
    String sort = alert.over() ? "RESOLVED" : alert.kind().name();
    return (alert.ofProblem() ? sort + ": " : "") + cut(alert.text(), LONGEST_SENTENCE);
  }

  /** For recipients that track each alert separately: only an error starts with the outage. */
  static String summary(Alert alert, List<DownService> down) {
    boolean leads = alert.kind() == AlertKind.ERROR && !alert.over() && !down.isEmpty();
    return (leads ? outage(down) + " " : "") + headline(alert);
  }

  static String forLog(Alert alert) {
    return "'"
        + headline(alert)
        + "'"
        + alert.code().map(code -> " [" + cut(code.value(), LONGEST_SUBJECT) + "]").orElse("")
        + (alert.requiresAction() ? " (action required)" : "");
  }

  private String footer(AlertView view) {
    String sent = "Sent by " + sender + " at " + moment(view.at()) + ". ";
    if (!view.leads()) {
      return sent
          + view.leader()
              .map(leader -> "The leader is " + leader + ".")
              .orElse(
                  "This node has no leader, so it does not know which resources run on unreachable"
                      + " nodes.");
    }
    int count = view.problems().size();
    if (count > 0) {
      return sent
          + "hactl status currently shows "
          + Phrases.counted(count, "problem")
          + (count > 1 ? ", including: " : ": ")
          + cut(view.problems().getFirst().text(), LONGEST_SENTENCE);
    }
    return sent
        + (view.settled() && view.down().isEmpty()
            ? "The cluster is healthy now."
            : "Cluster actions are in progress.");
  }

  private String moment(Instant instant) {
    return MOMENT.format(instant.atZone(zone));
  }

  /** Limits the text to one line, because the output of an agent can be anything. */
  private static String cut(String text, int longest) {
    String line = text.replaceAll("\\p{Cntrl}+", " ");
    return line.length() <= longest
        ? line
        : line.substring(0, line.offsetByCodePoints(longest + 1, -1)) + "…";
  }
}
