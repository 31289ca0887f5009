package ha.daemon.alert;

import ha.api.Alert;
import ha.core.controller.event.CoreEffect;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.definition.AlertKind;
import ha.model.event.GuestEvents;
import ha.model.event.NodeEvents;
import ha.model.event.ResourceEvents;
import ha.model.key.Spelling;
import ha.model.ledger.HistoryEvent;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.Position;
import ha.model.message.Code;
import ha.model.message.Described;
import ha.model.message.Fix;
import ha.model.outage.Outage;
import ha.model.snapshot.OcfExitCode;
import ha.model.snapshot.OperationRecord;
import ha.model.snapshot.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates the alerts for a log entry, identically on every node, or for an operation result. */
final class EventAlerts {
  /** The range of alert numbers for one entry. Older daemons must arrive at the same numbers. */
  private static final int PER_ENTRY = 100;

  /** Further outages that end with one entry share an alert, so they cannot flood a recipient. */
  private static final int MAX_OUTAGES = 5;

  private final CoreEffect.AlertEntry told;
  private final List<Alert> alerts = new ArrayList<>();

  private EventAlerts(CoreEffect.AlertEntry told) {
    this.told = told;
  }

  static List<Alert> of(CoreEffect.AlertEntry told) {
    EventAlerts found = new EventAlerts(told);
    told.after().nodes().forEach(found::standing);
    switch (told.entry()) {
      case LedgerEntry.FenceConfirmed e -> found.fenced(e.node());
      case LedgerEntry.FenceFailed e -> found.notFenced(e.node());
      case LedgerEntry.OperationFailed e -> found.failed(e);
      case LedgerEntry.AttributeChanged e -> found.changed(e);
      case LedgerEntry.Noted e -> e.node().ifPresent(found::notMigrated);
      case LedgerEntry _ -> {}
    }
    found.endedOutages();
    return found.alerts;
  }

  /** Empty for a canceled operation and for a probe with the expected result. */
  static Optional<Alert> of(OperationRecord result, NodeName node, Alert.Serial id, Instant at) {
    int expected =
        result.expectedExitCode() < 0 ? OcfExitCode.NOT_RUNNING : result.expectedExitCode();
    boolean done = result.status() == OperationRecord.Status.DONE;
    boolean probe = result.operation().equals("monitor") && result.interval().isZero();
    if (result.status() == OperationRecord.Status.CANCELLED
        || (probe && done && result.exitCode() == expected)) {
      return Optional.empty();
    }
    SortedMap<String, String> details =
        OperationVariables.of(result.key(), result.status(), result.exitCode(), expected);
    result
        .timing()
        .executionTime()
        .ifPresent(took -> details.put("exec_time", Long.toString(took.toMillis())));
    String name = result.resource().base();
    Described event =
        new AlertEvents.OperationCompleted(
            result.resource(),
            node,
            result.operation(),
            details.getOrDefault("desc", ""),
            result.exitReason());
    return Optional.of(
        new Alert(
            id,
            AlertKind.RESOURCE,
            "resource " + name,
            false,
            at,
            at,
            Optional.of(node),
            Optional.of(result.resource()),
            event.text(),
            details,
            Optional.of(event.code()),
            event.fields()));
  }

  private void standing(NodeName node, NodeFact now) {
    NodeFact was = told.before().node(node);
    boolean wasMember = was.standing() == Standing.MEMBER;
    if (now.standing() == Standing.MEMBER) {
      if (!wasMember || !was.incarnation().equals(now.incarnation())) {
        Instant since = wasMember || was.standing() == Standing.UNSEEN ? now.since() : was.since();
        Described joined = new NodeEvents.NodeJoined(node);
        alerts.add(
            new Alert(
                id(),
                AlertKind.NODE,
                "node " + node,
                true,
                told.entry().at(),
                since,
                Optional.of(node),
                Optional.empty(),
                joined.text(),
                state(node, "member"),
                Optional.of(joined.code()),
                joined.fields()));
      }
    } else if (wasMember && now.standing() == Standing.LEFT) {
      Event left = Event.of(new NodeEvents.NodeLeft(node));
      Event planned =
          new Event(
              left.text() + " (planned: its daemon was stopped, for example for an upgrade)",
              left.code(),
              left.fields());
      alerts.add(
          alert(AlertKind.NODE, node, planned, state(node, "lost"))
              .withAdvice("the node rejoins when its daemon starts", List.of(), false));
    } else if (wasMember) {
      Event lost =
          recorded(NodeEvents.NodeLost.class, node)
              .orElse(Event.of(new AlertEvents.MembershipEnded(node)));
      alerts.add(
          alert(AlertKind.NODE, node, lost, state(node, "lost"))
              .withAdvice(
                  now.standing() == Standing.FENCED
                      ? ""
                      : "its resources fail over as soon as the node is confirmed to be powered"
                          + " off",
                  List.of(
                      Fix.hactl("why-rebooted", node).after("when the node is online again, run")),
                  false));
    }
  }

  /** Nodes have no numeric IDs, so their alphabetical position is used. */
  private SortedMap<String, String> state(NodeName node, String state) {
    int number = told.definitions().nodes().headMap(node).size() + 1;
    return new TreeMap<>(Map.of("desc", state, "nodeid", Integer.toString(number)));
  }

  private void notMigrated(NodeName node) {
    recorded(GuestEvents.VmsNotMigrated.class, node)
        .ifPresent(event ->
            alerts.add(
                alert(AlertKind.FAILURE, node, event, new TreeMap<>())
                    .withAdvice(
                        "the VMs start when "
                            + node
                            + " is online again, because only it has their current data",
                        List.of(Fix.advice("make sure that " + node + " boots again")),
                        true)));
  }

  private void fenced(NodeName node) {
    Event event = recorded(NodeEvents.FenceConfirmed.class, node).orElseGet(this::latest);
    alerts.add(
        alert(AlertKind.FENCING, node, event, fencing(node, true, event))
            .withAdvice("its resources start on other nodes where possible", List.of(), false));
  }

  /** Only the first attempt. If fencing keeps failing, that is a problem of the status. */
  private void notFenced(NodeName node) {
    if (told.after().fences().getLast().attempts() == 1) {
      Event event = recorded(NodeEvents.FenceFailed.class, node).orElseGet(this::latest);
      alerts.add(
          alert(AlertKind.FENCING, node, event, fencing(node, false, event))
              .withAdvice(
                  "fencing is retried, but no resource fails over until "
                      + node
                      + " is confirmed off",
                  List.of(
                      Fix.hactl("status").after("check the node and its fence device, then run")),
                  true));
    }
  }

  private static SortedMap<String, String> fencing(NodeName node, boolean off, Event event) {
    String desc =
        "Operation fence of %s: %s (%s)".formatted(node, off ? "OK" : "error", event.text());
    return new TreeMap<>(Map.of("task", "st_notify_fence", "rc", off ? "0" : "1", "desc", desc));
  }

  private void failed(LedgerEntry.OperationFailed e) {
    String name = e.resource().base();
    OperationKey key = new OperationKey(e.resource(), e.operation(), e.interval());
    // The log has neither the status nor the expected code, but the agent must see a failure.
    int code = e.exitCode() > 0 ? e.exitCode() : OcfExitCode.GENERIC_ERROR;
    Event event = recorded(ResourceEvents.OperationFailed.class, e.node()).orElseGet(this::latest);
    alerts.add(
        new Alert(
                id(),
                AlertKind.FAILURE,
                "resource " + name,
                false,
                e.at(),
                e.at(),
                Optional.of(e.node()),
                Optional.of(e.resource()),
                event.text(),
                OperationVariables.of(key, OperationRecord.Status.DONE, code, OcfExitCode.OK),
                event.code(),
                event.fields())
            .withAdvice(
                "the cluster applies the failure policy of the resource",
                List.of(Fix.hactl("explain", name)),
                false));
  }

  /**
   * Alerts about ended outages have the kind {@code failure}, because older recipients know no
   * better kind.
   */
  private void endedOutages() {
    List<Outage> before = told.before().outages().ended();
    List<Outage> after = told.after().outages().ended();
    int known = before.isEmpty() ? 0 : after.lastIndexOf(before.getLast()) + 1;
    List<Outage> ended =
        after.stream().skip(known).filter(outage -> !outage.cause().isPlanned()).toList();
    Instant at = told.entry().at();
    for (Outage outage : ended.subList(0, Math.min(MAX_OUTAGES, ended.size()))) {
      Described event = ResourceEvents.OutageEnded.of(outage);
      alerts.add(
          new Alert(
              id(),
              AlertKind.FAILURE,
              "outage " + outage.service(),
              true,
              at,
              outage.began(),
              outage.resumedOn(),
              Optional.of(outage.service()),
              event.text() + "; cause: " + outage.why(),
              new TreeMap<>(),
              Optional.of(event.code()),
              event.fields()));
    }
    if (ended.size() > MAX_OUTAGES) {
      Described event =
          new AlertEvents.MoreOutagesEnded(
              ended.stream().skip(MAX_OUTAGES).map(Outage::service).toList());
      alerts.add(
          new Alert(
                  id(),
                  AlertKind.FAILURE,
                  "outages",
                  true,
                  at,
                  at,
                  Optional.empty(),
                  Optional.empty(),
                  event.text(),
                  new TreeMap<>(),
                  Optional.of(event.code()),
                  event.fields())
              .withAdvice("", List.of(Fix.hactl("outages")), false));
    }
  }

  private void changed(LedgerEntry.AttributeChanged e) {
    boolean internal =
        e.attribute().startsWith("#") || e.attribute().startsWith(LastingAttributes.named("#"));
    if (internal && !e.attribute().contains("#health")) {
      return; // Internal to the daemons.
    }
    String name = LastingAttributes.plain(Map.of(e.attribute(), "")).firstKey();
    alerts.add(
        alert(
            AlertKind.ATTRIBUTE,
            e.node(),
            Event.of(new AlertEvents.AttributeChanged(e.node(), name, e.value())),
            new TreeMap<>(
                Map.of("attribute_name", name, "attribute_value", e.value().orElse("")))));
  }

  /** The event of that kind that this entry added to the history. */
  private Optional<Event> recorded(Class<? extends Described> kind, NodeName node) {
    return told.after().history().reversed().stream()
        .takeWhile(event -> event.position().equals(told.after().position()))
        .filter(event -> event.is(kind) && event.node().equals(Optional.of(node)))
        .findFirst()
        .map(Event::of);
  }

  private Event latest() {
    return Event.of(told.after().history().getLast());
  }

  private Alert.Serial id() {
    Position position = told.after().position();
    return new Alert.Serial(
        "term " + position.term(), position.index() * PER_ENTRY + alerts.size());
  }

  private Alert alert(
      AlertKind kind, NodeName node, Event event, SortedMap<String, String> details) {
    Instant at = told.entry().at();
    return new Alert(
        id(),
        kind,
        Spelling.of(kind) + " " + node,
        false,
        at,
        // The survivor of two nodes can record a loss only after the fence.
        told.entry() instanceof LedgerEntry.NodeLost lost ? lost.began() : at,
        Optional.of(node),
        Optional.empty(),
        event.text(),
        details,
        event.code(),
        event.fields());
  }

  private record Event(String text, Optional<Code> code, SortedMap<String, String> fields) {
    static Event of(Described event) {
      return new Event(event.text(), Optional.of(event.code()), event.fields());
    }

    static Event of(HistoryEvent event) {
      return new Event(event.text(), event.code(), event.fields());
    }
  }
}
