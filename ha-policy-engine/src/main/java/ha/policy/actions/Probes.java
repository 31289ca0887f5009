package ha.policy.actions;

import ha.model.Role;
import ha.model.plan.Meaning.NothingKnown;
import ha.model.plan.Reason;
import ha.model.snapshot.OcfExitCode;
import ha.policy.actions.Ordering.Flag;
import ha.policy.facts.BundleReplica;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Phase: before a resource starts, probes it on nodes where its state is unknown. An inactive
 * resource does not start while a joining node cannot be probed.
 */
public final class Probes {
  private static final Flag[] NO_FLAG = {};
  private static final Flag[] NEEDS_FIRST = {Flag.NEEDS_FIRST};

  private final ActionGraph graph;

  private Probes(ActionGraph graph) {
    this.graph = graph;
  }

  public static void create(ActionGraph graph) {
    if (!graph.facts.options.probes()) {
      return;
    }
    Probes probes = new Probes(graph);
    for (Node node : graph.facts.nodes) {
      if (node.sound() && node.discovery) {
        for (Resource r : graph.places.resources) {
          probes.probe(r, node);
        }
      }
    }
  }

  private void probe(Resource r, Node node) {
    switch (r.variant) {
      case PRIMITIVE -> primitive(r, node);
      case GROUP -> r.children.forEach(member -> probe(member, node));
      case CLONE -> {
        if (r.unique) {
          r.children.forEach(instance -> probe(instance, node));
        } else if (!r.children.isEmpty()) {
          probe(representative(r, node), node);
        }
      }
      case BUNDLE -> bundle(r, node);
    }
  }

  private void bundle(Resource bundle, Node node) {
    for (BundleReplica replica : graph.facts.bundles.of(bundle)) {
      if (replica.guest().equals(Optional.of(node))) {
        replica.child().ifPresent(child -> primitive(child, node));
      }
    }
    for (Resource part : bundle.children) {
      if (part.isPrimitive()) {
        primitive(part, node);
      }
    }
  }

  /** An anonymous clone needs only one probe per node. */
  private Resource representative(Resource clone, Node node) {
    Resource planned = null;
    for (Resource instance : clone.children) {
      if (instance.active.contains(node)) {
        return instance;
      }
      if (planned == null && willBeOn(instance, node)) {
        planned = instance;
      }
    }
    return planned == null ? clone.children.getFirst() : planned;
  }

  private boolean willBeOn(Resource part, Node node) {
    if (part.isPrimitive()) {
      return graph.assigned(part) == node;
    }
    for (Resource child : part.children) {
      if (willBeOn(child, node)) {
        return true;
      }
    }
    return false;
  }

  private void primitive(Resource r, Node node) {
    if (r.orphan || known(r, node) || !graph.places.discovers(r, node) || !possible(r, node)) {
      return;
    }
    Action probe = graph.operation(r, "monitor", node);
    probe.require(Reason.of("probe", new NothingKnown(r.base(), node.name)));
    boolean sentHere =
        r.finishingStep != null && r.heldFor != null && r.heldFor.target().equals(node.name);
    probe.expectedExitCode =
        !r.active.contains(node) && !sentHere
            ? OcfExitCode.NOT_RUNNING
            : r.role == Role.PROMOTED ? OcfExitCode.RUNNING_PROMOTED : OcfExitCode.OK;
    Runnability.check(graph, probe);
    graph.placeholder(r, "stop");
    Resource whole = r.unique ? r.cloneOf().orElse(r) : r.top();
    Flag[] flags = probe.runnable || whole.isActive() ? NO_FLAG : NEEDS_FIRST;
    if (whole.isPrimitive()) {
      StartActions.of(graph, whole);
      for (Action start : graph.actions(whole, "start")) {
        graph.order(probe, start, flags);
      }
    } else {
      graph.order(probe, graph.milestone(whole, "start"), flags);
    }
  }

  private static boolean known(Resource r, Node node) {
    if (r.known.contains(node)) {
      return true;
    }
    @Nullable Resource clone = r.unique ? null : r.cloneOf().orElse(null);
    if (clone == null) {
      return false;
    }
    for (Resource p : clone.primitives()) {
      if (p.known.contains(node) && p.definition.id().equals(r.definition.id())) {
        return true;
      }
    }
    return false;
  }

  /** A contained resource would have to be probed inside the container, which we cannot do. */
  private boolean possible(Resource r, Node node) {
    boolean contained = r.container.isPresent() && !r.isConnection();
    if (contained || !node.remote()) {
      return !contained;
    }
    boolean nested = node.kind == Node.Kind.GUEST && r.guest().isPresent();
    boolean onlyOnMembers = r.isFenceDevice() || r.isConnection() || nested;
    return !onlyOnMembers && graph.facts.bundles.permit(r, node) && !fresh(node);
  }

  /** A container that is starting, or about to start, runs no resources yet. */
  private boolean fresh(Node node) {
    Optional<Resource> found = node.container();
    if (found.isEmpty()) {
      return false;
    }
    Resource container = found.get();
    return container.role == Role.STOPPED
        || container.failed
        || node.doubtful
        || graph.nextRole(container) == Role.STOPPED
        || (graph.assigned(container) != null
            && !container.active.contains(graph.assigned(container)));
  }
}
