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

/** The placement state of one resource: its scores, node and next role. */
final class Place {
  private static final int[] NOWHERE = {};

  /** Initialized from the scores that the history produced. */
  final Scores scores;

  final List<Colocation> colocatedWith = new ArrayList<>();
  final List<Colocation> dependents = new ArrayList<>();
  boolean provisional = true;
  boolean assigning;
  @Nullable Node assigned;

  /** Placement attempts for this clone instance. The clone's colocations apply once for each. */
  int attempts;

  /** The instance that originally had this assignment; see {@link KeepInstancesInPlace}. */
  Resource standsFor;

  Optional<NextRole> next;

  /** Why a typed VM leaves its node, if a rule or a capacity is the cause. */
  @Nullable Reason leaves;

  /** True if a typed VM gets to its node by a start, although it may be able to migrate. */
  boolean cold;

  boolean exclusiveDiscovery;

  /** Fewer instances are wanted than nodes are available. */
  boolean fewerThanNodes;

  /** For a clone: the number of instances assigned to each node, by node index. */
  final int[] instancesOn;

  /** Why no instance of it may be promoted. */
  Optional<Reason> neverPromoted = Optional.empty();

  int promotionPriority;

  /** The most recent reason for the promotion priority. */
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

  /** True if a live migration in progress continues to the assigned node. */
  boolean migratesOn;

  /** Sets the promotion priority and its reason. */
  void promote(int priority, Reason why) {
    promotionPriority = priority;
    promotionReason = why.scoring(Score.of(priority));
  }

  void addPriority(int score) {
    promotionPriority = Scores.sum(promotionPriority, score);
  }

  void setNextRole(Role role, Reason why) {
    next = Optional.of(new NextRole(role, why));
  }

  /** Whether the next role is already set to this role. */
  boolean becomes(Role role) {
    return next.isPresent() && next.get().role() == role;
  }

  /** Whether placement is in progress or complete. */
  boolean isStarted() {
    return assigning || !provisional;
  }
}
