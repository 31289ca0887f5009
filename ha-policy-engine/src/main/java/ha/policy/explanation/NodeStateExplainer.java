package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.message.Fix;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.FencingProblems;
import ha.model.plan.FencingProblems.NodeCannotBeFenced;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;
import ha.model.plan.Problem;
import java.util.stream.Stream;

/** Explains why a node cannot run any resource, and the remedies. */
record NodeStateExplainer(PlanFacts known) {
  static final String STANDBY = "standby";
  static final String MAINTENANCE = OptionNames.Cluster.MAINTENANCE;

  /**
   * Omits the node's name from the text, so that nodes in the same state can be grouped.
   *
   * @param recorded the reason that the scheduler recorded
   */
  Cause cause(Unavailable recorded) {
    NodeName node = recorded.node();
    boolean fenced = known.fence(node).isPresent();
    if (fenced || recorded.requiresFencing()) {
      return fencing(recorded, fenced);
    }
    Remedy start = Remedy.of(Fix.run("systemctl", "start", "had").after("on " + node + ", run"));
    return switch (known.standing(node)) {
      case LOST -> fencing(recorded, false);
      case LEFT -> Cause.of("the node has left the cluster", start);
      case FENCED ->
          Cause.of(
              "the node was fenced and has not rejoined",
              Remedy.act(
                      "if "
                          + node
                          + " is powered off, power it on; if it is running, run 'systemctl start"
                          + " had' on that node and open the cluster's UDP port")
                  .onlyIfDown(node));
      case UNSEEN -> Cause.of("the node has never joined this cluster", start);
      case JOINING ->
          Cause.of(
              "the node is joining, and its resources have not been probed yet",
              Remedy.wait(
                  "the node comes online after the probes; if it does not, check hactl status"));
      case LEAVING -> Cause.of("the node is leaving the cluster", start);
      case MEMBER -> member(node, recorded.because());
    };
  }

  private Cause member(NodeName node, Because because) {
    if (because == Because.FAILED) {
      return Cause.of(
          "the node is on standby because of a failure",
          Remedy.of(Fix.hactl("history", node).after("find and fix the cause")),
          Remedy.hactl("cleanup", "--node", node));
    }
    return because == Because.MAINTENANCE
        ? switched(
            node,
            MAINTENANCE,
            "the node is in maintenance",
            Remedy.hactl("maintenance", "off", node))
        : switched(node, STANDBY, "the node is on standby", Remedy.hactl("unstandby", node));
  }

  /** Explains a state that an override or a configured attribute sets. */
  private Cause switched(NodeName node, String attribute, String text, Remedy command) {
    if (known.transientAttribute(node, attribute).isPresent()) {
      String by = known.ordered(attribute + "/" + node);
      return Cause.of(text + by, command);
    }
    SourcePosition position = known.position(node);
    return Cause.at(
        position,
        text + " (set in the configuration)",
        Remedy.edit(position, "remove " + attribute + " from the attributes of " + node));
  }

  private Cause fencing(Unavailable recorded, boolean inProgress) {
    boolean told = recorded.requiresFencing();
    String why = told ? " (" + recorded.detail() + ")" : "";
    String off = "the node must be fenced first" + why;
    if (inProgress) {
      return Cause.of(
          off,
          Remedy.wait(
              "the cluster fences the node and confirms that it is powered off; see hactl fence"
                  + " history"));
    }
    NodeName node = recorded.node();
    return Cause.of(
        off + ", but " + obstacle(node),
        Remedy.act("check the node and make sure that it is powered off"),
        Remedy.of(FencingProblems.confirm(node)).onlyIfDown(node));
  }

  /** Why it cannot be fenced. */
  private String obstacle(NodeName node) {
    return known.plan.problems().stream()
        .map(Problem::kind)
        .flatMap(kind ->
            kind instanceof NodeCannotBeFenced p && p.node().equals(node)
                ? Stream.of(p.obstacle().text())
                : Stream.empty())
        .findFirst()
        .orElse("it cannot be fenced");
  }
}
