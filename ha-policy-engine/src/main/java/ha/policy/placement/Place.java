package ha.policy.placement;

import ha.model.Role;
import ha.model.Score;
import ha.model.plan.Reason;
import ha.policy.facts.NextRole;
import ha.policy.facts.Node;
import ha.policy.facts.Resource;
import ha.policy.facts.Scores;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Where one resource will be, in which role, and what speaks for that. */
final class Place {
  private static final int[] NOWHERE = {};

  /** Begins with what the histories say. */
  final Scores scores;

  final List<Colocation> colocatedWith = new ArrayList<>();
  final List<Colocation> dependents = new ArrayList<>();
  boolean provisional = true;
  boolean assigning;
  @Nullable Node assigned;

  /** How often it was tried to place this instance of a clone: what its clone wishes adds up. */
  int attempts;

  /** The instance that was given this one's place: they are alike, and each stays where it was. */
  Resource standsFor;

  Optional<NextRole> next;
  boolean exclusiveDiscovery;

  /** Fewer instances are wanted than nodes are available. */
  boolean fewerThanNodes;

  /** Of a clone, how many instances each node has been given, by the node's index. */
  final int[] instancesOn;

  /** Why no instance of it may be promoted. */
  Optional<Reason> neverPromoted = Optional.empty();

  int promotionPriority;

  /** What was said last about that. */
  @Nullable Reason promotionReason;

  final List<PromotedScore> promotedLocations = new ArrayList<>();

  /** A location's score for being promoted. */
  record PromotedScore(Node node, int score, Reason reason) {}

  Place(Resource r) {
    this.scores = r.scores.copy();
    this.standsFor = r;
    this.next = r.next;
    this.instancesOn = r.isMultiple() ? new int[scores.size()] : NOWHERE;
  }

  /** A live migration that is under way goes on to where the resource is placed. */
  boolean migratesOn;

  /** How much the instance wants to be promoted, and why so much. */
  void promote(int priority, Reason why) {
    promotionPriority = priority;
    promotionReason = why.scoring(Score.of(priority));
  }

  void addPriority(int score) {
    promotionPriority = Scores.sum(promotionPriority, score);
  }

  /** Decides the role to come. */
  void setNextRole(Role role, Reason why) {
    next = Optional.of(new NextRole(role, why));
  }

  /** Whether this is decided to be the role to come. */
  boolean becomes(Role role) {
    return next.isPresent() && next.get().role() == role;
  }

  /** Whether it has its place, or is being given one. */
  boolean begun() {
    return assigning || !provisional;
  }
}
