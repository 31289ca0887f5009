package ha.daemon.alert;

import ha.api.Alert;
import ha.daemon.controller.event.CoreEffect;
import ha.model.Incarnation;
import ha.model.NodeName;
import ha.model.OperationKey;
import ha.model.definition.AlertKind;
import ha.model.key.Spelling;
import ha.model.ledger.LastingAttributes;
import ha.model.ledger.LedgerEntry;
import ha.model.ledger.NodeFact;
import ha.model.ledger.Position;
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

/** The alerts that follow from an entry of the ledger, the same on every node, or from a result. */
final class EventAlerts {
  /** More than one entry can make: one for each node. */
  private static final int PER_ENTRY = 100;

  private final CoreEffect.TellEntry told;
  private final List<Alert> alerts = new ArrayList<>();

  private EventAlerts(CoreEffect.TellEntry told) {
    this.told = told;
  }

  static List<Alert> of(CoreEffect.TellEntry told) {
    EventAlerts found = new EventAlerts(told);
    told.after().nodes().forEach(found::standing);
    switch (told.entry()) {
      case LedgerEntry.FenceConfirmed e -> found.fenced(e.node());
      case LedgerEntry.FenceFailed e -> found.notFenced(e.node());
      case LedgerEntry.OperationFailed e -> found.failed(e);
      case LedgerEntry.AttributeChanged e -> found.changed(e);
      case LedgerEntry _ -> {}
    }
    return found.alerts;
  }

  /** Empty for what never began, and for a probe that found what was expected. */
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
    String text =
        "%s of %s on %s: %s%s"
            .formatted(
                result.operation(),
                name,
                node,
                details.get("desc"),
                result.exitReason().isEmpty() ? "" : "; " + result.exitReason());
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
            text,
            "",
            "",
            details));
  }

  private void standing(NodeName node, NodeFact now) {
    NodeFact was = told.before().node(node);
    boolean wasMember = was.standing() == Standing.MEMBER;
    if (now.standing() == Standing.MEMBER) {
      if (!wasMember || !was.incarnation().equals(now.incarnation())) {
        String text =
            node + " is a member" + (was.incarnation().equals(Incarnation.UNKNOWN) ? "" : " again");
        Instant since = wasMember || was.standing() == Standing.UNSEEN ? now.since() : was.since();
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
                text,
                "",
                "",
                state(node, "member")));
      }
    } else if (wasMember && now.standing() == Standing.LEFT) {
      add(
          AlertKind.NODE,
          node,
          history() + " (planned: its daemon was stopped, for example for an upgrade)",
          "it takes part again once its daemon runs",
          "",
          state(node, "lost"));
    } else if (wasMember) {
      boolean off = now.standing() == Standing.FENCED;
      add(
          AlertKind.NODE,
          node,
          off ? node + " is no member any more" : history(),
          off ? "" : "what ran there is taken over once it is known to be off",
          "once it is back: hactl why-rebooted " + node,
          state(node, "lost"));
    }
  }

  /** Nodes have no numbers here; their places in the alphabet stand in. */
  private SortedMap<String, String> state(NodeName node, String state) {
    int number = told.definitions().nodes().headMap(node).size() + 1;
    return new TreeMap<>(Map.of("desc", state, "nodeid", Integer.toString(number)));
  }

  private void fenced(NodeName node) {
    add(
        AlertKind.FENCING,
        node,
        history(),
        "what ran there is started where it may run; hactl status shows where",
        "",
        fencing(node, true));
  }

  /** Only the first attempt: that it goes on failing is a problem of the status. */
  private void notFenced(NodeName node) {
    if (told.after().fences().getLast().attempts() == 1) {
      add(
          AlertKind.FENCING,
          node,
          history(),
          "is tried again; until then nothing that ran there is taken over",
          "hactl status",
          fencing(node, false));
    }
  }

  private SortedMap<String, String> fencing(NodeName node, boolean off) {
    String desc = "Operation fence of %s: %s (%s)".formatted(node, off ? "OK" : "error", history());
    return new TreeMap<>(Map.of("task", "st_notify_fence", "rc", off ? "0" : "1", "desc", desc));
  }

  private void failed(LedgerEntry.OperationFailed e) {
    String name = e.resource().base();
    OperationKey key = new OperationKey(e.resource(), e.operation(), e.interval());
    // The ledger does not say how it ended or what was expected; an agent must see that it failed.
    int code = e.exitCode() > 0 ? e.exitCode() : OcfExitCode.GENERIC_ERROR;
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
            history(),
            "recovers it as the definitions say",
            "hactl explain " + name,
            OperationVariables.of(key, OperationRecord.Status.DONE, code, OcfExitCode.OK)));
  }

  private void changed(LedgerEntry.AttributeChanged e) {
    boolean internal =
        e.attribute().startsWith("#") || e.attribute().startsWith(LastingAttributes.named("#"));
    if (internal && !e.attribute().contains("#health")) {
      return; // What daemons tell each other.
    }
    String name = LastingAttributes.plain(Map.of(e.attribute(), "")).firstKey();
    add(
        AlertKind.ATTRIBUTE,
        e.node(),
        name + " of " + e.node() + e.value().map(value -> " is " + value).orElse(" is removed"),
        "",
        "",
        new TreeMap<>(Map.of("attribute_name", name, "attribute_value", e.value().orElse(""))));
  }

  private String history() {
    return told.after().history().getLast().text();
  }

  private Alert.Serial id() {
    Position position = told.after().position();
    return new Alert.Serial(
        "term " + position.term(), position.index() * PER_ENTRY + alerts.size());
  }

  private void add(
      AlertKind kind,
      NodeName node,
      String text,
      String next,
      String remedy,
      SortedMap<String, String> details) {
    Instant at = told.entry().at();
    alerts.add(
        new Alert(
            id(),
            kind,
            Spelling.of(kind) + " " + node,
            false,
            at,
            at,
            Optional.of(node),
            Optional.empty(),
            text,
            next,
            remedy,
            details));
  }
}
