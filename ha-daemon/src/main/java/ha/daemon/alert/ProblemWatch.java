package ha.daemon.alert;

import ha.api.Alert;
import ha.api.Mailbox;
import ha.api.StatusProblem;
import ha.model.MonoTime;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Which problems of the status one recipient is to be told, and which are over. What comes and goes
 * within {@link AlertDefinition#after} is neither. One thread.
 */
final class ProblemWatch {
  private static final Duration REMINDER = Duration.ofDays(1);

  /** While something is tried again its problem is not shown, and is not over either. */
  private static final Duration WHILE_AT_WORK = Duration.ofMinutes(2);

  /** What is wrong comes first in a sentence; causes and counts, which change, follow. */
  private static final Pattern CAUSES = Pattern.compile("[:;,] ");

  private final Map<String, MonoTime> appeared = new HashMap<>();
  private final Map<String, MonoTime> vanished = new HashMap<>();

  /** Somebody else watches from now on. */
  void forget() {
    appeared.clear();
    vanished.clear();
  }

  /**
   * What is to be said now.
   *
   * @param open what was told and is not over
   */
  List<Alert> news(
      AlertDefinition recipient, AlertView view, List<Alert> open, Supplier<Alert.Serial> ids) {
    Map<String, StatusProblem> present = new LinkedHashMap<>();
    view.problems().forEach(problem -> present.putIfAbsent(about(problem), problem));
    Map<String, Alert> told = new LinkedHashMap<>();
    open.forEach(alert -> told.put(alert.about(), alert));
    appeared.keySet().retainAll(present.keySet());
    vanished
        .keySet()
        .removeIf(about -> present.containsKey(about) || !told.containsKey(about) || !view.leads());

    List<Alert> news = new ArrayList<>();
    // Who does not lead knows too little to call anything over.
    for (Alert alert : view.leads() ? open : List.<Alert>of()) {
      if (!present.containsKey(alert.about())) {
        Duration gone = view.now().since(vanished.computeIfAbsent(alert.about(), _ -> view.now()));
        if (gone.compareTo(recipient.after()) >= 0
            && (view.settled() || gone.compareTo(WHILE_AT_WORK) >= 0)) {
          news.add(alert.ended(ids.get(), view.at()));
        }
      }
    }
    int room = Mailbox.MOST - open.size();
    for (Map.Entry<String, StatusProblem> entry : present.entrySet()) {
      StatusProblem problem = entry.getValue();
      Optional<Alert> last = Optional.ofNullable(told.get(entry.getKey()));
      Duration lasts = view.now().since(appeared.computeIfAbsent(entry.getKey(), _ -> view.now()));
      boolean due =
          lasts.compareTo(recipient.after()) >= 0 && recipient.kinds().contains(kind(problem));
      if (due && (last.isPresent() ? isNews(problem, last.get(), view.at()) : room-- > 0)) {
        Instant since = last.map(Alert::since).or(problem::since).orElse(view.at().minus(lasts));
        news.add(alert(problem, ids.get(), view.at(), since));
      }
    }
    return news;
  }

  private static boolean isNews(StatusProblem problem, Alert last, Instant at) {
    boolean worse = kind(problem) == AlertKind.ERROR && last.kind() == AlertKind.WARNING;
    return worse || last.at().plus(REMINDER).isBefore(at);
  }

  private static String about(StatusProblem problem) {
    return CAUSES.split(problem.text(), 2)[0]
        + problem.resource().map(resource -> " / " + resource.base()).orElse("")
        + problem.node().map(node -> " / " + node).orElse("");
  }

  private static AlertKind kind(StatusProblem problem) {
    return switch (problem.severity()) {
      case ERROR -> AlertKind.ERROR;
      case WARNING -> AlertKind.WARNING;
    };
  }

  private static Alert alert(StatusProblem problem, Alert.Serial id, Instant at, Instant since) {
    return new Alert(
        id,
        kind(problem),
        about(problem),
        false,
        at,
        since,
        problem.node(),
        problem.resource(),
        problem.text(),
        problem.next(),
        problem.remedy(),
        new TreeMap<>());
  }
}
