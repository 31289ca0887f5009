package ha.policy.ordering;

import ha.model.Role;
import ha.model.definition.OptionNames;
import ha.model.plan.PlannedAction;
import ha.model.plan.Reason;
import ha.policy.actions.Action;
import ha.policy.actions.ActionGraph;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Phase: creates clone notifications. Pre-notifications go to the instances that are active before
 * a change, and post-notifications to those that are active after it.
 */
public final class Notifications {
  private static final String PREFIX = "OCF_RESKEY_CRM_meta_notify_";

  private final ActionGraph graph;
  private final Resource clone;
  private final List<Action> previous = new ArrayList<>();
  private final Map<String, String> lists = new TreeMap<>();
  private final Set<Resource> told = new HashSet<>();

  private Notifications(ActionGraph graph, Resource clone) {
    this.graph = graph;
    this.clone = clone;
  }

  public static void create(ActionGraph graph) {
    for (Resource r : graph.facts.all) {
      if (r.isClone() && r.notify) {
        new Notifications(graph, r).create();
      } else if (r.isClone() && r.primitives().stream().anyMatch(Notifications::wishes)) {
        new Notifications(graph, r).afterFences();
      }
    }
  }

  /** Whether notify is set on the instance itself. */
  private static boolean wishes(Resource instance) {
    return "true".equals(instance.options.get(OptionNames.Resource.NOTIFY));
  }

  /**
   * Without regular notifications, surviving instances are still notified of stops that fencing
   * implies. This happens before their own stop.
   */
  private void afterFences() {
    lists();
    graph.actions().stream().filter(Notifications::fences).toList().forEach(this::afterFence);
  }

  private void create() {
    lists();
    List<String> operations =
        HandoverOrderings.happens(graph, clone)
            ? List.of("start", "promote", "demote", "stop")
            : clone.promotable
                ? List.of("demote", "stop", "start", "promote")
                : List.of("stop", "start");
    for (String operation : operations) {
      Action begin = graph.milestone(clone, operation);
      boolean happens =
          graph.actions(clone.primitives(), operation).stream().anyMatch(Action::planned);
      if (begin.planned() && happens) {
        around(operation, begin);
      }
    }
    for (String operation : operations) {
      graph.actions(clone.primitives(), operation).forEach(action -> lists.forEach(action::tell));
    }
  }

  private static boolean fences(Action action) {
    return action.kind == Action.Kind.FENCE && action.planned();
  }

  private void afterFence(Action fence) {
    boolean stops =
        graph.actions(clone.primitives(), "stop").stream()
            .anyMatch(stop -> stop.pseudo && stop.planned() && stop.node == fence.node);
    for (Resource r : stops ? clone.primitives() : List.<Resource>of()) {
      r.active.stream()
          .filter(node -> r.role.isActive() && hears(r, node) && told.add(r))
          .forEach(node -> afterFence(r, node, fence));
    }
  }

  private void afterFence(Resource r, Node node, Action fence) {
    Action notify = notify(r, node, "post", "stop");
    graph.order(fence, notify);
    graph.order(List.of(notify), graph.actions(r, "stop"));
  }

  /** Whether the instance on the node can receive notifications. */
  private boolean hears(Resource r, Node node) {
    return r.managed && node.online && !node.pending && !node.unclean && !node.doubtful;
  }

  private void around(String operation, Action begin) {
    Action end = graph.end(clone, operation);
    Action told = graph.notified(clone, operation);
    if (end.planned()) {
      told.require(Reason.of("notify", clone + " has notifications enabled"));
    }
    // A pending operation has already had its pre-notification.
    boolean ahead =
        graph.actions(clone.primitives(), operation).stream()
            .anyMatch(action -> action.required && action.planned());
    List<Action> after = new ArrayList<>();
    for (Resource r : clone.primitives()) {
      for (Node node : graph.facts.nodes) {
        if (!hears(r, node)) {
          continue;
        }
        if (ahead && there(r, node, operation, false)) {
          Action notify = notify(r, node, "pre", operation);
          previous.forEach(earlier -> graph.order(earlier, notify));
          graph.order(notify, begin);
        }
        if (end.planned() && there(r, node, operation, true)) {
          Action notify = notify(r, node, "post", operation);
          graph.order(end, notify);
          graph.order(notify, told);
          told(r, told);
          after.add(notify);
        }
      }
    }
    previous.add(told);
    if (after.isEmpty()) {
      graph.order(end, told);
    }
  }

  /** Monitors start after the notifications. Cancellations come earlier and must not wait. */
  private void told(Resource r, Action told) {
    for (Action recurring : graph.actions(r)) {
      if (recurring.kind == Action.Kind.OPERATION && !recurring.interval.isZero()) {
        graph.order(told, recurring);
      }
    }
  }

  /** Whether the instance is active just before or after a step. Stops precede starts. */
  private boolean there(Resource r, Node node, String operation, boolean after) {
    boolean active = r.role.isActive() && r.active.contains(node);
    boolean stays =
        active && graph.actions(r, "stop").stream().noneMatch(a -> a.node == node && a.planned());
    boolean comes =
        graph.actions(r, "start").stream()
            .anyMatch(a -> a.node == node && (a.required || a.always) && a.planned());
    return switch (operation) {
      case "demote" -> active;
      case "stop" -> after ? stays : active;
      // An instance with a pending start gets only the post-notification.
      case "start" -> after ? stays || comes : stays && r.pendingStart != node;
      default -> stays || comes;
    };
  }

  private Action notify(Resource r, Node node, String type, String operation) {
    Action notify = graph.make(Action.Kind.OPERATION, r, "notify", Duration.ZERO, node);
    notify.require(
        Reason.of(
            "notify",
            clone + " is notified " + ("pre".equals(type) ? "before " : "after ") + operation));
    lists.forEach(notify::tell);
    notify.tell(PlannedAction.Operation.NOTIFY_TYPE, type);
    notify.tell(PREFIX + "operation", operation);
    return notify;
  }

  private void lists() {
    for (String operation : List.of("start", "stop", "promote", "demote")) {
      List<Resource> ids = new ArrayList<>();
      List<Node> nodes = new ArrayList<>();
      for (Resource r : clone.primitives()) {
        for (Action action : graph.actions(r, operation)) {
          if (action.planned() && action.node != null) {
            ids.add(r);
            nodes.add(action.node);
          }
        }
      }
      put(operation, ids, nodes);
    }
    state("active", Role.STARTED, Role.UNPROMOTED, Role.PROMOTED);
    state("promoted", Role.PROMOTED);
    state("master", Role.PROMOTED);
    state("unpromoted", Role.UNPROMOTED);
    state("slave", Role.UNPROMOTED);
    put(
        "inactive",
        clone.primitives().stream().filter(r -> !r.role.isActive()).toList(),
        List.of());
  }

  private void state(String name, Role... roles) {
    List<Role> wanted = List.of(roles);
    List<Resource> ids = new ArrayList<>();
    List<Node> nodes = new ArrayList<>();
    for (Resource r : clone.primitives()) {
      if (wanted.contains(r.role)) {
        for (Node node : r.active) {
          ids.add(r);
          nodes.add(node);
        }
      }
    }
    put(name, ids, nodes);
  }

  private void put(String name, List<Resource> ids, List<Node> nodes) {
    lists.put(
        PREFIX + name + "_resource",
        ids.stream().map(r -> r.id.value()).collect(Collectors.joining(" ")));
    lists.put(
        PREFIX + name + "_uname",
        nodes.stream().map(n -> n.name.value()).collect(Collectors.joining(" ")));
  }
}
