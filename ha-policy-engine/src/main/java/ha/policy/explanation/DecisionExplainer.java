package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.definition.NodeDefinition;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Decision;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.plan.Problem;
import ha.model.plan.Reason;
import ha.model.snapshot.Standing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Explains the reasons for a decision that are not specific to one node. */
final class DecisionExplainer {
  private static final int DEEPEST = 3;

  private final PlanFacts known;
  private final NodeStateExplainer nodes;
  private final FailureExplainer failures;
  private final ConstraintPartners partners;
  private final BanExplainer bans;

  /** The inquiries in progress, tracked to prevent infinite recursion. */
  private final Set<Inquiry> open = new HashSet<>();

  /** A lookup of an instance's causes, with the number of resources visited before it. */
  private record Inquiry(ResourceId instance, int seen) {}

  DecisionExplainer(PlanFacts known, BanExplainer bans) {
    this.known = known;
    this.nodes = new NodeStateExplainer(known);
    this.failures = new FailureExplainer(known);
    this.partners = new ConstraintPartners(known);
    this.bans = bans;
  }

  /** Describes the recorded reasons, the deciding one first. Omits uninformative ones. */
  List<Cause> of(Decision decision) {
    return of(decision, new TreeSet<>());
  }

  private List<Cause> of(Decision decision, Set<ResourceId> seen) {
    List<Cause> causes = new ArrayList<>();
    for (Reason reason : decision.reasons()) {
      boolean another = causes.isEmpty() || !reason.rule().equals("move");
      if (another) {
        cause(reason, decision, seen).ifPresent(causes::add);
      }
    }
    if (decision.blocked() && causes.stream().allMatch(c -> c.remedies().isEmpty())) {
      known.plan.problems().stream()
          .filter(p -> p.resource().equals(Optional.of(decision.resource())))
          .forEach(p -> causes.add(problem(p)));
    }
    return causes.stream().distinct().toList();
  }

  /** The problem that was reported for the resource, if no reason has a remedy. */
  private static Cause problem(Problem problem) {
    List<Remedy> remedies = new ArrayList<>();
    if (!problem.next().isEmpty()) {
      remedies.add(Remedy.wait(problem.next()));
    }
    problem.fixes().stream()
        .filter(fix -> !fix.isHactl("explain"))
        .map(Remedy::of)
        .forEach(remedies::add);
    return new Cause(problem.text(), SourcePosition.NONE, remedies);
  }

  private Optional<Cause> cause(Reason reason, Decision d, Set<ResourceId> seen) {
    return switch (reason.rule()) {
      case "placement", "no-node", "pending", "none" -> Optional.empty();
      case "promotion" ->
          d.kind() == Decision.Kind.STAY
              ? Optional.empty()
              : Optional.of(Cause.at(reason.position(), reason.text()));
      case "target-role" -> Optional.of(targetRole(reason, d));
      case "quorum" -> Optional.of(quorum(reason));
      // The entries of the nodes say why a VM that is off cannot use its disks.
      case "order" ->
          isDown(d) && new VmExplainer(known).isAboutItsDisk(reason, d.base())
              ? Optional.empty()
              : Optional.of(order(reason, d, seen));
      case "colocation", Decision.MEMORY ->
          Optional.of(
              d.from()
                  .flatMap(node -> new VmExplainer(known).cause(reason, d.base(), node))
                  .orElseGet(() -> Cause.at(reason.position(), reason.text())));
      case "blocked" -> Optional.of(blocked(reason, d));
      case "maintenance", "unmanaged" -> Optional.of(unmanaged(reason, d));
      case "fencing", "joining", "offline" -> Optional.of(node(reason));
      case "multiple-active" ->
          Optional.of(
              Cause.at(
                  reason.position(),
                  reason.text() + ", but must run on only one node",
                  Remedy.wait(
                      "the cluster stops the resource and then recovers it in the way that the"
                          + " option 'multiple-active' specifies")));
      case "no-fence-device" ->
          Optional.of(
              Cause.of(
                  "no resource is started or stopped: " + reason.text(),
                  Remedy.edit(
                      SourcePosition.NONE,
                      "add a fence device for each node under 'fence-devices', or set 'fencing:"
                          + " false' under 'cluster' if the nodes share no data")));
      case "stop-all-resources" -> Optional.of(stopAll());
      case "failed", "failure", "on-fail" -> Optional.of(failed(reason, d));
      case "move" -> Optional.of(move(reason, d));
      case "ticket" -> d.from().or(d::to).map(node -> bans.cause(reason, d.base(), node));
      default -> Optional.of(Cause.at(reason.position(), reason.text()));
    };
  }

  /** The first objection to the current node, or otherwise that another node is better. */
  private Cause move(Reason reason, Decision d) {
    for (NodeName node : d.activeOn()) {
      List<Cause> against = bans.against(d, node);
      if (!against.isEmpty()) {
        Cause first = against.getFirst();
        return new Cause(node + ": " + first.text(), first.position(), first.remedies());
      }
    }
    return Cause.at(reason.position(), reason.text());
  }

  private Cause targetRole(Reason reason, Decision d) {
    String key = OptionNames.Resource.TARGET_ROLE;
    Optional<PlanFacts.Option> found = known.option(d.base(), key);
    if (found.isEmpty()) {
      Remedy start = Remedy.hactl("start", known.top(d.base()));
      return Cause.at(reason.position(), reason.text(), start);
    }
    PlanFacts.Option option = found.get();
    ResourceId owner = option.names().getFirst();
    Remedy start = Remedy.hactl("start", owner);
    String role = option.value().toLowerCase(Locale.ROOT);
    if (option.ordered()) {
      String by = known.ordered(key, option) + known.ordered("restart", option);
      return Cause.of("its " + key + " is " + role + by, start);
    }
    return Cause.at(
        option.position(),
        "its " + key + " is " + role + " in the configuration",
        Remedy.edit(option.position(), "remove " + key + " from " + owner),
        start);
  }

  private Cause quorum(Reason reason) {
    List<String> missing = new ArrayList<>();
    for (NodeDefinition node : known.definitions.nodes().values()) {
      boolean votes = node.kind() == NodeDefinition.Kind.MEMBER && node.votes() > 0;
      if (votes && known.standing(node.name()) != Standing.MEMBER) {
        missing.add(node.name().value());
      }
    }
    known.witnesses.forEach(witness -> missing.add("the witness " + witness));
    List<Remedy> remedies = new ArrayList<>();
    if (!missing.isEmpty()) {
      remedies.add(Remedy.act("bring " + String.join(" or ", missing) + " back online"));
    }
    remedies.add(Remedy.hactl("quorum"));
    return new Cause(reason.text(), SourcePosition.NONE, remedies);
  }

  private Cause order(Reason reason, Decision d, Set<ResourceId> seen) {
    Optional<ResourceId> partner = partners.of(reason, d.base());
    if (partner.isEmpty()) {
      return Cause.at(reason.position(), reason.text());
    }
    ResourceId other = partner.get();
    String waits = "it waits for " + other + " (" + reason.definition().orElse("order") + ")";
    seen.add(d.base());
    if (seen.size() <= DEEPEST && !seen.contains(other)) {
      for (Decision of : known.decisions(other.value())) {
        Inquiry inquiry = new Inquiry(of.resource(), seen.size());
        if (!open.add(inquiry)) {
          continue;
        }
        List<Cause> deeper = new ArrayList<>(of(of, seen));
        open.remove(inquiry);
        if (deeper.isEmpty()) {
          of.nodes().forEach(v -> deeper.addAll(bans.against(of, v.node())));
        }
        if (!deeper.isEmpty() && of.kind() != Decision.Kind.STAY) {
          String state = isDown(of) ? "which is stopped: " : "which is not ready: ";
          List<Remedy> remedies = new ArrayList<>(deeper.getFirst().remedies());
          if (remedies.isEmpty()) {
            remedies.add(Remedy.hactl("explain", other));
          }
          return new Cause(
              waits + ", " + state + deeper.getFirst().text(), reason.position(), remedies);
        }
      }
    }
    return Cause.at(reason.position(), waits, Remedy.hactl("explain", other));
  }

  static boolean isDown(Decision d) {
    return d.kind() == Decision.Kind.REMAIN_STOPPED || d.kind() == Decision.Kind.STOP;
  }

  private Cause blocked(Reason reason, Decision d) {
    Optional<NodeName> node = d.from().or(() -> d.activeOn().stream().findFirst());
    String how = node.flatMap(n -> failures.lastFailure(d.base(), n)).orElse(reason.text());
    return failures.blocked(
        d.base(),
        node,
        how + "; the resource may still be running, so the cluster takes no action on it");
  }

  private Cause failed(Reason reason, Decision d) {
    String how =
        d.from().flatMap(n -> failures.lastFailure(d.base(), n)).map(w -> ": " + w).orElse("");
    List<Remedy> remedies =
        reason.rule().equals("failed")
            ? List.of()
            : List.of(FailureExplainer.findCause(d.base()), Remedy.hactl("cleanup", d.base()));
    return new Cause(reason.text() + how, reason.position(), remedies);
  }

  /** Finds whether the cluster, the node or the resource is in maintenance or unmanaged. */
  private Cause unmanaged(Reason reason, Decision d) {
    String text = "the cluster does not start, stop or monitor the resource";
    String maintenance = OptionNames.Cluster.MAINTENANCE;
    Optional<PlanFacts.Option> cluster =
        known.clusterOption(maintenance).filter(o -> o.value().equals("true"));
    if (cluster.isPresent()) {
      return switched(
          "the cluster is in maintenance: " + text,
          cluster.get(),
          known.ordered(maintenance),
          Remedy.hactl("maintenance", "off"),
          "remove 'maintenance: true' from 'cluster'");
    }
    for (NodeName node : d.activeOn()) {
      if (known
          .attributes(node)
          .getOrDefault(NodeStateExplainer.MAINTENANCE, "false")
          .equals("true")) {
        Cause cause = nodes.cause(new Unavailable(node, Because.MAINTENANCE));
        return new Cause(node + " is in maintenance: " + text, cause.position(), cause.remedies());
      }
    }
    Optional<PlanFacts.Option> own =
        known
            .option(d.base(), OptionNames.Resource.MAINTENANCE)
            .filter(o -> o.value().equals("true"));
    if (own.isPresent()) {
      return ofResource(
          "it is in maintenance: the cluster does not start, stop or monitor it",
          own.get(),
          "maintenance: true");
    }
    return known
        .option(d.base(), OptionNames.Resource.MANAGED)
        .map(managed ->
            ofResource(
                "it is unmanaged: the cluster does not start or stop it",
                managed,
                "managed: false"))
        .orElseGet(() -> Cause.at(reason.position(), reason.text()));
  }

  /** The remedy names the resource or ancestor that sets the option, as only it can unset it. */
  private Cause ofResource(String text, PlanFacts.Option option, String written) {
    ResourceId owner = option.names().getFirst();
    return switched(
        text,
        option,
        known.ordered("unmanaged", option),
        Remedy.hactl("maintenance", "off", owner),
        "remove '" + written + "' from " + owner);
  }

  private static Cause switched(
      String text, PlanFacts.Option option, String by, Remedy command, String edit) {
    return option.ordered()
        ? Cause.of(text + by, command)
        : Cause.at(option.position(), text, Remedy.edit(option.position(), edit));
  }

  private Cause stopAll() {
    return Cause.of(
        "all resources are stopped because 'stop-all-resources' is set",
        Remedy.edit(SourcePosition.NONE, "remove 'stop-all-resources: true' from 'cluster'"));
  }

  /** Explains a reason that concerns a node. */
  private Cause node(Reason reason) {
    if (reason.meaning() instanceof Unavailable node
        && known.snapshot.nodes().containsKey(node.node())) {
      Cause cause = nodes.cause(node);
      return new Cause(node.node() + ": " + cause.text(), cause.position(), cause.remedies());
    }
    return Cause.at(reason.position(), reason.text());
  }
}
