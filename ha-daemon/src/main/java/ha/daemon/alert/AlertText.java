package ha.daemon.alert;

import ha.api.Alert;
import ha.api.AlertMessage;
import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.definition.AlertKind;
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

/** Alerts in words for who is on call. */
record AlertText(String cluster, NodeName sender, ZoneId zone) {
  private static final int LONGEST_SUBJECT = 150;
  private static final int LONGEST_SENTENCE = 600;
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss z", Locale.ROOT);

  /** One message of several alerts, and how things stand now. */
  AlertMessage message(List<Alert> alerts, AlertView view) {
    Alert worst =
        alerts.stream()
            .min(Comparator.comparing(Alert::over).thenComparing(Alert::kind))
            .orElseThrow();
    String subject =
        cut(cluster + ": " + headline(worst), LONGEST_SUBJECT)
            + (alerts.size() > 1 ? " (and " + (alerts.size() - 1) + " more)" : "");
    String text = alerts.stream().map(this::paragraph).collect(Collectors.joining("\n"));
    return new AlertMessage(text + "\n" + now(view), subject, cluster, sender, false, alerts);
  }

  /** The shortest useful message for an alert, for a recipient that rejected the full one. */
  AlertMessage brief(Alert alert) {
    String subject = cut(cluster + ": " + headline(alert), LONGEST_SUBJECT);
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
            "",
            "",
            new TreeMap<>());
    return new AlertMessage(
        subject + "\n(shortened; see hactl status)",
        subject,
        cluster,
        sender,
        false,
        List.of(shortened));
  }

  /**
   * Says that it is a test. To an agent it looks like news of this node, which all of them tell.
   */
  AlertMessage test(Alert.Serial id, Instant at, String author) {
    String text = "test from " + sender + ", asked for by " + author + "; nothing has happened";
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
            text,
            "",
            "",
            new TreeMap<>(Map.of("desc", "member", "nodeid", "0", "test", "true")));
    return new AlertMessage(
        cluster + ": " + text, cluster + ": " + text, cluster, sender, true, List.of(alert));
  }

  private String paragraph(Alert alert) {
    StringBuilder text = new StringBuilder(cluster + ": " + headline(alert) + "\n");
    if (alert.over() && alert.since().isBefore(alert.at())) {
      text.append("  from " + moment(alert.since()) + " until " + moment(alert.at()) + "\n");
    } else {
      text.append((alert.ofProblem() ? "  since " : "  at ") + moment(alert.since()) + "\n");
    }
    if (!alert.next().isEmpty()) {
      text.append("  by itself: " + cut(alert.next(), LONGEST_SENTENCE) + "\n");
    }
    if (!alert.remedy().isEmpty()) {
      text.append("  to do: " + cut(alert.remedy(), LONGEST_SENTENCE) + "\n");
    }
    return text.toString();
  }

  /** The sentence, with what sort of news it is where it does not say so itself. */
  static String headline(Alert alert) {
    String sort = alert.over() ? "OVER" : alert.kind().name();
    return (alert.ofProblem() ? sort + ": " : "") + cut(alert.text(), LONGEST_SENTENCE);
  }

  private String now(AlertView view) {
    String told = "Told by " + sender + " at " + moment(view.at()) + ". ";
    if (!view.leads()) {
      return told
          + (view.leader().isEmpty() ? "It knows of no leader." : view.leader().get() + " leads.");
    }
    int count = view.problems().size();
    if (count > 0) {
      return told
          + "hactl status shows "
          + Phrases.counted(count, "problem")
          + " now; the first: "
          + cut(view.problems().getFirst().text(), LONGEST_SENTENCE);
    }
    return told + (view.settled() ? "Nothing is wrong now." : "The cluster is at work.");
  }

  private String moment(Instant instant) {
    return MOMENT.format(instant.atZone(zone));
  }

  /** In one line: agents say what they like. */
  private static String cut(String text, int longest) {
    String line = text.replaceAll("\\p{Cntrl}+", " ");
    return line.length() <= longest
        ? line
        : line.substring(0, line.offsetByCodePoints(longest + 1, -1)) + "…";
  }
}
