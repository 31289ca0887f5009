package ha.core.api.status;

import ha.model.NodeName;
import ha.model.Phrases;
import ha.model.ResourceId;
import ha.model.message.Message;
import ha.model.message.ProblemKind;
import java.util.List;
import java.util.Optional;

/**
 * A VM runs on a node on which some of its networks have no uplink.
 *
 * @param obstacle why the cluster does not migrate it
 */
public record VmUnreachable(
    ResourceId vm, NodeName node, List<String> networks, Optional<String> obstacle)
    implements ProblemKind {
  @Override
  public Message message() {
    return Message.of(
            "%s is unreachable through %s, because %s has lost the uplink"
                    .formatted(vm, Phrases.list(networks), node)
                + obstacle.map(why -> "; it is not migrated: " + why).orElse(""))
        .next(obstacle.isPresent() ? "" : "the cluster migrates it live to a connected node")
        .fixes(UplinkLost.repair(node));
  }
}
