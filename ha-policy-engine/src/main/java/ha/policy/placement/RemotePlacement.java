package ha.policy.placement;

import ha.model.plan.Reason;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;

/** Phase: restricts the nodes for connections, containers and contained resources. */
public final class RemotePlacement {
  private RemotePlacement() {}

  public static void apply(Placements places) {
    for (Resource r : places.facts.primitives) {
      if (r.isConnection()) {
        keepOffRemoteNodes(places, r, "a remote connection must run on a regular cluster node");
      }
      if (r.guest().isPresent() && !r.anyHost) {
        keepOffRemoteNodes(places, r, "a guest's container must run on a regular cluster node");
      }
      r.container
          .filter(container -> !r.isConnection())
          .flatMap(Resource::guest)
          .ifPresent(guest -> keepInside(places, r, guest));
    }
  }

  private static void keepOffRemoteNodes(Placements places, Resource r, String why) {
    for (Node node : places.facts.nodes) {
      if (node.remote()) {
        places.ban(r, node, Reason.of("container", r + " cannot run on " + node + ": " + why));
      }
    }
  }

  private static void keepInside(Placements places, Resource r, Node guest) {
    for (Node node : places.facts.nodes) {
      if (node != guest) {
        places.ban(r, node, Reason.of("container", r + " runs inside " + guest));
      }
    }
  }
}
