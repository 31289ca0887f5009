package ha.policy.placement;

import ha.model.plan.Reason;
import ha.policy.facts.DecisionFacts;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Phase: with shutdown-lock, resources wait for a cleanly shut down node instead of moving. */
public final class ShutdownLocks {
  /** The rule name used in reasons. */
  public static final String RULE = "shutdown-lock";

  private ShutdownLocks() {}

  public static void apply(Placements places) {
    if (!places.facts.options.shutdownLock()) {
      return;
    }
    for (Resource r : places.facts.primitives) {
      boolean lockable =
          r.cloneOf().isEmpty()
              && !r.isFenceDevice()
              && !r.isConnection()
              && (r.parent == null || r.parent.isGroup());
      if (lockable) {
        node(places, r).ifPresent(node -> bind(places, r, node));
      } else if (r.unique || r.instance <= 0) {
        forgetOld(places, r);
      }
    }
  }

  /** A resource that cannot be locked may still have a lock in the history. */
  private static void forgetOld(Placements places, Resource r) {
    for (Node node : places.facts.nodes) {
      if (lockedSince(r, node).filter(since -> expired(places, since)).isPresent()) {
        release(places, r, node);
      }
    }
  }

  /** The node that the resource is locked to. */
  private static Optional<Node> node(Placements places, Resource r) {
    if (r.active.size() == 1) {
      Node node = r.active.getFirst();
      if (node.shutdown && !node.unclean) {
        return Optional.of(node);
      }
    }
    Node found = null;
    for (Node node : places.facts.nodes) {
      Optional<Instant> since = lockedSince(r, node);
      if (since.isPresent()) {
        if (expired(places, since.get()) || r.isActive()) {
          release(places, r, node);
        } else {
          found = node;
        }
      }
    }
    return Optional.ofNullable(found);
  }

  private static Optional<Instant> lockedSince(Resource r, Node node) {
    return node.history().stream()
        .filter(op -> op.resource().equals(r.base()))
        .map(op -> op.imported().lockedSince())
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static boolean expired(Placements places, Instant since) {
    Duration limit = places.facts.options.shutdownLockLimit();
    return !limit.isZero() && places.facts.now.isAfter(since.plus(limit));
  }

  /** Releases the lock by deleting the resource's history on the node. */
  private static void release(Placements places, Resource r, Node node) {
    if (!r.managed) {
      return;
    }
    Reason why = Reason.of(RULE, "the shutdown lock of " + r + " on " + node + " has expired");
    places.obsolete.add(new DecisionFacts.Obsolete(r, node, false, why));
  }

  private static void bind(Placements places, Resource r, Node node) {
    for (Node other : places.facts.nodes) {
      if (other.index != node.index) {
        places.ban(
            r,
            other,
            Reason.of(RULE, r + " is locked to " + node + ", which was shut down cleanly"));
      }
    }
  }
}
