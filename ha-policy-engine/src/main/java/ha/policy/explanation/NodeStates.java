package ha.policy.explanation;

import ha.model.NodeName;
import ha.model.definition.OptionNames;
import ha.model.definition.SourcePosition;
import ha.model.plan.Answer.Cause;
import ha.model.plan.Answer.Remedy;
import ha.model.plan.Meaning.Unavailable;
import ha.model.plan.Meaning.Unavailable.Because;

/** Why a node as such takes nothing, and what would change that. */
final class NodeStates {
  static final String STANDBY = "standby";
  static final String MAINTENANCE = OptionNames.Cluster.MAINTENANCE;

  private final PlanFacts known;

  NodeStates(PlanFacts known) {
    this.known = known;
  }

  /**
   * In words without the node's name, so that nodes in the same state can be told of together.
   *
   * @param recorded what the engine said of the node
   */
  Cause cause(Unavailable recorded) {
    NodeName node = recorded.node();
    boolean fenced = known.fence(node).isPresent();
    if (fenced || recorded.because() == Because.MUST_BE_FENCED) {
      return fencing(recorded, fenced);
    }
    Remedy start = Remedy.act("on " + node + ": systemctl start had");
    return switch (known.standing(node)) {
      case LOST -> fencing(recorded, false);
      case LEFT -> Cause.of("it has left the cluster", start);
      case FENCED ->
          Cause.of(
              "it was switched off, and has taken no part since",
              Remedy.act(
                  "if "
                      + node
                      + " is off, switch it on; if it is on: systemctl start had there, and let the"
                      + " cluster's UDP port through"));
      case UNSEEN -> Cause.of("it was never seen in this cluster", start);
      case JOINING ->
          Cause.of(
              "it is joining, and was not asked yet what runs there",
              Remedy.wait(
                  "it takes part as soon as it has answered; if it does not: hactl status"));
      case LEAVING -> Cause.of("it is leaving the cluster", start);
      case MEMBER -> member(node, recorded.because());
    };
  }

  private Cause member(NodeName node, Because because) {
    if (because == Because.FAILED) {
      return Cause.of(
          "it is on standby because of a failure",
          Remedy.act("find the failure: hactl history " + node),
          Remedy.command("hactl cleanup --node " + node));
    }
    return because == Because.MAINTENANCE
        ? switched(node, MAINTENANCE, "it is in maintenance", "hactl maintenance off " + node)
        : switched(node, STANDBY, "it is on standby", "hactl unstandby " + node);
  }

  /** Something that an order switches, or an attribute in the definitions. */
  private Cause switched(NodeName node, String attribute, String text, String command) {
    if (known.transientAttribute(node, attribute).isPresent()) {
      String by = known.ordered(attribute + "/" + node);
      return Cause.of(text + by, Remedy.command(command));
    }
    SourcePosition position = known.position(node);
    return Cause.at(
        position,
        text + ", as defined",
        Remedy.edit(position, "take " + attribute + " out of the attributes of " + node));
  }

  private Cause fencing(Unavailable recorded, boolean underWay) {
    boolean told = recorded.because() == Because.MUST_BE_FENCED;
    String why = told ? " (" + recorded.detail() + ")" : "";
    String off = "it has to be off for certain before anything else" + why;
    if (underWay) {
      return Cause.of(
          off,
          Remedy.wait("its power is switched off and read back; hactl fence history shows how"));
    }
    NodeName node = recorded.node();
    return Cause.of(
        off + ", but " + obstacle(node),
        Remedy.act("look at the machine, and make certain that it is off"),
        Remedy.command("hactl fence confirm " + node + " --reason \"…\""));
  }

  /** Why it cannot be fenced. */
  private String obstacle(NodeName node) {
    return known.plan.problems().stream()
        .flatMap(p -> p.unavailable().stream())
        .filter(u -> u.node().equals(node))
        .map(Unavailable::detail)
        .findFirst()
        .orElse("it cannot be fenced");
  }
}
