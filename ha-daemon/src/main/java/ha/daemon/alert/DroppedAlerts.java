package ha.daemon.alert;

import ha.api.Alert;
import ha.api.Mailbox;
import ha.api.Mailboxes;
import ha.api.StatusProblem;
import ha.model.Durations;
import ha.model.definition.AlertDefinition;
import ha.model.definition.AlertKind;
import ha.model.plan.Problem.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All the ways in which a pending alert is dropped. Each such alert is logged and counted, and the
 * recipient gets a notice.
 */
final class DroppedAlerts {
  private static final Logger LOG = LoggerFactory.getLogger("had");
  private static final String NOTICE = "dropped alerts";
  private static final String OVERFLOW = "more than " + Mailbox.MAX_ENTRIES + " alerts are pending";

  private final String name;
  private final AlertDefinition definition;
  private final AlertStore store;

  /** The drop counts already announced. Used only by the thread that calls {@link #announce}. */
  private long announcedShared;

  private long announcedOwn;

  DroppedAlerts(String name, AlertDefinition definition, AlertStore store) {
    this.name = name;
    this.definition = definition;
    this.store = store;
    this.announcedShared = store.shared().of(name).dropped();
    this.announcedOwn = store.own().of(name).dropped();
  }

  /** Adds alerts to a mailbox, which may overflow. */
  static Mailbox add(String name, Mailbox box, List<Alert> alerts) {
    return logMissing(name, box, alerts, box.with(alerts), OVERFLOW);
  }

  /** Adds the latest alert about a problem to a mailbox, which may overflow. */
  static Mailbox say(String name, Mailbox box, Alert alert) {
    return logMissing(name, box, List.of(alert), box.saying(alert), OVERFLOW);
  }

  private static Mailbox logMissing(
      String name, Mailbox box, List<Alert> added, Mailbox result, String why) {
    if (result.dropped() > box.dropped()) {
      Set<Alert> kept = Set.copyOf(result.pending());
      Stream.concat(box.pending().stream(), added.stream())
          .filter(alert -> !kept.contains(alert))
          .forEach(alert -> log(name, alert, why));
    }
    return result;
  }

  /** Removes the mailboxes of recipients that are no longer configured. */
  static Mailboxes keepOnly(Set<String> names, Mailboxes boxes) {
    boxes
        .byName()
        .forEach((name, box) -> {
          if (!names.contains(name)) {
            box.pending().forEach(alert -> log(name, alert, "the recipient was removed"));
          }
        });
    return boxes.only(names);
  }

  static boolean isExpired(AlertDefinition recipient, Alert alert, Instant now) {
    return alert.at().plus(recipient.giveUp()).isBefore(now);
  }

  /**
   * Drops the alerts that are older than {@code retry-for}. A notice stays until it is delivered.
   */
  void expire(Instant now) {
    Predicate<Alert> expired = alert -> !isNotice(alert) && isExpired(definition, alert, now);
    String why = "not delivered within " + Durations.text(definition.giveUp());
    store.change(boxes -> boxes.with(name, box -> drop(box, expired, why)));
  }

  /** Drops an alert that the recipient rejects. A rejected notice must not cause the next one. */
  Mailbox rejected(Mailbox box, Alert alert, String why) {
    return isNotice(alert)
        ? box.delivered(List.of(alert))
        : drop(box, alert::equals, "the recipient accepts other alerts, but " + why);
  }

  private Mailbox drop(Mailbox box, Predicate<Alert> which, String why) {
    return logMissing(name, box, List.of(), box.givenUp(which), why);
  }

  private static void log(String name, Alert alert, String why) {
    LOG.warn(
        "alert recipient {}: dropped {} from {}: {}",
        name,
        AlertText.forLog(alert),
        alert.at(),
        why);
  }

  /**
   * Queues a notice if alerts were dropped since the last one, as soon as there is room and no
   * other notice is pending.
   *
   * @param forAll this node sends for the cluster
   */
  void announce(boolean forAll, AlertView view, Supplier<Alert.Serial> ids) {
    Mailbox shared = store.shared().of(name);
    Mailbox own = store.own().of(name);
    if (!forAll && view.leader().isPresent()) {
      announcedShared = shared.dropped(); // The leader announces these.
    }
    boolean due = (forAll && shared.dropped() > announcedShared) || own.dropped() > announcedOwn;
    List<Alert> pending = (forAll ? shared : own).pending();
    if (!due
        || pending.size() >= Mailbox.MAX_ENTRIES
        || pending.stream().anyMatch(DroppedAlerts::isNotice)) {
      return;
    }
    List<Alert> notice =
        Stream.of(AlertKind.WARNING, AlertKind.ERROR)
            .filter(definition.kinds()::contains)
            .limit(1)
            .map(kind -> notice(kind, shared.dropped() + own.dropped(), view, ids.get()))
            .toList();
    UnaryOperator<Mailboxes> queue = boxes -> boxes.with(name, box -> add(name, box, notice));
    if (forAll) {
      store.changeShared(queue);
      announcedShared = store.shared().of(name).dropped();
    } else {
      store.changeOwn(queue);
    }
    announcedOwn = store.own().of(name).dropped();
  }

  private Alert notice(AlertKind kind, long total, AlertView view, Alert.Serial id) {
    Severity severity = kind == AlertKind.ERROR ? Severity.ERROR : Severity.WARNING;
    StatusProblem problem =
        StatusProblem.of(severity, new AlertEvents.AlertsDropped(name, total, view.self()));
    return Alert.of(problem, id, NOTICE, view.at(), view.at());
  }

  private static boolean isNotice(Alert alert) {
    return alert.about().equals(NOTICE);
  }
}
