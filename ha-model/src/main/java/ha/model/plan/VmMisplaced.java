package ha.model.plan;

import ha.model.NodeName;
import ha.model.ResourceId;
import ha.model.message.Fix;
import ha.model.message.Message;
import ha.model.message.ProblemKind;

/**
 * A running VM should be on another server, but no live migration is possible.
 *
 * @param cause why it should leave
 * @param obstacle why it cannot
 */
public record VmMisplaced(ResourceId resource, NodeName node, String cause, String obstacle)
    implements ProblemKind {
  @Override
  public Message message() {
    return Message.of(resource + " stays on " + node + ", although " + cause + ": " + obstacle)
        .next("the VM keeps running, and migrates as soon as that is possible")
        .fixes(Fix.hactl("explain", resource));
  }
}
