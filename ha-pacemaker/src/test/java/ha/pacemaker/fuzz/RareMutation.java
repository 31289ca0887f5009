package ha.pacemaker.fuzz;

import java.util.List;
import java.util.Optional;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** Mutations for rare features: node health, locks, partial migrations and pending operations. */
final class RareMutation {
  private static final List<String> TASKS = List.of("start", "stop", "promote", "demote");
  private final Document document;
  private final CibTree tree;
  private final Dice dice;

  RareMutation(Document document, CibTree tree, Dice dice) {
    this.document = document;
    this.tree = tree;
    this.dice = dice;
  }

  /** Applies a random change. Returns false if it does not apply to this CIB. */
  boolean change() {
    return switch (dice.between(0, 14)) {
      case 0 -> health();
      case 1 -> shutdownLock();
      case 2, 3 -> migration();
      case 4, 5 -> inProgress();
      case 6 -> connection();
      case 7, 8 -> set();
      case 9 -> discovery();
      case 10 -> operation();
      case 11 -> fencing();
      case 12 -> joining();
      case 13 -> rule();
      default -> failure();
    };
  }

  private List<Element> states() {
    return Xml.all(
        document, e -> e.getTagName().equals("node_state") && !e.hasAttribute("remote_node"));
  }

  private List<Element> histories() {
    return Xml.all(
        document,
        e ->
            e.getTagName().equals("lrm_resource")
                && !Xml.children(e).isEmpty()
                && !e.getAttribute("class").equals("stonith"));
  }

  private boolean health() {
    if (states().isEmpty()) {
      return false;
    }
    tree.option(
        "node-health-strategy",
        dice.pick("migrate-on-red", "only-green", "progressive", "custom", "none"));
    tree.transientAttribute(
        dice.from(states()), "#health-disk", dice.pick("red", "yellow", "green", "-10"));
    if (dice.percent(30)) {
      tree.option(dice.pick("node-health-yellow", "node-health-base"), dice.pick("-5", "10"));
    }
    return true;
  }

  /** A node has shut down cleanly, and its resources are locked to it. */
  private boolean shutdownLock() {
    if (histories().isEmpty()) {
      return false;
    }
    tree.option("shutdown-lock", dice.pick("true", "true", "false"));
    if (dice.percent(30)) {
      tree.option("shutdown-lock-limit", dice.pick("5min", "100000h"));
    }
    Element locked = dice.from(histories());
    Element state = stateOf(locked);
    Xml.all(state)
        .filter(e -> e.getTagName().equals("lrm_resource"))
        .toList()
        .forEach(history -> from(history, "stop"));
    locked.setAttribute("shutdown-lock", "1700000000");
    if (dice.percent(70)) {
      state.setAttribute("in_ccm", "false");
      state.setAttribute("crmd", "offline");
      state.setAttribute("join", "down");
      state.setAttribute("expected", "down");
    }
    return true;
  }

  /** Replaces the history with one successful operation. */
  private void from(Element history, String task) {
    Xml.children(history).forEach(Xml::remove);
    tree.ran(history, task, 0, 0, 0, 0);
  }

  private static Element stateOf(Element history) {
    return (Element) history.getParentNode().getParentNode().getParentNode();
  }

  /** Adds a live migration to another node, at a random stage. */
  private boolean migration() {
    List<Element> movable = histories().stream().filter(h -> definition(h).isPresent()).toList();
    if (movable.isEmpty()) {
      return false;
    }
    Element source = dice.from(movable);
    Element primitive = definition(source).orElseThrow();
    Element from = stateOf(source);
    List<Element> others = states().stream().filter(s -> !s.isSameNode(from)).toList();
    if (others.isEmpty()) {
      return false;
    }
    Element to = dice.from(others);
    tree.meta(primitive, "allow-migrate", "true");
    Element target = tree.history(to, primitive, source.getAttribute("id"));
    from(source, "start");
    from(target, "stop");
    between(ended(source, "migrate_to", dice.pick(0, 0, 1, -1)), from, to);
    if (dice.percent(60)) {
      between(ended(target, "migrate_from", dice.pick(0, 0, 1, -1)), from, to);
      if (dice.percent(30)) {
        ended(source, "stop", dice.pick(0, 1, -1));
      }
    }
    return true;
  }

  private static void between(Element operation, Element source, Element target) {
    operation.setAttribute("migrate_source", source.getAttribute("uname"));
    operation.setAttribute("migrate_target", target.getAttribute("uname"));
  }

  /** With exit code 0 or 1, or -1 for what has not ended yet. */
  private Element ended(Element history, String task, int result) {
    return result < 0
        ? tree.ran(history, task, 0, 193, 0, -1)
        : tree.ran(history, task, 0, result, 0, result == 0 ? 0 : dice.pick(0, 2));
  }

  private Optional<Element> definition(Element history) {
    String name = history.getAttribute("id").replaceFirst(":\\d+$", "");
    return Xml.named(document, "primitive").stream()
        .filter(p -> p.getAttribute("id").equals(name) && p.hasAttribute("class"))
        .findFirst();
  }

  private boolean inProgress() {
    if (histories().isEmpty()) {
      return false;
    }
    Element history = dice.from(histories());
    if (dice.percent(25)) {
      tree.ran(history, "monitor", 0, 193, 7, -1);
    } else {
      ended(history, dice.from(TASKS), dice.pick(-1, -1, 0));
    }
    return true;
  }

  private boolean connection() {
    List<Element> remotes =
        Xml.named(document, "primitive").stream()
            .filter(p -> p.getAttribute("type").equals("remote"))
            .toList();
    if (remotes.isEmpty()) {
      return false;
    }
    Element remote = dice.from(remotes);
    if (dice.percent(60)) {
      tree.put(
          tree.set(remote, "instance_attributes"), "reconnect_interval", dice.pick("60s", "0"));
      return true;
    }
    List<Element> known =
        histories().stream()
            .filter(h -> h.getAttribute("id").equals(remote.getAttribute("id")))
            .toList();
    if (known.isEmpty()) {
      return false;
    }
    tree.ran(dice.from(known), dice.pick("start", "monitor"), 0, 1, 0, dice.pick(0, 2));
    return true;
  }

  private boolean set() {
    List<Element> sets = Xml.named(document, "resource_set");
    if (sets.isEmpty()) {
      return false;
    }
    Element set = dice.from(sets);
    boolean order = ((Element) set.getParentNode()).getTagName().equals("rsc_order");
    switch (dice.between(0, order ? 3 : 1)) {
      case 0 -> set.setAttribute("sequential", dice.pick("true", "false"));
      case 1 -> set.setAttribute("role", dice.pick("Started", "Promoted", "Unpromoted"));
      case 2 -> {
        set.setAttribute("sequential", "false");
        set.setAttribute("require-all", dice.pick("false", "false", "true"));
      }
      default -> set.setAttribute("action", dice.from(TASKS));
    }
    return true;
  }

  private boolean discovery() {
    List<Element> locations = Xml.named(document, "rsc_location");
    if (locations.isEmpty()) {
      return false;
    }
    dice.from(locations)
        .setAttribute("resource-discovery", dice.pick("never", "exclusive", "always"));
    return true;
  }

  private boolean operation() {
    List<Element> operations = Xml.named(document, "op");
    if (operations.isEmpty()) {
      return false;
    }
    Element operation = dice.from(operations);
    switch (dice.between(0, 3)) {
      case 0 -> operation.setAttribute("enabled", "false");
      case 1 -> operation.setAttribute("on-fail", dice.pick("demote", "restart-container"));
      case 2 -> operation.setAttribute("interval", dice.pick("7s", "0"));
      default ->
          operation.setAttribute("role", dice.pick("Stopped", "Promoted", "Unpromoted", "Started"));
    }
    return true;
  }

  private boolean fencing() {
    List<Element> primitives = Xml.named(document, "primitive");
    switch (dice.between(0, 4)) {
      case 0 -> tree.option("stonith-action", dice.pick("off", "reboot"));
      case 1 -> tree.option("priority-fencing-delay", "15s");
      case 2 -> tree.option("have-watchdog", "true");
      case 3 -> {
        if (states().isEmpty()) {
          return false;
        }
        tree.transientAttribute(dice.from(states()), "terminate", "true");
      }
      default -> {
        if (primitives.isEmpty()) {
          return false;
        }
        Element primitive = dice.from(primitives);
        boolean device = primitive.getAttribute("class").equals("stonith");
        tree.meta(primitive, device ? "provides" : "requires", "unfencing");
      }
    }
    return true;
  }

  /** A node that is about to join or to leave. */
  private boolean joining() {
    if (states().isEmpty()) {
      return false;
    }
    Element state = dice.from(states());
    state.setAttribute("in_ccm", dice.pick("true", "true", "false"));
    state.setAttribute("crmd", dice.pick("online", "offline"));
    state.setAttribute("join", dice.pick("pending", "banned", "down", "member"));
    state.setAttribute("expected", dice.pick("member", "down"));
    return true;
  }

  /** Adds a time or node rule to an attribute set. */
  private boolean rule() {
    List<Element> sets =
        Xml.named(document, "instance_attributes", "meta_attributes", "cluster_property_set")
            .stream()
            .filter(s -> Xml.child(s, "rule").isEmpty() && !Xml.children(s).isEmpty())
            .filter(s -> !((Element) s.getParentNode()).getTagName().equals("transient_attributes"))
            .toList();
    if (sets.isEmpty()) {
      return false;
    }
    Element set = dice.from(sets);
    Element rule = tree.identified(set, "rule", "boolean-op", "and", "score", "INFINITY");
    set.insertBefore(rule, set.getFirstChild());
    tree.identified(
        rule, "date_expression", "operation", dice.pick("gt", "lt"), "start", "2025-06-01");
    Element date = (Element) rule.getLastChild();
    if (date.getAttribute("operation").equals("lt")) {
      date.removeAttribute("start");
      date.setAttribute("end", "2025-06-01");
    }
    return true;
  }

  /** Adds a random failure of a random operation. */
  private boolean failure() {
    if (histories().isEmpty()) {
      return false;
    }
    Element history = dice.from(histories());
    String task = dice.pick("start", "stop", "promote", "demote", "monitor");
    boolean probe = task.equals("monitor") && dice.percent(50);
    tree.ran(
        history,
        task,
        task.equals("monitor") && !probe ? 10_000 : 0,
        dice.pick(1, 1, 2, 5, 6, 7, 8, 9),
        probe ? 7 : 0,
        dice.pick(0, 0, 2, 4));
    return true;
  }
}
